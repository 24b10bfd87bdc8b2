import { formatSeats } from "../../assets/js/seat-format.js";
import { equal, test } from "./harness.js";
import { stadium } from "./venues.js";

const venue = stadium(2_000);

await test("seats are formatted by row, and whole rows and sections by name", () => {
  const span = (/** @type {number} */ from, /** @type {number} */ to) => Array.from({ length: to - from }, (_, seat) => from + seat);
  equal(formatSeats(venue, new Set([])), []);
  equal(formatSeats(venue, new Set([2, 0, 41])), ["Block-101 1 1, 3", "Block-101 2 2"]);
  equal(formatSeats(venue, new Set([...span(40, 80), ...span(1000, 2000)])), ["Block-101 2", "Block-102"]);
});
