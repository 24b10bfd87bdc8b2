// Keeps the screen on. Browsers release the lock whenever the page is hidden, and some grant it only after a gesture.

let isWanted = false;
let isRequesting = false;
/** @type {WakeLockSentinel | undefined} */
let lock;

/** Keeps the screen on while the page is visible, until `allowSleep` is called. */
export async function keepAwake() {
  isWanted = true;
  if (isRequesting || document.hidden || (lock && !lock.released)) return;
  isRequesting = true;
  lock = await navigator.wakeLock?.request("screen").catch(() => undefined);
  isRequesting = false;
  if (!isWanted) allowSleep();
}

export function allowSleep() {
  isWanted = false;
  lock?.release();
  lock = undefined;
}

document.addEventListener("visibilitychange", () => isWanted && keepAwake());
