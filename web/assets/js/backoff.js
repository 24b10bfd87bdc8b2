// Exponential backoff with jitter. When a server fails, all clients fail at the same moment, and simultaneous retries
// would overload it again.

const BACKOFF_MAX = 60; // seconds; exceeded only if the server asks for a longer delay

/**
 * Returns a random retry delay in seconds that grows with each failure.
 * @param {number} failures in a row, this one included
 * @param {number} [least] the minimum delay: the normal polling interval, or `Retry-After`
 */
export function backoffDelay(failures, least = 0) {
  const most = Math.min(BACKOFF_MAX, Math.max(1, least) * 2 ** failures);
  return least + Math.random() * Math.max(most - least, least / 2);
}

const REFRESHES_PER_SECOND = 2000; // page refreshes per second across all clients

/**
 * Returns the jitter window in seconds for refreshing after a change that affects all clients. It grows with the
 * queue's length, up to the polling interval that the server sets.
 * @param {{joined?: number, refreshIntervalSeconds?: number} | undefined} status
 */
export function jitterWindow(status) {
  return Math.min(status?.refreshIntervalSeconds ?? 5, (status?.joined ?? 0) / REFRESHES_PER_SECOND);
}
