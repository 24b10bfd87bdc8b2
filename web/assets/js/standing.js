// The ticket page of a venue without seats, which has no seat feed. It reloads when the sale ends, when the last
// tickets go, and when tickets return.

import { jitterWindow } from "./backoff.js";
import { one } from "./dom.js";
import { hasNoTickets } from "./live.js";
import { leaveHold } from "./page.js";
import { SharedFeed } from "./shared-feed.js";

/** Whether the page no longer matches the sale. @param {any} first the feed's first status @param {any} status */
export function isOutdated(first, status) {
  return status.state === "closed" || hasNoTickets(status) !== hasNoTickets(first);
}

const { showtime, hold } = one(".basket")?.dataset ?? {};
// A buyer with a hold can still pay for it.
if (showtime && !hold) {
  /** @type {any} */
  let first;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let reload;
  const feed = new SharedFeed(showtime, (status) => {
    first ??= status;
    if (isOutdated(first, status)) reload ??= setTimeout(leaveHold, (1 + Math.random() * jitterWindow(status)) * 1000);
  }, () => {});
  // This buyer may be the one who takes the last tickets, and a reload would cancel their form.
  document.addEventListener("submit", () => {
    feed.stop();
    clearTimeout(reload);
  });
}

// Below several areas, the basket and its timer would be out of view.
if (hold && !one("[role=alert]")) one(".basket")?.scrollIntoView({ block: "nearest" });
