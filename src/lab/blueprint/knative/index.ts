/**
 * Knative Serving: converts manifests from its sources to those of a release, and provides a Service to test it with.
 */
export { asReleased, HELLO_IMAGE, KNATIVE_IMAGES } from './release.ts'
export { tryService } from './try-service.ts'
