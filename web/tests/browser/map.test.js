import { SeatMap } from "../../assets/js/seat-map.js";
import { SeatTooltip } from "../../assets/js/seat-tooltip.js";
import { SectionOverview } from "../../assets/js/section-overview.js";
import { equal, test, until } from "./harness.js";
import { oneRow, stadium } from "./venues.js";

const stage = /** @type {HTMLElement} */ (document.getElementById("stage"));
stage.innerHTML = '<div id="map"><canvas></canvas></div>';
const element = /** @type {HTMLElement} */ (stage.firstElementChild);
element.style.cssText = "width: 600px; height: 400px";
const venue = stadium(4_000);
const map = new SeatMap(element, venue, { head: 0 });
let painted = 0;
const paint = map.painter.paint;
map.painter.paint = (...all) => {
  painted += 1;
  paint.apply(map.painter, all);
};
const still = async () => {
  await new Promise((done) => setTimeout(done, 120));
  await until(() => !map.isDue);
};
await until(() => map.size.width === 600);
await still();

await test("zooming keeps the point under the pointer fixed", () => {
  map.show(null);
  const [x, y] = [venue.x[1234], venue.y[1234]];
  const before = map.toScreen(x, y);
  map.zoom(3, ...before);
  equal(map.toScreen(x, y).map(Math.round), before.map(Math.round));
  equal(map.seatAt(...before), 1234);
});

await test("hit testing finds a nearby seat, and none in empty space", () => {
  map.show("Block-101");
  const [x, y] = map.toScreen(venue.x[0], venue.y[0]);
  equal([map.seatAt(x - 4, y - 4), map.seatAt(x - 60, y)], [0, -1]);
});

await test("panning reuses tiles, and a seat change repaints only its tiles", async () => {
  map.show("Block-101");
  await still();
  painted = 0;
  for (let step = 0; step < 8; step += 1) {
    map.move(step < 4 ? 2 : -2, 0);
    await still();
  }
  const atMost = Math.ceil(400 / 256) + 1; // one more column of tiles
  equal(painted <= atMost, true, `${painted} tiles painted while moving`);
  painted = 0;
  venue.state[500] = 2;
  map.refresh([500]);
  await still();
  equal(painted >= 1 && painted <= 6, true, `${painted} tiles painted for one seat`);
});

await test("panning and zooming are clamped", () => {
  map.move(1e7, -1e7);
  const [x, y] = map.toScreen(venue.grid.left, venue.grid.bottom);
  equal([x, y].map(Math.round), [300, 200]);
  map.zoom(1e9);
  equal(map.seatSize < 150, true, "seat size has a maximum");
  map.zoom(1e-9);
  equal(map.seatSize > 0.5, true, "and can be seen");
});

await test("dragging selects seats if box selection is enabled", () => {
  /** @type {number[]} */
  let picked = [];
  map.show("Block-101");
  const drag = (/** @type {[number, number]} */ from, /** @type {[number, number]} */ to) => {
    const box = map.canvas.getBoundingClientRect();
    const emit = (/** @type {string} */ type, /** @type {number[]} */ [x, y]) =>
      map.canvas.dispatchEvent(new PointerEvent(type, { pointerId: 1, pointerType: "mouse", clientX: box.left + x, clientY: box.top + y }));
    map.canvas.setPointerCapture = () => {};
    emit("pointerdown", from);
    emit("pointermove", to);
    emit("pointerup", to);
  };
  const corner = (/** @type {number} */ seat, /** @type {number} */ by) => {
    const [x, y] = map.toScreen(venue.x[seat], venue.y[seat]);
    return /** @type {[number, number]} */ ([x + by, y + by]);
  };
  map.onBox = (seats) => (picked = seats);
  // From the lower right to the upper left: two seats in each of two rows.
  drag(corner(41, 2), corner(0, -2));
  equal(picked.sort((a, b) => a - b), [0, 1, 40, 41]);
  map.onBox = null;
  const before = { ...map.view };
  drag([100, 100], [130, 100]);
  equal(map.view.x < before.x, true, "dragging pans without box selection");
});

/** Another map, as small as on a phone. @param {import("../../assets/js/venue.js").Venue} venue */
function phoneMap(venue) {
  const element = document.createElement("div");
  element.style.cssText = "width: 320px; height: 300px";
  element.innerHTML = '<canvas style="position: absolute"></canvas>';
  stage.append(element);
  return new SeatMap(element, venue, { stage: "Stage" });
}

await test("a map is not black before it is painted, and a single row has seats of a good size", () => {
  const map = phoneMap(oneRow(["Hall"], 10));
  equal(map.ctx.getImageData(0, 0, 1, 1).data[3], 0, "it is transparent");
  map.resize();
  equal([map.venue.grid.pitch, map.seatSize > 20], [52, true]);
});

await test("the overview of a stadium has all seats, and the stage in the middle above them", () => {
  const map = phoneMap(stadium(60_000));
  map.resize();
  equal(map.seatsIn([0, map.head], [320, 300]).length, 60_000);
  const [{ text, left, right, bottom }] = map.names.written;
  equal([text, Math.round((left + right) / 2), bottom < map.toScreen(0, 0)[1]], ["Stage", 160, true]);
});

