// The ticket page of a venue without seats, which has no seat feed. It reloads when the sale ends, when the last
// tickets go, and when tickets return. New prices need no reload.

import { jitterWindow } from "./backoff.js";
import { one } from "./dom.js";
import { hasNoTickets } from "./live.js";
import { showError } from "./notices.js";
import { leaveHold } from "./page.js";
import { fetchPage, replaceLiveParts } from "./refresh.js";
import { SeatPrices } from "./seat-prices.js";
import { SharedFeed } from "./shared-feed.js";
import { text } from "./texts.js";

/** Whether the page no longer matches the sale. @param {any} first the feed's first status @param {any} status */
export function isOutdated(first, status) {
  return status.state === "closed" || hasNoTickets(status) !== hasNoTickets(first);
}

const { showtime, hold, tiers } = one(".basket")?.dataset ?? {};
// A hold keeps its full prices, so only a tier can change what it costs.
if (showtime && (!hold || tiers !== undefined)) {
  const prices = new SeatPrices(showtime);
  prices.onChange = () => {
    showError(text("new-prices"));
    if (hold) fetchPage(`/showtimes/${showtime}`).then((response) => response?.ok && replaceLiveParts(response.page, ["basket"]));
  };
  /** @type {any} */
  let first;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let reload;
  const feed = new SharedFeed(showtime, (status) => {
    first ??= status;
    prices.applyStatus(status);
    // A buyer with a hold can still pay for it.
    if (!hold && isOutdated(first, status)) reload ??= setTimeout(leaveHold, (1 + Math.random() * jitterWindow(status)) * 1000);
  }, () => {});
  // This buyer may be the one who takes the last tickets, and a reload would cancel their form.
  document.addEventListener("submit", () => {
    feed.stop();
    clearTimeout(reload);
  });
}

// Below several areas, the basket and its timer would be out of view.
if (hold && !one("[role=alert]")) one(".basket")?.scrollIntoView({ block: "nearest" });
