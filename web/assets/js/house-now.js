// The live seat map on the organiser's sales console.

import { one } from "./dom.js";
import { readHouse } from "./house.js";
import { SeatFeed } from "./live.js";
import { pauseAfter } from "./pause.js";
import { SeatMap } from "./seat-map.js";
import { forHouses } from "./seat-painter.js";

const element = /** @type {HTMLElement} */ (one(".map"));
const { showtime = "", venue = "", stage = "" } = element.dataset;

let failures = 0;

async function begin() {
  const house = await readHouse(venue, showtime, []);
  if (!house) return void setTimeout(begin, pauseAfter(++failures, 5) * 1000);
  const map = new SeatMap(element, house, { stage, head: 10, look: forHouses, clear: true });
  map.show(null);
  const { mark, version } = house;
  new SeatFeed(showtime, mark, (message) => {
    // The seat numbers belong to another version of the plan.
    if ((message.seatMapVersion ?? version) !== version) return location.reload();
    const changed = house.take(message);
    if (!changed || changed.length) map.refresh(changed);
  }, () => {});
}

begin();
