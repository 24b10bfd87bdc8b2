// The live seat map on the organiser's sales console.

import { one } from "./dom.js";
import { fetchVenue } from "./venue.js";
import { SeatFeed } from "./live.js";
import { backoffDelay } from "./backoff.js";
import { showBands } from "./band-legend.js";
import { SeatMap } from "./seat-map.js";

const element = /** @type {HTMLElement} */ (one(".map"));
const { showtime = "", venue: venueId = "", stage = "" } = element.dataset;

let failures = 0;

async function begin() {
  const venue = await fetchVenue(venueId, showtime, [], element.dataset.behindStage);
  if (!venue) return void setTimeout(begin, backoffDelay(++failures, 5) * 1000);
  const map = new SeatMap(element, venue, { stage, head: 10, clear: true });
  map.show(null);
  showBands(venue.categories);
  const { mark, version } = venue;
  new SeatFeed(showtime, mark, (message) => {
    // The seat numbers belong to another version of the plan.
    if ((message.seatMapVersion ?? version) !== version) return location.reload();
    map.refresh(venue.applyUpdate(message));
  }, () => {});
}

begin();
