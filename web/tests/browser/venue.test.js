import { Grid } from "../../assets/js/grid.js";
import { BLOCKED, FREE, HELD, Venue, SOLD, fromCompact, fromFull } from "../../assets/js/venue.js";
import { rng, equal, test } from "./harness.js";
import { stadium } from "./venues.js";

/** @param {string} id @param {string} label @param {number} x @param {string[]} [accessibility] */
const seat = (id, label, x, accessibility = []) => ({ id, label, x, y: 0.5, category: id.startsWith("Front") ? "Dear" : "Cheap", accessibility, gapAfter: label === "2" });
const FULL = {
  version: 3, categories: [{ name: "Dear" }, { name: "Cheap" }],
  sections: [
    { name: "Front-Left", rows: [{ name: "A", seats: [seat("Front-Left-A-1", "1", 1.5, ["wheelchair", "stepFree"]), seat("Front-Left-A-2", "2", 2.5)] }] },
    { name: "Back", rows: [{ name: "A-A", seats: [seat("Back-A-A-1-b", "1-b", 3), seat("Back-A-A-07", "07", 4, ["restrictedView"])] }, { name: "B", seats: [seat("Back-B-1", "1", 5)] }] },
  ],
};
const COMPACT = {
  version: 3, categories: FULL.categories, areas: [], seats: 5, perUnit: 2,
  sections: [{ name: "Front-Left", rows: ["A"], seats: [2] }, { name: "Back", rows: ["A-A", "B"], seats: [2, 1] }],
  number: [1, 1, -2, 0, 1], numbers: { 2: "1-b", 3: "07" }, x: [3, 2, 1, [2, 2]], y: [1, [0, 4]], category: [[0, 2], 1, [0, 2]], flags: [9, 7, -16, 4, -4],
};
const IDS = ["Front-Left-A-1", "Front-Left-A-2", "Back-A-A-1-b", "Back-A-A-07", "Back-B-1"];

await test("the full and compact plan formats decode to the same venue", () => {
  const [full, compact] = [new Venue(fromFull(FULL)), new Venue(fromCompact(COMPACT))];
  for (const venue of [full, compact]) equal(IDS.map((_, at) => venue.id(at)), IDS);
  for (const column of /** @type {const} */ (["x", "y", "category", "flags", "rowStart"])) equal([...compact[column]], [...full[column]], column);
});

await test("a seat is found by its id, with dashes in any of its names", () => {
  const venue = new Venue(fromFull(FULL));
  equal(IDS.map((id) => venue.find(id)), [0, 1, 2, 3, 4]);
  equal(["Back-A-1", "Back", "", "Front-Left-A-3", "back-B-1"].map((id) => venue.find(id)), [-1, -1, -1, -1, -1]);
});

await test("seat states decode from the bit-packed, delta and full formats", () => {
  const venue = new Venue(fromCompact(COMPACT));
  equal([...venue.state], Array(5).fill(BLOCKED), "before anything came");
  // Two bits a seat, the first seat lowest: 0 1 2 3, 1.
  equal(venue.applyUpdate({ history: "aa", sequence: 7, states: btoa(String.fromCharCode(0b11_10_01_00, 1)) }), null);
  equal([...venue.state], [FREE, HELD, SOLD, BLOCKED, HELD]);
  equal(venue.mark, "aa-7");
  equal(venue.applyUpdate({ history: "aa", sequence: 9, changes: { sold: [0, 2], available: [4], gone: [3, 99] } }), [0, 4]);
  equal([...venue.state], [SOLD, HELD, SOLD, BLOCKED, FREE]);
  equal(venue.applyUpdate({ sequence: 10, states: { "Back-B-1": "held", "Nowhere-1": "held" } }), [4]);
  equal(venue.applyUpdate({ sequence: 11, states: Object.fromEntries(IDS.map((id) => [id, "available"])) }), null);
  equal([...venue.state], Array(5).fill(FREE));
});

await test("a free wheelchair space is not available while it is reserved", () => {
  const venue = new Venue(fromCompact(COMPACT));
  venue.state.fill(FREE);
  equal([venue.isAvailable(0), venue.isAvailable(1)], [true, true]);
  venue.reservesAccessible = true;
  equal([venue.isAvailable(0), venue.isAvailable(1)], [false, true]);
});

await test("an access code unlocks only its own blocked seats", () => {
  const venue = new Venue(fromCompact(COMPACT), [1, 2]);
  venue.applyUpdate({ history: "aa", sequence: 7, states: btoa(String.fromCharCode(0b11_11_11_11, 3)) });
  equal([...venue.state], [BLOCKED, FREE, FREE, BLOCKED, BLOCKED]);
  equal(venue.applyUpdate({ history: "aa", sequence: 8, changes: { held: [1] } }), [1]);
  equal(venue.applyUpdate({ history: "aa", sequence: 9, changes: { blocked: [1, 2] } }), [1]);
  equal([...venue.state], [BLOCKED, FREE, FREE, BLOCKED, BLOCKED]);
});

await test("the nearest seat matches a brute-force search", () => {
  const venue = stadium(4_000);
  const roll = rng(14);
  for (let round = 0; round < 500; round += 1) {
    const [x, y, reach] = [roll() * 4_600 - 100, roll() * 5_200 - 100, roll() * 150];
    let [best, distance] = [-1, reach];
    venue.x.forEach((_, at) => {
      const away = Math.hypot(venue.x[at] - x, venue.y[at] - y);
      if (away < distance) [best, distance] = [at, away];
    });
    equal(venue.grid.nearest(x, y, reach), best, `at ${x} ${y} within ${reach}`);
  }
  equal(venue.grid.pitch, 52, "the distance of neighbours");
});

await test("the grid handles an outlier, a single seat and no seats", () => {
  const far = new Grid(Float32Array.of(0, 1, 2, 1e9), Float32Array.of(0, 0, 0, 1e9));
  equal(far.start.length < 100_000, true, "few cells");
  equal([far.nearest(1.2, 0, 5), far.nearest(1e9, 1e9, 5)], [1, 3]);
  equal(new Grid(Float32Array.of(0, 1e9), Float32Array.of(0, 0)).start.length < 100_000, true, "few cells for a single row");
  equal(new Grid(Float32Array.of(5), Float32Array.of(5)).nearest(5, 6, 2), 0);
  equal(new Grid(new Float32Array(), new Float32Array()).nearest(0, 0, 10), -1);
});
