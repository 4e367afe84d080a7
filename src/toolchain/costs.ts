/** What it takes to download or build each program. Only estimates of the remaining time depend on these figures. */

export interface Cost {
  /** Size of the download. Programs that come in one archive share its size. */
  readonly megabytes: number
  /** Time of the build on `MEASURED_CORES` cores, after the programs above it, beginning with empty caches. */
  readonly buildSeconds: number
  /** Number of packages that Go compiles in this time. */
  readonly packages: number
}

export const MEASURED_CORES = 2

/** `halab toolchain --all --build` prints the times and the numbers of packages. */
const COSTS: Readonly<Record<string, Cost>> = {
  'kube-apiserver': { megabytes: 103, buildSeconds: 236, packages: 1996 },
  'kube-controller-manager': { megabytes: 93, buildSeconds: 59, packages: 374 },
  'kube-scheduler': { megabytes: 71, buildSeconds: 5, packages: 6 },
  'kube-proxy': { megabytes: 70, buildSeconds: 7, packages: 30 },
  kubectl: { megabytes: 59, buildSeconds: 22, packages: 194 },
  etcd: { megabytes: 10, buildSeconds: 30, packages: 336 },
  etcdctl: { megabytes: 7, buildSeconds: 2, packages: 18 },
  etcdutl: { megabytes: 7, buildSeconds: 1, packages: 3 },
  coredns: { megabytes: 22, buildSeconds: 156, packages: 1400 },
}

/** For programs that are not in the table. */
const USUAL: Cost = { megabytes: 20, buildSeconds: 60, packages: 400 }

export const costOf = (program: string): Cost => COSTS[program] ?? USUAL

/** The part of a build in which Go compiles. It links the program in the rest, and prints nothing about that. */
const COMPILING = 0.9

/** How much of a build is done when this many packages are compiled, from 0 to 1. */
export function builtShare(program: string, packages: number): number {
  return COMPILING * Math.min(1, packages / costOf(program).packages)
}