await test("the stage is drawn between a section behind it and the others", () => {
  const map = phoneMap(oneRow(["Stalls", "Choir"], 10, "Choir"));
  map.resize();
  const { x, y } = map.venue;
  const [{ text, top, bottom }] = map.names.written;
  equal([text, map.toScreen(0, y[10])[1] < top, bottom < map.toScreen(0, y[0])[1]], ["Stage", true, true]);
  equal([x[10], x[19]], [x[9], x[0]], "the choir faces the stalls");
});

await test("revealed seats are in view and their rows are labelled", () => {
  const map = phoneMap(stadium(60_000));
  map.reveal([31_420, 31_421]);
  map.drawNow();
  equal([map.isInView(31_420), map.isInView(31_421), map.seatSize >= 11], [true, true, true]);
  equal(map.names.written.some(({ text }) => text === map.venue.name(31_420).row), true);
});

await test("names of sections neither overlap nor leave the map", () => {
  const map = phoneMap(oneRow(["Hall", "Parkett links hinten", "Rang Mitte vorne links", "Rang rechts hinten aussen"], 6));
  map.resize();
  const names = map.names.written.slice(1);
  equal(names.length > 0 && names.every(({ left, right }, at) => left >= (names[at - 1]?.right ?? 0) && right <= 320), true, JSON.stringify(names));
});

/** @param {number} left @param {number} top @param {number} side @returns {[number, number][]} */
const square = (left, top, side) => [[left, top], [left + side, top], [left + side, top + side], [left, top + side]];

/** Seats, with a pitch and then the stage on their left. A golden circle lies in the middle of the pitch. */
function groundMap() {
  const areas = [{ name: "Pitch", category: 0, outline: square(-9_000, 0, 8_000) }, { name: "Circle", category: 1, outline: square(-6_500, 2_500, 3_000) }];
  const map = phoneMap(stadium(4_000, { stage: square(-13_000, 2_500, 3_000), areas, behindStage: "Block-101" }));
  map.venue.applyUpdate({ areas: { Pitch: { available: 17_000 }, Circle: { available: 0 } } });
  map.shapes.details = (area) => [String(area.free)];
  map.resize();
  return map;
}

await test("the stage and the standing areas are labelled where the plan draws them", () => {
  const map = groundMap();
  const under = (/** @type {string} */ label) => {
    const box = map.names.written.find(({ text }) => text === label);
    return box && map.shapes.areaAt((box.left + box.right) / 2, (box.top + box.bottom) / 2)?.name;
  };
  equal(["Pitch", "17000", "Circle", "0"].map(under), ["Pitch", "Pitch", "Circle", "Circle"]);
  const stage = map.names.written.find(({ text }) => text === "Stage");
  equal(!!stage && stage.left >= 0 && stage.right < map.toScreen(-9_000, 0)[0], true, JSON.stringify(stage));
  equal(map.venue.y[0], 0, "no section is moved behind a drawn stage");
});

await test("tapping a standing area offers a place while one is free", async () => {
  const map = groundMap();
  map.element.insertAdjacentHTML("beforeend", '<div class="tip" hidden><strong></strong><span></span><button></button></div>');
  const tip = new SeatTooltip(map, () => "", () => {}, () => null);
  const button = /** @type {HTMLButtonElement} */ (tip.element.querySelector("button"));
  let added = "";
  tip.addPlace = (area) => (added = area);
  map.onPoint(-1, ...map.toScreen(-8_000, 1_000), true, true);
  button.click();
  equal([button.hidden, added], [false, "Pitch"]);
  await until(() => tip.element.hidden);
  map.onPoint(-1, ...map.toScreen(-8_000, 1_000), true, true);
  map.venue.applyUpdate({ areas: { Pitch: { available: 0 } } });
  tip.showArea();
  equal(button.hidden, true, "it has sold out");
  map.onPoint(-1, ...map.toScreen(-12_000, 4_000), true, true);
  equal(tip.element.hidden, true, "the stage is not for sale");
});

await test("the tooltip names a restricted view", () => {
  const map = groundMap();
  map.element.insertAdjacentHTML("beforeend", '<div class="tip"></div>');
  const tip = new SeatTooltip(map, () => "£75", () => {}, () => null);
  equal([tip.describe(38), tip.describe(39)], ["£75", "£75, restricted view"]);
});

await test("only a section with several prices says “from”", () => {
  const venue = stadium(2_000);
  venue.category[0] = 2;
  const map = phoneMap(venue);
  map.sections = new SectionOverview(map, [10, 20, 30].map((amount) => ({ amount, labels: [`from £${amount}`, `£${amount}`] })));
  map.resize();
  equal(map.names.written.map(({ text }) => text).filter((text) => text.includes("£")), ["from £10", "£20"]);
});

await test("a label is drawn whole or not at all, and a turned one keeps clear of others", () => {
  const map = phoneMap(oneRow(["Hall"], 10));
  map.resize();
  const { names } = map;
  names.clearFrame();
  const place = (/** @type {number} */ x, /** @type {number} */ y, /** @type {number} */ angle) => names.placeLines(["Upper 214", "£75"], x, y, 10, angle);
  equal([place(100, 100, Math.PI / 4), place(100, 125, 0)], [true, false]);
  equal(names.written.length, 2, "the lines of the first label");
  equal([place(110, 110, Math.PI / 4), place(118, 82, Math.PI / 4)], [false, true], "along its rows, and beside them");
});
