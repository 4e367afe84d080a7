/**
 * A copy of the course without a server can be published below a path, such as `/halab/`. Addresses that exist only with
 * a server, such as `/api`, always begin at the root.
 */

/** The address of a page or a file of the site, from its path that begins at the root: `/etcd/quorum/`. */
export const onSite = (path: string): string => import.meta.env.BASE_URL + path.slice(1)
