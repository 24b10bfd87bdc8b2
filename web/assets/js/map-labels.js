// Labels on the seat map: the stage, sections, and rows whose ends are out of view. Labels do not shrink with the
// plan, so each is drawn only if it fits.

import { all } from "./dom.js";
import { css } from "./seat-painter.js";

/** @typedef {import("./venue.js").Section} Section */
/** @typedef {import("./seat-map.js").SeatMap} SeatMap */
/** @typedef {import("./tile-layer.js").Box} Box */
/** @typedef {Box & {angle?: number}} TurnedBox a box that is turned about its centre */

const SECTIONS_FEW = 6; // below this number of sections, a name may be wider than its section
const SIZE_MIN = 13, SIZE_MAX = 28; // font size in CSS pixels
const SEAT_AFAR = 5; // CSS pixels between seats below which sections are only blocks
const EDGE = 4; // padding around a label, in CSS pixels

export class MapLabels {
  /**
   * @param {SeatMap} map
   * @param {string} stage the stage's label; empty for none
   * @param {Map<string, string>} captions the text above a section instead of its name, if there is room
   * @param {boolean} clear whether names that would lie over seats are left out
   */
  constructor(map, stage, captions, clear) {
    this.map = map;
    this.stage = stage;
    this.captions = captions;
    this.clear = clear;
    /** @type {Box[]} */
    this.controls = []; // the buttons on top of the map
    /** @type {Map<string, number>} */
    this.widths = new Map(); // of texts, at 100 pixels
    /** @type {(TurnedBox & {text: string})[]} */
    this.written = []; // in the last frame, in CSS pixels
  }

  get size() {
    return Math.min(SIZE_MAX, Math.max(SIZE_MIN, 0.85 * this.map.seatSize));
  }

  /** Forgets the labels of the last frame. */
  clearFrame() {
    this.written = [];
    this.controls = all(".zoom, .floors", this.map.element).map((it) => new DOMRect(it.offsetLeft, it.offsetTop, it.offsetWidth, it.offsetHeight));
  }

  /** The stage and the sections. */
  draw() {
    if (this.stage) this.drawStage();
    for (const [section] of this.map.venue.sectionsByName.values()) this.drawSection(section);
  }

  /** Draws the stage where the plan has it, or else centred above the auditorium. */
  drawStage() {
    const { map, size } = this;
    const { auditorium, grid, sections, stage } = map.venue;
    if (stage) return map.shapes.drawStage(stage, this.stage);
    const isSmall = sections.length < SECTIONS_FEW;
    const { left, right } = isSmall && Math.abs(sections[0].top - auditorium.top) <= grid.pitch ? sections[0] : auditorium;
    const [x, front] = map.toScreen((left + right) / 2, auditorium.top);
    // In a large venue the names of the first sections stand between stage and seats.
    const y = front - (isSmall ? Math.max(8, 1.8 * map.seatSize) : Math.max(size + 8, 2.6 * map.seatSize));
    const width = (right - left) * map.view.scale;
    const half = Math.max(this.widthOf(this.stage, size) * 0.7, isSmall ? Math.min(10.8 * map.seatSize, width / 2) : width / 8);
    map.ctx.fillStyle = css(map.palette.ink);
    map.ctx.fillRect(x - half, y, half * 2, Math.min(6, Math.max(2, 0.19 * map.seatSize)));
    this.place(this.stage, x, y - size * 0.8, size);
  }

  /** @param {Section} section */
  drawSection(section) {
    const { map, size } = this;
    const { sections } = map.venue;
    const isSmall = sections.length < SECTIONS_FEW;
    // In a small venue the label of the stage is above the first section.
    if (this.stage && !map.venue.stage && isSmall && section === sections.find((other) => other.top >= map.venue.auditorium.top)) return;
    const [left, front] = map.toScreen(section.left, section.front);
    // At a small scale, a name is taller than the space between two rows, so it is placed clear of the first row.
    const above = front - Math.max((isSmall ? 1.45 : 1.7) * map.seatSize, 0.5 * map.seatSize + 0.5 * size);
    // Large venues have no space between sections, so when zoomed out the label is drawn on the section.
    const isOnIt = !isSmall && !this.clear && map.seatSize < SEAT_AFAR;
    const y = isOnIt ? map.toScreen(0, (section.top + section.bottom) / 2)[1] : above;
    const width = (section.right - section.left) * map.view.scale;
    if (y < size / 2 || y > map.size.height - size / 2 || left > map.size.width || left + width < 0) return;
    const radius = 0.4 * map.seatSize;
    // More names appear as the user zooms in.
    for (const name of [map.seatSize > 10 && this.captions.get(section.name), section.name]) {
      const half = name ? this.widthOf(name, size) / 2 + EDGE : 0;
      if (!name || half * 2 > (isSmall ? map.size.width : Math.min(map.size.width, width * 1.4 + 2 * EDGE))) continue;
      const x = Math.min(map.size.width - half, Math.max(half, left + width / 2));
      if (x < left - half || x > left + width + half || !isSmall && Math.abs(x - left - width / 2) > width / 2) continue;
      if (this.clear && map.seatsIn([x - half - radius, y - size * 0.4 - radius], [x + half + radius, y + size * 0.4 + radius]).length) continue;
      if (this.place(name, x, y, size)) return;
    }
  }

