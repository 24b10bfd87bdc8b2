// The stage and the standing areas on the seat map, where the plan draws them.

import { contains, labelSpot, overlap } from "./polygon.js";
import { css } from "./seat-painter.js";

/** @typedef {import("./venue.js").Shape} Shape */
/** @typedef {import("./venue.js").Area} Area */
/** @typedef {import("./seat-painter.js").Colour} Colour */

const FONT_SIZES = [20, 16, 14, 12, 10];
const LINE_HEIGHT = 1.25;

export class MapShapes {
  /** @param {import("./seat-map.js").SeatMap} map */
  constructor(map) {
    this.map = map;
    const { areas, stage } = map.venue;
    const size = (/** @type {Shape} */ shape) => (shape.right - shape.left) * (shape.bottom - shape.top);
    /** Topmost first, so that a golden circle lies on the pitch. */
    const stack = [...(stage ? [stage] : []), ...[...areas].sort((a, b) => size(a) - size(b))];
    this.layout = new Map(stack.map((shape, index) => {
      const holes = stack.slice(0, index).filter((other) => overlap(shape, other)).map((other) => other.outline);
      return [shape, { holes, spot: labelSpot(shape.outline, holes) }];
    }));
    /** The lines below an area's name, such as its price. The last are left out first. @type {(area: Area) => string[]} */
    this.details = () => [];
    /** The names of the areas in which the buyer has places. @type {Set<string>} */
    this.mine = new Set();
  }

  /** The area at a point of the screen, unless a seat is there. @param {number} x @param {number} y */
  areaAt(x, y) {
    const point = this.map.toPlan(x, y);
    const shape = [...this.layout.keys()].find((shape) => contains(shape.outline, point));
    return (this.map.seatAt(x, y, 0) < 0 && this.map.venue.areas.find((area) => area === shape)) || null;
  }

  draw() {
    for (const area of this.map.venue.areas) this.drawArea(area);
  }

  /** The fill is translucent, because a plan may have seats inside an area. @param {Area} area */
  drawArea(area) {
    const { ctx, palette, size, painter: { only } } = this.map;
    const isOffered = area.free > 0 && (!only || only.has(area.category));
    const isMine = this.mine.has(area.name);
    const colour = isOffered ? palette.categories[area.category % palette.categories.length] : palette.edge;
    ctx.save();
    for (const hole of this.layout.get(area)?.holes ?? []) {
      const outside = this.pathOf(hole);
      outside.rect(0, 0, size.width, size.height);
      ctx.clip(outside, "evenodd");
    }
    const path = this.pathOf(area.outline);
    ctx.fillStyle = css(colour);
    ctx.globalAlpha = isOffered ? 0.3 : 0.15;
    ctx.fill(path, "evenodd");
    ctx.globalAlpha = 1;
    ctx.strokeStyle = css(isMine ? palette.ink : colour);
    ctx.lineWidth = isMine ? 3 : 1;
    ctx.lineJoin = "round";
    ctx.stroke(path);
    ctx.restore();
    this.label(area, [area.name, ...this.details(area)], palette.ink);
  }

  /** @param {Shape} stage @param {string} name */
  drawStage(stage, name) {
    const { ctx, palette, names } = this.map;
    ctx.fillStyle = css(palette.soft);
    ctx.fill(this.pathOf(stage.outline));
    if (this.label(stage, [name], palette.background)) return;
    // The label of a small stage is written across it.
    names.place(name, ...this.map.toScreen((stage.left + stage.right) / 2, (stage.top + stage.bottom) / 2), 12);
  }

  /** Writes as many lines as fit into a shape. Returns whether any did. @param {Shape} shape @param {string[]} lines @param {Colour} colour */
  label(shape, lines, colour) {
    const { names, view: { scale } } = this.map;
    const spot = this.layout.get(shape)?.spot;
    if (!spot) return false;
    const [x, y] = this.map.toScreen(spot.x, spot.y);
    const fits = (/** @type {string[]} */ shown, /** @type {number} */ size) =>
      shown.length * size * LINE_HEIGHT <= spot.height * scale * (size > 12 ? 0.6 : 1) &&
      shown.every((line) => names.widthOf(line, size) <= spot.width * scale * (size > 12 ? 0.7 : 0.85));
    const choices = lines.map((_, omitted) => lines.slice(0, lines.length - omitted));
    // In a narrow area, lines are wrapped. If even the name does not fit, the price stands alone.
    const wrap = (/** @type {string} */ line) => line.split(" ");
    const wrapped = choices.flatMap(([name, ...rest]) => [[name, ...rest], [name, ...rest.flatMap(wrap)], [name, ...rest].flatMap(wrap)]);
    for (const shown of [...wrapped, lines.slice(1, 2)]) {
      const size = shown.length && FONT_SIZES.find((size) => fits(shown, size));
      if (!size) continue;
      for (const [index, line] of shown.entries()) names.place(line, x, y + (index - (shown.length - 1) / 2) * size * LINE_HEIGHT, size, colour);
      return true;
    }
    return false;
  }

  /** @param {Shape["outline"]} outline */
  pathOf(outline) {
    const path = new Path2D();
    for (const corner of outline) path.lineTo(...this.map.toScreen(...corner));
    path.closePath();
    return path;
  }
}
