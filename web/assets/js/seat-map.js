// The canvas seat map. It draws seats, standing areas and the stage, and reports pointer events, and has no selection logic.
//
//   const map = new SeatMap(element, venue, { stage: "Stage" });
//   map.mine = new Set([seat]);                    seats are numbers, see venue.js
//   map.reveal(seats)                              moves to them
//   map.onPoint = (seat, x, y, pressed, touch)     seat is -1 if there is no seat
//   map.refresh(seats)                             their states have changed
//
// Seats are painted into tiles, once for each scale. Moving the plan only moves tiles, so a stadium costs no more than
// a theatre. While the user zooms, the tiles of the last scale are stretched until the new ones are painted, a few in
// each frame. Colours come from the style sheet, so light and dark mode need no code.

import { MapLabels } from "./map-labels.js";
import { MapShapes } from "./map-shapes.js";
import { COLOURS, SeatPainter, css } from "./seat-painter.js";
import { TileLayer } from "./tile-layer.js";

/** @typedef {import("./venue.js").Venue} Venue */
/** @typedef {import("./seat-painter.js").Colour} Colour */

const PAINT_FOR = 6; // milliseconds of each frame for painting tiles
const SETTLED = 90; // milliseconds after zooming until the new scale is painted
const SEAT_SMALLEST = 0.8, SEAT_LARGEST = 110; // CSS pixels from one seat to the next
const SEAT_FITTED = 64; // the maximum when a small plan is enlarged to fill the view
const SEAT_CLEAR = 11; // the minimum for seats shown by `reveal`
const ROWS_FROM = 13; // the distance between seats from which rows are labelled, in CSS pixels

