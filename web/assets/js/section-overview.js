// The first view of a large venue: filled sections with their names and lowest prices, in place of single seats.

import { lineOffset } from "./map-labels.js";
import { css } from "./seat-painter.js";

/** @typedef {import("./polygon.js").Point} Point */
/** @typedef {import("./seat-painter.js").Colour} Colour */

const SEAT_MAX = 11; // CSS pixels between seats from which seats are always shown
const FONT_SIZES = [14, 12, 10, 9];
const TINTS_MAX = 6; // more price bands than this are told apart only in their full colours

export class SectionOverview {
  /**
   * @param {import("./seat-map.js").SeatMap} map
   * @param {({amount: number, labels: string[]} | undefined)[]} prices of each category, with the longest label first
   */
  constructor(map, prices) {
    this.map = map;
    this.prices = prices;
    const { venue } = map;
    this.shapes = [...venue.sectionsByName.keys()].map((name) => {
      /** @type {number[]} */
      const seats = [];
      for (const row of venue.rowsOf(name)) for (let seat = venue.rowStart[row]; seat < venue.rowStart[row + 1]; seat += 1) seats.push(seat);
      const middle = (/** @type {Float32Array} */ axis) => seats.reduce((sum, seat) => sum + axis[seat], 0) / seats.length;
      const bands = [...new Set(seats.map((seat) => venue.category[seat]))];
      const [row = 0] = venue.rowsOf(name);
      const [first, last] = [venue.rowStart[row], venue.rowStart[row + 1] - 1];
      const angle = Math.atan((venue.y[last] - venue.y[first]) / (venue.x[last] - venue.x[first])) || 0; // of the rows
      return { name, seats, bands, angle, x: middle(venue.x), y: middle(venue.y), outline: convexHull(seats.map((seat) => [venue.x[seat], venue.y[seat]])), path: new Path2D() };
    }).filter((shape) => shape.seats.length);
  }

  /** Seats replace the sections once the buyer has zoomed in far enough to tell them apart. */
  get isShown() {
    return this.map.shown === null ? this.map.seatSize < SEAT_MAX : !this.map.shown && this.map.seatSize < SEAT_MAX * 0.7;
  }

  draw() {
    const { map, map: { ctx, palette } } = this;
    const bands = this.shapes.map((shape) => this.cheapestBand(shape.seats));
    ctx.lineJoin = "round";
    ctx.lineWidth = Math.max(1, map.seatSize);
    const strength = map.venue.categories.length > TINTS_MAX ? 1 : 0.4;
    const inks = this.shapes.map((shape, index) => {
      shape.path = new Path2D();
      for (const point of shape.outline) shape.path.lineTo(...map.toScreen(...point));
      shape.path.closePath();
      const [colour, share] = bands[index] < 0 ? [palette.edge, 0.2] : [palette.categories[bands[index] % palette.categories.length], strength];
      const tint = (/** @type {number} */ part) => palette.background[part] * (1 - share) + colour[part] * share;
      ctx.fillStyle = ctx.strokeStyle = css([tint(0), tint(1), tint(2)]);
      ctx.fill(shape.path);
      ctx.stroke(shape.path);
      return share === 1 && contrast(colour, palette.background) > contrast(colour, palette.ink) ? palette.background : palette.ink;
    });
    map.names.drawStage();
    this.shapes.forEach((shape, index) => this.label(shape, this.prices[bands[index]]?.labels ?? [], inks[index]));
  }

  /** The category of the cheapest available seat that the price filter admits; -1 if there is none. @param {number[]} seats */
  cheapestBand(seats) {
    const { venue, painter: { only } } = this.map;
    let [band, lowest] = [-1, Infinity];
    for (const seat of seats) {
      const [category, amount] = [venue.category[seat], this.prices[venue.category[seat]]?.amount ?? 0];
      if (amount < lowest && venue.isAvailable(seat) && (!only || only.has(category))) [band, lowest] = [category, amount];
    }
    return band;
  }

  /** Writes the most that fits into a section: "Upper 214" may become "214". @param {SectionOverview["shapes"][0]} shape @param {string[]} prices @param {Colour} ink */
  label(shape, prices, ink) {
    const { names, ctx, size: { ratio } } = this.map;
    const [x, y] = this.map.toScreen(shape.x, shape.y);
    const short = shape.name.replace(/^.*[\s-](?=\S{1,4}$)/, "");
    const isInside = (/** @type {number} */ x, /** @type {number} */ y) => ctx.isPointInPath(shape.path, x * ratio, y * ratio) || ctx.isPointInStroke(shape.path, x * ratio, y * ratio);
    // "From" would suggest dearer seats in a section that has none.
    const hasOnePrice = new Set(shape.bands.map((band) => this.prices[band]?.amount)).size === 1;
    const priced = [shape.name, short].flatMap((name) => (hasOnePrice ? prices.slice(-1) : prices).map((price) => [name, price]));
    // In a narrow section on a curve, the price only fits along the rows.
    const turned = priced.slice(-1).map((lines) => ({ lines, angle: shape.angle }));
    const upright = (/** @type {string[]} */ lines) => ({ lines, angle: 0 });
    // Letters in the colour of the background would vanish beyond the edge.
    const rises = ink === this.map.palette.background ? [-0.4, 0.35] : [0];
    for (const { lines, angle } of [...priced.map(upright), ...turned, upright([shape.name]), upright([short])]) {
      const [sin, cos] = [Math.sin(angle), Math.cos(angle)];
      for (const size of FONT_SIZES.filter((size) => size <= Math.max(10, 3 * this.map.seatSize))) {
        const fits = (/** @type {string} */ text, /** @type {number} */ line) => [-0.53, 0.53].every((side) => rises.every((rise) => {
          const [along, down] = [side * names.widthOf(text, size), lineOffset(line, lines.length, size, angle) + rise * size];
          return isInside(x + along * cos - down * sin, y + along * sin + down * cos);
        }));
        if (lines.every(fits) && names.placeLines(lines, x, y, size, angle, ink)) return;
      }
    }
  }
}

/** The contrast ratio of WCAG, approximately. @param {Colour} one @param {Colour} other */
function contrast(one, other) {
  const luminance = (/** @type {Colour} */ colour) => [0.2126, 0.7152, 0.0722].reduce((sum, weight, part) => sum + weight * (colour[part] / 255) ** 2.2, 0.05);
  const ratio = luminance(one) / luminance(other);
  return Math.max(ratio, 1 / ratio);
}

/** Andrew's monotone chain. @param {Point[]} points */
function convexHull(points) {
  points.sort((a, b) => a[0] - b[0] || a[1] - b[1]);
  const turn = (/** @type {Point} */ a, /** @type {Point} */ b, /** @type {Point} */ c) => (b[0] - a[0]) * (c[1] - a[1]) - (b[1] - a[1]) * (c[0] - a[0]);
  return [points, [...points].reverse()].flatMap((sorted) => {
    /** @type {Point[]} */
    const chain = [];
    for (const point of sorted) {
      while (chain.length > 1 && turn(chain[chain.length - 2], chain[chain.length - 1], point) <= 0) chain.pop();
      chain.push(point);
    }
    return chain;
  });
}
