// Venues for tests.

import { Venue } from "../../assets/js/venue.js";

/**
 * Blocks of 25 rows with 40 seats, side by side.
 * @param {number} seats a multiple of 1,000
 * @param {Partial<import("../../assets/js/venue.js").Plan>} [more] further parts of the plan
 */
export function stadium(seats, more) {
  const blocks = seats / 1000;
  const side = Math.ceil(Math.sqrt(blocks));
  const [x, y, category, flags, number] = [0, 0, 0, 0, 0].map(() => new Int32Array(seats));
  for (let seat = 0; seat < seats; seat += 1) {
    const [block, row, place] = [Math.floor(seat / 1000), Math.floor(seat / 40) % 25, seat % 40];
    x[seat] = (block % side) * 2_200 + place * 52;
    y[seat] = Math.floor(block / side) * 2_700 + row * 90;
    category[seat] = block % 4;
    flags[seat] = place === 0 ? 1 : place === 1 ? 2 : place === 39 ? 4 : 0;
    number[seat] = place + 1;
  }
  const rows = Array.from({ length: 25 }, (_, row) => String(row + 1));
  const sections = Array.from({ length: blocks }, (_, block) => ({ name: `Block-${101 + block}`, rows, seats: rows.map(() => 40) }));
  const venue = new Venue({ version: 1, categories: ["Best", "Good", "Fair", "High"], sections, x, y, category, flags, number, numbers: new Map(), ...more });
  venue.state.fill(0);
  return venue;
}

/**
 * Sections of one row each, side by side.
 * @param {string[]} names
 * @param {number} seats in each
 * @param {string} [behindStage] the section that is drawn behind the stage
 */
export function oneRow(names, seats, behindStage) {
  const all = Array.from({ length: names.length * seats }, (_, seat) => seat);
  const none = all.map(() => 0);
  const sections = names.map((name) => ({ name, rows: ["A"], seats: [seats] }));
  const number = all.map((seat) => (seat % seats) + 1);
  const venue = new Venue({ version: 1, categories: ["Best"], sections, x: all.map((seat) => seat * 52), y: none, category: none, flags: none, number, numbers: new Map(), behindStage });
  venue.state.fill(0);
  return venue;
}
