// Paints seats as pixels: the shape shows the state, the colour the price. Each shape is computed once for a size, and
// then copied, which is many times faster than drawing 100,000 circles on a canvas.

import { BLOCKED, COMPANION, FREE, HELD, RESTRICTED, SOLD, WHEELCHAIR } from "./venue.js";

/** @typedef {import("./venue.js").Venue} Venue */
/** @typedef {[number, number, number]} Colour red, green and blue, 0 to 255 */
/** @typedef {{background: Colour, ink?: Colour, edge: Colour, categories: Colour[], lit: Colour, face: string}} Palette */

/** The shapes of seats; `CUT` removes a stripe, for a restricted view. A seat that the visitor's code opens is a diamond. */
const DISC = 0, SQUARE = 1, ROUNDED_SQUARE = 2, RING = 3, DOT = 4, CROSS = 5, DIAMOND = 6, CUT = 8;
const DIAMOND_REACH = 1.22; // of its corners, in radii

/** The number of price band colours in the style sheet, `--c1` and up. */
export const COLOURS = 12;

const FAINT = 0.16; // the opacity of seats whose category is not highlighted
const PHASES = 4; // small shapes are positioned in quarters of a pixel, otherwise rows look uneven
const LABEL_FROM = 8.5; // radius in CSS pixels from which seats show their numbers

/** A shape: how much of each pixel it covers, from 0 to 255, around its centre. @typedef {{side: number, alpha: Uint8Array}} Stamp */

export class SeatPainter {
  /** @param {Venue} venue */
  constructor(venue) {
    this.venue = venue;
    /** @type {Set<number> | null} */
    this.only = null; // the highlighted categories; null for all
    /** @type {Map<number, Stamp>} */
    this.stamps = new Map();
    this.radius = 0;
    /** @type {ImageData | undefined} */
    this.image = undefined;
    /** @type {Palette} */
    this.palette = { background: [255, 255, 255], edge: [0, 0, 0], categories: [[0, 0, 0]], lit: [255, 255, 255], face: "sans-serif" };
    /** @type {number[]} */
    this.strong = [0];
    /** @type {number[]} */
    this.faint = [0];
    this.ink = 0;
    this.edge = 0;
    this.faintEdge = 0;
  }

  /** @param {Palette} palette */
  setPalette(palette) {
    this.palette = palette;
    const faint = (/** @type {Colour} */ colour) => /** @type {Colour} */ (colour.map((part, i) => palette.background[i] + (part - palette.background[i]) * FAINT));
    this.strong = palette.categories.map(pack);
    this.faint = palette.categories.map((colour) => pack(faint(colour)));
    this.ink = pack(palette.ink ?? palette.edge);
    this.edge = pack(palette.edge);
    this.faintEdge = pack(faint(palette.edge));
  }

  /**
   * Paints a square part of the plan, as large as the canvas.
   * @param {CanvasRenderingContext2D} ctx
   * @param {number} left the left edge of the part, in device pixels
   * @param {number} top
   * @param {number} scale device pixels per unit of the plan
   * @param {number} ratio device pixels per CSS pixel
   */
  paint(ctx, left, top, scale, ratio) {
    const { venue } = this;
    const side = ctx.canvas.width;
    const radius = Math.max(0.7, venue.grid.pitch * scale * 0.4);
    if (radius !== this.radius) this.stamps.clear();
    this.radius = radius;
    if (this.image?.width !== side) this.image = ctx.createImageData(side, side);
    const pixels = new Uint32Array(this.image.data.buffer);
    pixels.fill(pack(this.palette.background));
    const around = radius * DIAMOND_REACH + 2;
    const isSmall = radius < 6;
    const hasLabels = radius / ratio > LABEL_FROM;
    /** @type {number[]} */
    const labelled = [];
    const part = [left - around, top - around, left + side + around, top + side + around].map((edge) => edge / scale);
    venue.grid.within(part[0], part[1], part[2], part[3], (seat) => {
      const [x, y] = [venue.x[seat] * scale - left, venue.y[seat] * scale - top];
      if (x < -around || y < -around || x > side + around || y > side + around) return;
      const usual = shapeOf(venue.state[seat], venue.flags[seat]);
      const shape = (usual & 7) === DISC && venue.opened.has(seat) ? DIAMOND : usual;
      const category = venue.category[seat];
      const isFaint = this.only !== null && !this.only.has(category);
      const colours = isFaint ? this.faint : this.strong;
      const plain = isFaint ? this.faintEdge : shape === DIAMOND ? this.ink : this.edge;
      const colour = (shape & 7) < RING ? colours[category % colours.length] : plain;
      this.stamp(pixels, side, shape, x, y, colour, isSmall);
      if (hasLabels && !isFaint && (shape === DISC || shape === ROUNDED_SQUARE || shape === DIAMOND)) labelled.push(seat);
    });
    ctx.putImageData(this.image, 0, 0);
    if (labelled.length) this.writeLabels(ctx, labelled, left, top, scale);
  }