  /** Labels a row at the left edge if both of its ends, which normally carry the label, are out of view. */
  drawRows() {
    const { map } = this;
    const { venue, ctx, size: { width, height } } = map;
    /** The first seat of each row that the labels leave visible. @type {Map<number, [number, number]>} */
    const leftmost = new Map();
    for (const seat of map.seatsIn([SIZE_MIN, map.head], [width, height])) {
      const [row, at] = [venue.rowOf(seat), map.toScreen(venue.x[seat], venue.y[seat])];
      if (at[0] < (leftmost.get(row)?.[0] ?? Infinity)) leftmost.set(row, at);
    }
    const isNamed = (/** @type {number} */ end) => {
      const [x, y] = map.toScreen(venue.x[end], venue.y[end]);
      return x > 0 && x < width - map.seatSize && y > 0 && y < height;
    };
    for (const [row, [x, y]] of leftmost) {
      const name = venue.rows[row];
      if (!name || x > SIZE_MIN + 2 * map.seatSize || isNamed(venue.rowStart[row]) || isNamed(venue.rowStart[row + 1] - 1)) continue;
      const [wide, high] = [Math.max(20, this.widthOf(name, SIZE_MIN) + 2 * EDGE), Math.max(SIZE_MIN + EDGE, map.seatSize)];
      ctx.fillStyle = css(map.palette.background);
      ctx.fillRect(0, y - high / 2, wide, high);
      this.place(name, wide / 2, y, SIZE_MIN);
    }
  }

  /**
   * Draws a label unless it would overlap another. Returns whether it was drawn.
   * @param {string} text
   * @param {number} x
   * @param {number} y
   * @param {number} size
   * @param {import("./seat-painter.js").Colour} [colour]
   */
  place(text, x, y, size, colour) {
    return this.placeLines([text], x, y, size, 0, colour);
  }

  /**
   * Draws all lines of a label, turned about its centre, or none if one would overlap another label. Returns whether it was drawn.
   * @param {string[]} lines
   * @param {number} x
   * @param {number} y
   * @param {number} size
   * @param {number} angle in radians
   * @param {import("./seat-painter.js").Colour} [colour]
   */
  placeLines(lines, x, y, size, angle, colour) {
    const { ctx } = this.map;
    const boxes = lines.map((text, line) => {
      const half = (this.widthOf(text, size) + EDGE) / 2;
      const below = lineOffset(line, lines.length, size, angle);
      const middle = { x: x - below * Math.sin(angle), y: y + below * Math.cos(angle) };
      return { text, angle, left: middle.x - half, right: middle.x + half, top: middle.y - size / 2, bottom: middle.y + size / 2 };
    });
    if ([...this.controls, ...this.written].some((other) => boxes.some((box) => intersects(box, other)))) return false;
    this.written.push(...boxes);
    ctx.save();
    ctx.translate(x, y);
    ctx.rotate(angle);
    lines.forEach((text, line) => this.write(text, 0, lineOffset(line, lines.length, size, angle), size, colour));
    ctx.restore();
    return true;
  }

  /** @param {string} text @param {number} x @param {number} y @param {number} size @param {import("./seat-painter.js").Colour} [colour] */
  write(text, x, y, size, colour) {
    const { ctx, palette } = this.map;
    ctx.font = `700 ${size}px ${palette.face}`;
    if (!colour) { // it may overlap seats
      ctx.lineWidth = 4;
      ctx.lineJoin = "round";
      ctx.strokeStyle = css(palette.background);
      ctx.strokeText(text, x, y);
    }
    ctx.fillStyle = css(colour ?? palette.ink);
    ctx.fillText(text, x, y);
  }

  /** @param {string} text @param {number} size */
  widthOf(text, size) {
    const { ctx, palette } = this.map;
    let width = this.widths.get(text);
    if (width === undefined) {
      ctx.font = `700 100px ${palette.face}`;
      this.widths.set(text, (width = ctx.measureText(text).width));
    }
    return (width * size) / 100;
  }
}

/** How far a line is below the centre of its label. @param {number} line @param {number} count @param {number} size @param {number} angle */
export function lineOffset(line, count, size, angle) {
  return (line - (count - 1) / 2) * size * (angle ? 1 : 1.1);
}

/** The separating axis test. @param {TurnedBox} one @param {TurnedBox} other */
function intersects(one, other) {
  const dx = (one.left + one.right - other.left - other.right) / 2;
  const dy = (one.top + one.bottom - other.top - other.bottom) / 2;
  const reach = (/** @type {TurnedBox} */ { left, right, top, bottom, angle = 0 }, /** @type {number} */ axis) =>
    ((right - left) * Math.abs(Math.cos(angle - axis)) + (bottom - top) * Math.abs(Math.sin(angle - axis))) / 2;
  const overlapsOn = (/** @type {number} */ axis) => Math.abs(dx * Math.cos(axis) + dy * Math.sin(axis)) < reach(one, axis) + reach(other, axis);
  return [one.angle ?? 0, other.angle ?? 0].every((angle) => overlapsOn(angle) && overlapsOn(angle + Math.PI / 2));
}
