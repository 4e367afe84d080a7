/** How long all parts of the new node must work together, in ms. A component with bad flags exits sooner. */
export const WHOLE_FOR_MS = 5_000

/** How long writes must succeed without one of the other nodes, in ms. This is longer than an election in etcd. */
export const SURVIVES_FOR_MS = 10_000
