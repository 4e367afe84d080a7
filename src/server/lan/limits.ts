/** All limits of a server in a room's network, with the unit in the name and the reason beside it. */
export const LAN_LIMITS = {
  /** Apple's systems refuse more than 825 days: https://support.apple.com/103769. */
  certificateDays: 800,
  /** A certificate with less time left is replaced at the start, so that it does not end during a course. */
  renewalDays: 120,
  /** Time for a client's first byte, and again for its handshake. Wi-Fi in a full classroom is slow. */
  handshakeMs: 15_000,
} as const
