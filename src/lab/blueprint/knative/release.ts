import { ADDON_VERSIONS } from '../facts.ts'

/** Registry of the project's release images. */
export const KNATIVE_IMAGES = 'gcr.io/knative-releases'

/**
 * The name of the course's web server in Knative Services. Knative accepts an image from `dev.local` without asking a
 * registry for its digest.
 */
export const HELLO_IMAGE = 'dev.local/hello:1'

/**
 * Converts a manifest from Knative's sources to the manifest of a release. In a release, images replace import paths,
 * and the version replaces `devel` in labels. https://github.com/knative/serving/blob/main/hack/generate-yamls.sh
 */
export function asReleased(manifest: string): string {
  return manifest
    .replaceAll(/ko:\/\/(\S+)/g, `${KNATIVE_IMAGES}/$1:v${ADDON_VERSIONS.knative}`)
    .replaceAll(
      'app.kubernetes.io/version: devel',
      `app.kubernetes.io/version: "${ADDON_VERSIONS.knative}"`,
    )
}
