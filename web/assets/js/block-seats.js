// Blocks seats by choosing them on the map. The choice is written into the form as text, so the form works the same
// without the map.

import { one } from "./dom.js";
import { BLOCKED, FREE, fetchVenue } from "./venue.js";
import { SeatFeed } from "./live.js";
import { announce } from "./notices.js";
import { backoffDelay } from "./backoff.js";
import { showBands } from "./band-legend.js";
import { SeatMap } from "./seat-map.js";
import { text } from "./texts.js";
import { formatSeats } from "./seat-format.js";

/** @typedef {import("./venue.js").Venue} Venue */

const element = /** @type {HTMLElement} */ (one(".map"));
const field = /** @type {HTMLTextAreaElement} */ (one("#words"));
const { showtime = "", venue: venueId = "" } = element.dataset;

/** @param {Venue} venue */
function show(venue) {
  const map = new SeatMap(element, venue, { stage: text("stage") });
  let written = field.value; // text from the user or the server; it stays above the seats chosen on the map

  /** Adds seats to the choice, or removes them. Held and sold seats are ignored. @param {number[]} seats */
  const pick = (seats) => {
    const can = seats.filter((seat) => venue.state[seat] === FREE || venue.state[seat] === BLOCKED);
    if (!can.length) return;
    const areAllIn = can.every((seat) => map.mine.has(seat));
    for (const seat of can) areAllIn ? map.mine.delete(seat) : map.mine.add(seat);
    field.value = [written.trim(), ...formatSeats(venue, map.mine)].filter(Boolean).join("\n");
    announce(text("picked", { count: map.mine.size }));
    map.draw();
  };
  map.onBox = pick;
  map.onPoint = (seat, _x, _y, pressed) => pressed && seat >= 0 && pick([seat]);
  map.canvas.style.cursor = "crosshair";
  field.addEventListener("input", () => {
    written = field.value;
    map.mine.clear();
    map.draw();
  });
  element.addEventListener("click", (event) => {
    const button = event.target instanceof Element ? event.target.closest("button") : null;
    if (button?.dataset.zoom) map.zoom(Number(button.dataset.zoom));
  });
  map.show(null);
  showBands(venue.categories);
  new SeatFeed(showtime, venue.mark, (message) => {
    if ((message.seatMapVersion ?? venue.version) !== venue.version) return location.reload();
    map.refresh(venue.applyUpdate(message));
  }, () => {});
}

let failures = 0;

async function begin() {
  const venue = await fetchVenue(venueId, showtime, [], element.dataset.behindStage);
  if (venue) return show(venue);
  announce(text("loading-failed"));
  setTimeout(begin, backoffDelay(++failures, 5) * 1000);
}

begin();
