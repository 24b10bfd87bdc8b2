// Moves a stadium at several scales, and measures the time. At 60 frames a second, a frame has 16 ms. Only the work
// within frames is measured, since the time between two frames includes waiting for the next one. `?seats=`, `?width=`,
// `?height=` set other sizes.

import { SeatMap } from "../../assets/js/seat-map.js";
import { equal, finish, say, test } from "./harness.js";
import { stadium } from "./venues.js";

const params = new URLSearchParams(location.search);
const seats = Number(params.get("seats") ?? 100_000);
const element = /** @type {HTMLElement} */ (document.getElementById("map"));
element.style.cssText = `position: relative; width: ${params.get("width") ?? 1200}px; height: ${params.get("height") ?? 800}px`;
/** @type {HTMLElement} */ (element.firstElementChild).style.cssText = "position: absolute; width: 100%; height: 100%";

const frame = () => new Promise((done) => requestAnimationFrame(done));
/** @param {number[]} values @param {number} part */
const percentile = (values, part) => [...values].sort((a, b) => a - b)[Math.floor((values.length - 1) * part)].toFixed(1);

const began = performance.now();
const venue = stadium(seats);
for (let seat = 0; seat < seats; seat += 1) venue.state[seat] = [0, 0, 0, 2, 0, 1, 0, 2, 2, 0][(seat * 7) % 10];
const map = new SeatMap(element, venue, { stage: "Stage", head: 0 });
say(`${seats} seats: the venue was built in ${(performance.now() - began).toFixed(0)} ms`);

/** @type {number[]} */
let work = [];
const draw = map.drawNow;
map.drawNow = () => {
  const start = performance.now();
  draw.call(map);
  // Software canvases draw later: reading a pixel makes them draw now.
  map.ctx.getImageData(0, 0, 1, 1);
  work.push(performance.now() - start);
};

async function settle() {
  await new Promise((done) => setTimeout(done, 120));
  while (map.isDue) await frame();
}

await frame();
for (const pixels of [2.5, 5, 10, 20, 40]) {
  map.show(null);
  map.zoom(pixels / map.seatSize);
  map.draw();
  await settle();
  work = [];
  for (let step = 0; step < 240; step += 1) {
    const direction = step < 120 ? 1 : -1;
    map.move(17 * direction, 9 * direction);
    await frame();
  }
  say(`${String(pixels).padStart(4)} px from seat to seat: ${percentile(work, 0.5)} ms a frame, 95 of 100 within ${percentile(work, 0.95)} ms`);
  await test(`moving at ${pixels} px a seat takes 16 ms a frame at most`, () => equal(Number(percentile(work, 0.5)) <= 16, true, "the median frame within 16 ms"));
}
finish();
