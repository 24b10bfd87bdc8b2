import { SeatPainter } from "../../assets/js/seat-painter.js";
import { equal, test } from "./harness.js";
import { stadium } from "./venues.js";

const venue = stadium(1_000);
const SIDE = 64;

/** The pixels of the first seat at this size, as text. @param {number} state @param {number} flags @param {number} radius */
function shape(state, flags, radius) {
  const painter = new SeatPainter(venue);
  // With one colour for everything, only shapes can differ.
  painter.setPalette({ background: [255, 255, 255], edge: [0, 0, 0], categories: [[0, 0, 0]], lit: [255, 200, 0], face: "sans-serif" });
  const canvas = document.createElement("canvas");
  canvas.width = canvas.height = SIDE;
  const ctx = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d", { willReadFrequently: true }));
  venue.state[0] = state;
  venue.flags[0] = flags;
  const scale = radius / 0.4 / venue.grid.pitch;
  painter.paint(ctx, -radius - 1, -radius - 1, scale, 4); // ratio 4: no numbers on the seats
  const side = Math.ceil(radius * 2 + 2);
  return ctx.getImageData(0, 0, side, side).data.join();
}

const SEAT_STATES = { free: [0, 0], held: [1, 0], sold: [2, 0], blocked: [3, 0], wheelchair: [0, 1], companion: [0, 2], restricted: [0, 4] };

await test("each state of a seat has a shape of its own, from six pixels on", () => {
  for (const radius of [6, 9, 14, 20]) {
    const shapes = Object.values(SEAT_STATES).map(([state, flags]) => shape(state, flags, radius));
    equal(new Set(shapes).size, shapes.length, `shapes at radius ${radius}`);
    for (const pixels of shapes) equal(/\b0,0,0,255\b/.test(pixels), true, "something is painted");
  }
});

await test("a seat on the border of two tiles is painted in both, without a seam", () => {
  const painter = new SeatPainter(venue);
  painter.setPalette({ background: [255, 255, 255], edge: [0, 0, 0], categories: [[10, 20, 30]], lit: [255, 200, 0], face: "sans-serif" });
  /** @param {number} side @param {number} left */
  const paint = (side, left) => {
    const canvas = document.createElement("canvas");
    canvas.width = canvas.height = side;
    const ctx = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d", { willReadFrequently: true }));
    painter.paint(ctx, left, -20, 0.25, 4);
    return ctx;
  };
  const whole = paint(128, -20);
  for (const left of [0, 64]) {
    equal([...paint(64, left - 20).getImageData(0, 0, 64, 64).data], [...whole.getImageData(left, 0, 64, 64).data], `the part at ${left}`);
  }
});