  /**
   * @param {Uint32Array} pixels
   * @param {number} width
   * @param {number} shape
   * @param {number} x the centre of the seat
   * @param {number} y
   * @param {number} colour
   * @param {boolean} isSmall
   */
  stamp(pixels, width, shape, x, y, colour, isSmall) {
    const steps = isSmall ? PHASES : 1;
    const [atX, atY] = [Math.round(x * steps), Math.round(y * steps)];
    const [px, py] = [Math.floor(atX / steps), Math.floor(atY / steps)];
    const [phaseX, phaseY] = [atX - px * steps, atY - py * steps];
    const key = (shape * PHASES + phaseX) * PHASES + phaseY;
    let stamp = this.stamps.get(key);
    if (!stamp) this.stamps.set(key, (stamp = cut(shape, this.radius, phaseX / steps, phaseY / steps)));
    const { side, alpha } = stamp;
    const [left, top] = [px - (side >> 1), py - (side >> 1)];
    const [firstX, endX] = [Math.max(0, -left), Math.min(side, width - left)];
    for (let row = Math.max(0, -top), endY = Math.min(side, width - top); row < endY; row += 1) {
      let from = row * side + firstX;
      let to = (top + row) * width + left + firstX;
      for (let column = firstX; column < endX; column += 1, from += 1, to += 1) {
        const cover = alpha[from];
        if (cover === 255) pixels[to] = colour;
        else if (cover > 0) pixels[to] = mix(pixels[to], colour, cover);
      }
    }
  }

  /** @param {CanvasRenderingContext2D} ctx @param {number[]} seats @param {number} left @param {number} top @param {number} scale */
  writeLabels(ctx, seats, left, top, scale) {
    const { venue } = this;
    ctx.font = `700 ${Math.round(this.radius * 1.05)}px ${this.palette.face}`;
    ctx.textAlign = "center";
    ctx.textBaseline = "middle";
    ctx.fillStyle = `rgb(${this.palette.background.join(" ")})`;
    for (const seat of seats) {
      ctx.fillText(venue.label(seat), venue.x[seat] * scale - left, venue.y[seat] * scale - top + this.radius * 0.06, this.radius * 1.7);
    }
  }
}

/** The shape of a seat. Free seats stand out. @param {number} state @param {number} flags */
function shapeOf(state, flags) {
  if (state === HELD) return RING;
  if (state === SOLD) return DOT;
  if (state === BLOCKED) return CROSS;
  const shape = flags & WHEELCHAIR ? SQUARE : flags & COMPANION ? ROUNDED_SQUARE : DISC;
  return flags & RESTRICTED && state === FREE ? shape | CUT : shape;
}

/**
 * Computes a shape: how much of each pixel it covers.
 * @param {number} shape
 * @param {number} radius
 * @param {number} shiftX offset of the centre, as a fraction of a pixel
 * @param {number} shiftY
 * @returns {Stamp}
 */
function cut(shape, radius, shiftX, shiftY) {
  const reach = Math.ceil(radius * (shape === DIAMOND ? DIAMOND_REACH : 1) + 1);
  const side = reach * 2 + 1;
  const alpha = new Uint8Array(side * side);
  const inside = (/** @type {number} */ depth) => Math.min(1, Math.max(0, depth + 0.5));
  for (let row = 0; row < side; row += 1) {
    for (let column = 0; column < side; column += 1) {
      const [x, y] = [column - reach - shiftX, row - reach - shiftY];
      const [awayX, awayY, away] = [Math.abs(x), Math.abs(y), Math.hypot(x, y)];
      let cover = 0;
      switch (shape & 7) {
        case DISC: cover = inside(radius - away); break;
        case SQUARE: cover = inside(radius - awayX) * inside(radius - awayY); break;
        case ROUNDED_SQUARE: {
          const corner = radius * 0.45;
          cover = inside(corner - Math.hypot(Math.max(0, awayX - radius + corner), Math.max(0, awayY - radius + corner)));
          break;
        }
        case DIAMOND: cover = inside((radius * DIAMOND_REACH - awayX - awayY) * Math.SQRT1_2); break;
        case RING: cover = inside(Math.max(1, radius * 0.28) / 2 - Math.abs(away - radius * 0.7)); break;
        case DOT: cover = inside(Math.max(0.5, radius * 0.28) - away); break;
        // Two diagonal strokes.
        case CROSS: cover = away < radius * 0.5 ? inside(radius * 0.09 - Math.abs(awayX - awayY) * Math.SQRT1_2) : 0; break;
      }
      if (shape & CUT && radius > 4) cover *= 1 - inside(radius * 0.11 - Math.abs(y - radius * 0.56));
      if (shape === SQUARE && radius > 5) cover *= 1 - inside(radius * 0.1 - toWheel(x / radius, y / radius) * radius);
      alpha[row * side + column] = Math.round(cover * 255);
    }
  }
  return { side, alpha };
}

/** The distance of a point from the W that marks wheelchair spaces, as in the legend. @param {number} x @param {number} y */
function toWheel(x, y) {
  const corners = [[-0.57, -0.43], [-0.29, 0.43], [0, -0.29], [0.29, 0.43], [0.57, -0.43]];
  let nearest = Infinity;
  for (let i = 1; i < corners.length; i += 1) {
    const [[fromX, fromY], [toX, toY]] = [corners[i - 1], corners[i]];
    const [alongX, alongY] = [toX - fromX, toY - fromY];
    const part = Math.min(1, Math.max(0, ((x - fromX) * alongX + (y - fromY) * alongY) / (alongX ** 2 + alongY ** 2)));
    nearest = Math.min(nearest, Math.hypot(x - fromX - part * alongX, y - fromY - part * alongY));
  }
  return nearest;
}

/** A colour in the memory format of a canvas. @param {Colour} colour */
function pack([red, green, blue]) {
  return (0xff000000 | (blue << 16) | (green << 8) | red) >>> 0;
}

/** @param {number} under @param {number} over @param {number} cover 0 to 255 */
function mix(under, over, cover) {
  const part = cover / 255;
  const blend = (/** @type {number} */ shift) => {
    const below = (under >> shift) & 255;
    return (below + (((over >> shift) & 255) - below) * part) << shift;
  };
  return (0xff000000 | blend(16) | blend(8) | blend(0)) >>> 0;
}

/** @param {Colour} colour */
export function css(colour) {
  return `rgb(${colour.join(", ")})`;
}