export class SeatMap {
  /**
   * @param {HTMLElement} element with a canvas in it
   * @param {Venue} venue
   * @param {{stage?: string, captions?: Map<string, string>, head?: number, clear?: boolean}} [options] `stage`: the
   *   stage's label; `captions`: the text above a section instead of its name, such as its price; `head`: pixels at the top
   *   that controls cover; `clear`: names that would lie over seats are left out
   */
  constructor(element, venue, { stage = "", captions = new Map(), head = 60, clear = false } = {}) {
    this.element = element;
    this.venue = venue;
    this.head = head;
    this.canvas = /** @type {HTMLCanvasElement} */ (element.querySelector("canvas"));
    this.ctx = /** @type {CanvasRenderingContext2D} */ (this.canvas.getContext("2d")); // an opaque canvas is black until it is painted
    this.names = new MapLabels(this, stage, captions, clear);
    this.shapes = new MapShapes(this);
    this.painter = new SeatPainter(venue);
    /** @type {import("./section-overview.js").SectionOverview | null} */
    this.sections = null;
    /** @type {Set<number>} */
    this.mine = new Set();
    /** @type {number[]} */
    this.framed = []; // outlined seats, suggested to the buyer
    /** @type {(seat: number, x: number, y: number, pressed: boolean, touch: boolean) => void} */
    this.onPoint = () => {};
    /**
     * Called with the seats in a box that was dragged over them. If it is null, dragging moves the plan.
     * @type {((seats: number[]) => void) | null}
     */
    this.onBox = null;
    /** @type {{from: [number, number], to: [number, number]} | null} */
    this.box = null; // while it is dragged, in CSS pixels
    /** Called when the plan moves, so that elements on top of it can follow. */
    this.onMove = () => {};
    /** @type {string | null | undefined} */
    this.shown = null; // the section that fills the view; null for all; undefined after the user moved the plan
    this.view = { x: 0, y: 0, scale: 1 }; // the centre, and CSS pixels per unit of the plan
    this.size = { width: 0, height: 0, ratio: 1 };
    this.overview = this.newLayer(1); // the whole plan: it is drawn behind everything, so nothing is ever blank
    this.layer = this.overview;
    this.before = this.overview; // what was shown before `layer`
    this.scaleMin = SEAT_SMALLEST / venue.grid.pitch;
    this.zoomedAt = -Infinity;
    this.isDue = false;
    this.palette = this.readPalette();
    this.listen();
    new ResizeObserver(() => this.resize()).observe(element);
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => {
      this.palette = this.readPalette();
      this.refresh(null);
    });
  }

  // Pan and zoom -----------------------------------------------------------------------------------------------

  /** Fills the view with one section, or with the whole plan. @param {string | null} name */
  show(name) {
    this.shown = name;
    const { width, height } = this.size;
    const view = width && height ? this.fitted(name) : null; // without a size it is shown by the first resize
    if (!view) return;
    this.view = view;
    this.onMove();
    this.draw();
  }

  /** Brings seats into view, large enough to be told apart: with their section if that is small enough. @param {number[]} seats */
  reveal(seats) {
    const { venue } = this;
    if (!this.size.width) this.resize();
    if (!seats.length || this.seatSize >= SEAT_CLEAR && seats.every((seat) => this.isInView(seat))) return;
    const section = venue.sectionOfRow[venue.rowOf(seats[0])];
    this.show(section.name);
    if (this.seatSize >= SEAT_CLEAR) return;
    const near = seats.filter((seat) => seat < venue.rowStart[section.endRow] && seat >= venue.rowStart[section.firstRow]).slice(0, 100);
    const middle = (/** @type {Float32Array} */ axis) => near.reduce((sum, seat) => sum + axis[seat], 0) / near.length;
    this.view = { x: middle(venue.x), y: middle(venue.y), scale: (SEAT_CLEAR * 2) / venue.grid.pitch };
    // The centre of widely spread seats may show none of them.
    if (!near.some((seat) => this.isInView(seat))) [this.view.x, this.view.y] = [venue.x[seats[0]], venue.y[seats[0]]];
    // Do not centre seats at the edge of the plan: half the view would be empty.
    const { grid, bounds } = venue;
    const [halfWidth, halfHeight] = [this.size.width, this.size.height - this.head].map((side) => Math.max(0, side / 2 / this.view.scale - 4 * grid.pitch));
    const inside = (/** @type {number} */ at, /** @type {number} */ from, /** @type {number} */ to) => (from < to ? Math.min(to, Math.max(from, at)) : (from + to) / 2);
    this.view.x = inside(this.view.x, bounds.left + halfWidth, bounds.right - halfWidth);
    this.view.y = inside(this.view.y, bounds.top + halfHeight, bounds.bottom - halfHeight) - this.head / 2 / this.view.scale;
    this.moved();
  }

  /** @param {number} seat */
  isInView(seat) {
    const [x, y] = this.toScreen(this.venue.x[seat], this.venue.y[seat]);
    return x > 8 && x < this.size.width - 8 && y > this.head && y < this.size.height - 8;
  }

  /** The view that a section fills, or the whole plan; null if there is no such section. @param {string | null} name */
  fitted(name) {
    const { width, height } = this.size;
    const { sections, stage, bounds, grid: { pitch } } = this.venue;
    const boxes = name === null ? [bounds] : sections.filter((section) => section.name === name && section.left <= section.right);
    if (!boxes.length) return null;
    // Space for the names of rows at the sides, and for the stage or the section's name above.
    const above = !stage && (name === null || name === sections[0].name) ? 4 : 2.5;
    const left = Math.min(...boxes.map((box) => box.left)) - 1.8 * pitch;
    const right = Math.max(...boxes.map((box) => box.right)) + 1.8 * pitch;
    const top = Math.min(...boxes.map((box) => box.top)) - above * pitch;
    const bottom = Math.max(...boxes.map((box) => box.bottom)) + 1.2 * pitch;
    // The label of the stage does not shrink with the plan.
    const head = Math.min(height / 2, this.head + (above === 4 ? 30 : 0));
    const scale = Math.min(SEAT_FITTED / pitch, (width * 0.98) / (right - left), ((height - head) * 0.96) / (bottom - top));
    return { x: (left + right) / 2, y: (top + bottom) / 2 - head / 2 / scale, scale };
  }

  /** Zooms so that the point under (x, y) stays where it is. @param {number} factor */
  zoom(factor, x = this.size.width / 2, y = this.size.height / 2) {
    const scale = this.bounded(this.view.scale * factor);
    const grip = 1 / this.view.scale - 1 / scale;
    this.view.x += (x - this.size.width / 2) * grip;
    this.view.y += (y - this.size.height / 2) * grip;
    this.view.scale = scale;
    this.zoomedAt = performance.now();
    this.moved();
  }

  /** @param {number} dx CSS pixels @param {number} dy */
  move(dx, dy) {
    this.view.x -= dx / this.view.scale;
    this.view.y -= dy / this.view.scale;
    this.moved();
  }

  /** Keeps the plan in view. */
  moved() {
    const { bounds } = this.venue;
    this.view.x = Math.min(bounds.right, Math.max(bounds.left, this.view.x));
    this.view.y = Math.min(bounds.bottom, Math.max(bounds.top, this.view.y));
    this.shown = undefined;
    this.onMove();
    this.draw();
  }

  /** Clamps the scale so that seats stay visible but the whole plan can always fit. @param {number} scale */
  bounded(scale) {
    const { pitch } = this.venue.grid;
    return Math.min(SEAT_LARGEST / pitch, Math.max(this.scaleMin, scale));
  }

  /** The distance between seats on the screen. */
  get seatSize() {
    return this.venue.grid.pitch * this.view.scale;
  }

  resize() {
    const { clientWidth: width, clientHeight: height } = this.element;
    const ratio = Math.min(devicePixelRatio, 2);
    this.size = { width, height, ratio };
    this.canvas.width = Math.round(width * ratio);
    this.canvas.height = Math.round(height * ratio);
    if (!width || !height) return;
    const whole = this.fitted(null)?.scale ?? 1;
    this.scaleMin = Math.min(SEAT_SMALLEST / this.venue.grid.pitch, whole);
    this.overview = this.newLayer(whole * ratio);
    this.before = this.overview;
    if (this.shown !== undefined) this.show(this.shown);
    this.drawNow(); // a new size has emptied the canvas
  }

  // Hit testing --------------------------------------------------------------------------------------------------

  /** The position on the screen of a point of the plan. @param {number} x @param {number} y @returns {[number, number]} */
  toScreen(x, y) {
    const { width, height } = this.size;
    return [(x - this.view.x) * this.view.scale + width / 2, (y - this.view.y) * this.view.scale + height / 2];
  }

  /** The point of the plan at a position on the screen. @param {number} x @param {number} y @returns {[number, number]} */
  toPlan(x, y) {
    const { width, height } = this.size;
    return [(x - width / 2) / this.view.scale + this.view.x, (y - height / 2) / this.view.scale + this.view.y];
  }

  /** The seat nearest to a point of the screen, within reach of a finger; -1 if there is none. @param {number} screenX @param {number} screenY */
  seatAt(screenX, screenY, reach = 14) {
    const [x, y] = this.toPlan(screenX, screenY);
    const { grid } = this.venue;
    return grid.nearest(x, y, Math.max(grid.pitch * 0.55, Math.min(grid.pitch * 2, reach / this.view.scale)));
  }

  /** The seats in a box of the screen. @param {[number, number]} from @param {[number, number]} to */
  seatsIn([fromX, fromY], [toX, toY]) {
    const { view, size, venue } = this;
    const across = [fromX, toX].map((x) => (x - size.width / 2) / view.scale + view.x).sort((a, b) => a - b);
    const down = [fromY, toY].map((y) => (y - size.height / 2) / view.scale + view.y).sort((a, b) => a - b);
    /** @type {number[]} */
    const seats = [];
    venue.grid.within(across[0], down[0], across[1], down[1], (seat) => {
      const [x, y] = [venue.x[seat], venue.y[seat]];
      if (x >= across[0] && x <= across[1] && y >= down[0] && y <= down[1]) seats.push(seat);
    });
    return seats;
  }

  listen() {
    /** @type {Map<number, [number, number]>} */
    const fingers = new Map();
    /** @type {[number, number]} */
    let first = [0, 0]; // where the first finger touched
    let moved = 0;
    const place = (/** @type {MouseEvent} */ event) => {
      const box = this.canvas.getBoundingClientRect();
      return /** @type {[number, number]} */ ([event.clientX - box.left, event.clientY - box.top]);
    };
    this.canvas.addEventListener("pointerdown", (event) => {
      this.canvas.setPointerCapture(event.pointerId);
      if (fingers.size === 0) [moved, first] = [0, place(event)];
      this.box = null; // with a second finger, the plan moves instead
      fingers.set(event.pointerId, place(event));
    });
    this.canvas.addEventListener("pointermove", (event) => {
      const now = place(event);
      const before = fingers.get(event.pointerId);
      if (!before) return this.onPoint(this.seatAt(...now), ...now, false, false);
      moved += Math.hypot(now[0] - before[0], now[1] - before[1]);
      const other = [...fingers].find(([id]) => id !== event.pointerId)?.[1];
      if (other) {
        const apart = (/** @type {[number, number]} */ at) => Math.max(1, Math.hypot(at[0] - other[0], at[1] - other[1]));
        this.zoom(apart(now) / apart(before), (now[0] + other[0]) / 2, (now[1] + other[1]) / 2);
        this.move((now[0] - before[0]) / 2, (now[1] - before[1]) / 2);
      } else if (moved > 6 && this.onBox) {
        this.box = { from: first, to: now };
        this.draw();
      } else if (moved > 6) {
        this.move(now[0] - before[0], now[1] - before[1]);
      }
      fingers.set(event.pointerId, now);
    });
    this.canvas.addEventListener("pointerup", (event) => {
      const isLast = fingers.delete(event.pointerId) && fingers.size === 0;
      const at = place(event);
      const touch = event.pointerType !== "mouse";
      if (isLast && this.box) {
        const { from, to } = this.box;
        this.box = null;
        this.onBox?.(this.seatsIn(from, to));
        this.draw();
      }
      if (isLast && moved <= 6) this.onPoint(this.seatAt(...at, touch ? 22 : 10), ...at, true, touch);
    });
    this.canvas.addEventListener("pointercancel", (event) => {
      fingers.delete(event.pointerId);
      this.box = null;
      this.draw();
    });
    this.canvas.addEventListener("pointerleave", (event) => event.pointerType === "mouse" && fingers.size === 0 && this.onPoint(-1, 0, 0, false, false));
    this.canvas.addEventListener("wheel", (event) => {
      event.preventDefault();
      const lines = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? 20 : 1;
      this.zoom(Math.exp(Math.max(-200, Math.min(200, -event.deltaY * lines)) / 500), ...place(event));
    }, { passive: false });
    this.element.addEventListener("keydown", (event) => {
      const step = { ArrowLeft: [60, 0], ArrowRight: [-60, 0], ArrowUp: [0, 60], ArrowDown: [0, -60] }[event.key];
      if (!step) return;
      event.preventDefault();
      this.move(step[0], step[1]);
    });
  }

  // Drawing ------------------------------------------------------------------------------------------------------

  /** Highlights the seats of some categories; null for all. @param {Set<number> | null} only */
  light(only) {
    this.painter.only = only;
    this.refresh(null);
  }

  /** Repaints seats whose states have changed; null for all. @param {number[] | null} seats */
  refresh(seats) {
    const { x, y, grid } = this.venue;
    for (const layer of new Set([this.overview, this.before, this.layer])) {
      if (seats) for (const seat of seats) layer.change(x[seat], y[seat], grid.pitch / 2 + 2 / layer.scale);
      else layer.changeAll();
    }
    this.draw();
  }

  /** Draws in the next frame, once for all changes until then. */
  draw() {
    if (this.isDue) return;
    this.isDue = true;
    requestAnimationFrame(() => {
      this.isDue = false;
      if (this.size.width && this.size.height) this.drawNow();
    });
  }

  drawNow() {
    const { ctx, size, view, canvas } = this;
    const scale = view.scale * size.ratio;
    const isZooming = performance.now() - this.zoomedAt < SETTLED;
    const stretch = scale / this.layer.scale;
    if (stretch !== 1 && (!isZooming || stretch > 1.6 || stretch < 0.6)) {
      this.before = this.layer;
      this.layer = this.newLayer(scale);
    }

    const [halfWidth, halfHeight] = [size.width / 2 / view.scale, size.height / 2 / view.scale];
    const inView = { left: view.x - halfWidth, right: view.x + halfWidth, top: view.y - halfHeight, bottom: view.y + halfHeight };
    const until = performance.now() + PAINT_FOR;
    const sections = this.sections?.isShown ? this.sections : null;
    const isWhole = sections || this.layer.paint(inView, until);
    const isReady = isWhole && this.overview.paint(this.venue.grid, until);

    ctx.setTransform(1, 0, 0, 1, 0, 0);
    ctx.fillStyle = css(this.palette.background);
    ctx.fillRect(0, 0, canvas.width, canvas.height);
    if (!isWhole) {
      this.overview.draw(ctx, view, scale);
      if (this.before !== this.overview) this.before.draw(ctx, view, scale);
    }
    if (!sections) this.layer.draw(ctx, view, scale);
    ctx.setTransform(size.ratio, 0, 0, size.ratio, 0, 0);
    ctx.textAlign = "center";
    ctx.textBaseline = "middle";
    this.names.clearFrame();
    this.shapes.draw();
    (sections ?? this.names).draw();
    if (this.seatSize >= ROWS_FROM) this.names.drawRows();
    for (const seat of this.framed) this.drawFrame(seat);
    for (const seat of this.mine) this.drawMine(seat);
    if (this.box) this.drawBox(this.box.from, this.box.to);
    if (!isReady || isZooming) this.draw();
  }

  /** @param {number} scale device pixels per unit of the plan */
  newLayer(scale) {
    return new TileLayer(scale, (ctx, left, top) => {
      this.painter.paint(ctx, left, top, scale, this.size.ratio);
      this.writeRows(ctx, left, top, scale);
    });
  }

  /** The names of rows, at both of their ends. @param {CanvasRenderingContext2D} ctx @param {number} left @param {number} top @param {number} scale */
  writeRows(ctx, left, top, scale) {
    const { venue, size: { ratio } } = this;
    const pitch = venue.grid.pitch * scale;
    if (pitch < ROWS_FROM * ratio) return;
    const side = ctx.canvas.width;
    ctx.font = `400 ${Math.max(10 * ratio, pitch * 0.5)}px ${this.palette.face}`;
    ctx.textAlign = "center";
    ctx.textBaseline = "middle";
    ctx.fillStyle = css(this.palette.soft);
    const write = (/** @type {string} */ name, /** @type {number} */ end, /** @type {number} */ next) => {
      // One step beyond the end of the row, in its direction.
      const [x, y] = [venue.x[end], venue.y[end]];
      const away = Math.hypot(x - venue.x[next], y - venue.y[next]) || 1;
      const [stepX, stepY] = end === next ? [-1, 0] : [(x - venue.x[next]) / away, (y - venue.y[next]) / away];
      const [atX, atY] = [x * scale + stepX * pitch * 0.9 - left, y * scale + stepY * pitch * 0.9 - top];
      if (atX < -pitch || atY < -pitch || atX > side + pitch || atY > side + pitch) return;
      if (venue.grid.nearest((atX + left) / scale, (atY + top) / scale, venue.grid.pitch * 0.6) < 0) ctx.fillText(name, atX, atY);
    };
    for (let row = 0; row < venue.rows.length; row += 1) {
      const [first, last] = [venue.rowStart[row], venue.rowStart[row + 1] - 1];
      if (last < first) continue;
      write(venue.rows[row], first, Math.min(first + 1, last));
      if (last > first) write(venue.rows[row], last, last - 1);
    }
  }

  /**
   * Draws a selected seat as a larger square in the text colour, which no price band has.
   * @param {number} seat
   */
  drawMine(seat) {
    const { ctx, venue } = this;
    const [x, y] = this.toScreen(venue.x[seat], venue.y[seat]);
    const half = Math.max(6, 0.485 * this.seatSize);
    ctx.fillStyle = css(this.palette.ink);
    ctx.strokeStyle = css(this.palette.background);
    ctx.lineWidth = Math.max(2, 0.08 * this.seatSize);
    ctx.fillRect(x - half, y - half, half * 2, half * 2);
    ctx.strokeRect(x - half, y - half, half * 2, half * 2);
    if (half > 8) this.names.write(venue.label(seat), x, y + 0.5, half, this.palette.background);
  }

  /** @param {number} seat */
  drawFrame(seat) {
    const { ctx, venue } = this;
    const [x, y] = this.toScreen(venue.x[seat], venue.y[seat]);
    const half = Math.max(5, 0.52 * this.seatSize);
    ctx.strokeStyle = css(this.palette.ink);
    ctx.lineWidth = Math.max(2, 0.08 * this.seatSize);
    ctx.strokeRect(x - half, y - half, half * 2, half * 2);
  }

  /** @param {[number, number]} from @param {[number, number]} to */
  drawBox([fromX, fromY], [toX, toY]) {
    this.ctx.strokeStyle = css(this.palette.ink);
    this.ctx.lineWidth = 2;
    this.ctx.strokeRect(fromX, fromY, toX - fromX, toY - fromY);
  }

  /** The colours of the style sheet. They are read back from the browser, so the style sheet can use any notation. */
  readPalette() {
    const style = getComputedStyle(this.canvas);
    const read = (/** @type {string} */ name) => {
      this.canvas.style.color = `var(--${name})`;
      return /** @type {Colour} */ ((style.color.match(/[\d.]+/g) ?? ["0", "0", "0"]).slice(0, 3).map(Number));
    };
    const names = { paper: "paper", ink: "ink", soft: "muted", edge: "border", lit: "accent", wash: "surface" };
    const { paper, wash, ...palette } = /** @type {Record<keyof typeof names, Colour>} */ (
      Object.fromEntries(Object.entries(names).map(([key, name]) => [key, read(name)])));
    const categories = Array.from({ length: COLOURS }, (_, index) => read(`c${index + 1}`));
    this.canvas.style.color = "";
    const isWashed = getComputedStyle(this.element).backgroundColor === css(wash);
    const face = style.getPropertyValue("--display").trim() || "sans-serif";
    const all = { ...palette, categories, face, background: isWashed ? wash : paper };
    this.painter.setPalette(all);
    return all;
  }
}
