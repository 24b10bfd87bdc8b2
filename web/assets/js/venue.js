// The seats of a venue in memory: numbered through, with one array for each property. Names are made on demand, so a
// stadium costs only a few bytes for each seat. The functions at the end read the formats of the API.

import { get } from "./api.js";
import { Grid } from "./grid.js";
import { SEATS_COMPACT, cursorOf } from "./live.js";
import { boxAround, union } from "./polygon.js";

/** The state of a seat, as the compact form numbers it. */
export const FREE = 0, HELD = 1, SOLD = 2, BLOCKED = 3;
const STATES = ["available", "held", "sold", "blocked"];

/** The flags of a seat. */
export const WHEELCHAIR = 1, COMPANION = 2, RESTRICTED = 4, STEP_FREE = 8, AISLE_AFTER = 16, REMOVED = 64;

const STAGE_SEATS = 8; // the least depth of the stage between two sections, in distances between seats
const STAGE_SHARE = 0.1; // its share of a large venue's depth, so that its label fits in the overview

const MAP_COMPACT = "application/vnd.vestibule.seatmap.compact+json, application/json;q=0.5";

/**
 * A section. Seats and rows have numbers that run through the whole venue.
 * @typedef {{name: string, firstRow: number, endRow: number, left: number, right: number, top: number, bottom: number, front: number}} Section
 */

/** @typedef {import("./polygon.js").Point} Point */
/** Something that the plan draws. @typedef {import("./tile-layer.js").Box & {outline: Point[]}} Shape */
/** A standing area that the plan draws. @typedef {Shape & {name: string, category: number, free: number}} Area */

/**
 * The plan of a venue.
 * @typedef {object} Plan
 * @property {number} version
 * @property {string[]} categories
 * @property {{name: string, rows: string[], seats: number[]}[]} sections with the number of seats in each row
 * @property {ArrayLike<number>} x
 * @property {ArrayLike<number>} y
 * @property {ArrayLike<number>} category
 * @property {ArrayLike<number>} flags
 * @property {ArrayLike<number>} number the number on a seat
 * @property {Map<number, string>} numbers labels that are not plain numbers, by seat
 * @property {Point[]} [stage] its outline
 * @property {{name: string, category: number, outline: Point[]}[]} [areas] those that have an outline
 * @property {string} [behindStage] the name of the section that is drawn behind the stage, unless that has an outline
 */

export class Venue {
  /** @param {Plan} plan @param {Iterable<number>} [opened] blocked seats that this visitor's code opens */
  constructor(plan, opened) {
    this.opened = new Set(opened);
    this.reservesAccessible = false; // whether this visitor has yet to confirm the need for accessible seats
    this.version = plan.version;
    this.categories = plan.categories;
    this.x = Float32Array.from(plan.x);
    this.y = Float32Array.from(plan.y);
    this.category = Uint16Array.from(plan.category);
    this.flags = Uint8Array.from(plan.flags);
    this.state = new Uint8Array(this.x.length).fill(BLOCKED); // until the states are loaded
    this.number = Int32Array.from(plan.number);
    this.numbers = plan.numbers;
    this.mark = ""; // the cursor from which the seat feed resumes
    /** @type {string[]} */
    this.rows = plan.sections.flatMap((section) => section.rows);
    this.rowStart = new Uint32Array(this.rows.length + 1);
    const counts = plan.sections.flatMap((section) => section.seats);
    counts.forEach((count, row) => { this.rowStart[row + 1] = this.rowStart[row] + count; });
    this.grid = new Grid(this.x, this.y, (seat) => !(this.flags[seat] & REMOVED));
    let row = 0;
    /** @type {Section[]} */
    this.sections = plan.sections.map(({ name, rows }) => this.measure(name, row, (row += rows.length)));
    /** @type {Shape | null} */
    this.stage = plan.stage ? { outline: plan.stage, ...boxAround(plan.stage) } : null;
    /** @type {Area[]} */
    this.areas = (plan.areas ?? []).map((area) => ({ ...area, ...boxAround(area.outline), free: 0 }));
    /** The box around the places in front of the stage. @type {{left: number, right: number, top: number}} */
    this.auditorium = union([this.grid, ...this.areas]);
    if (!this.stage) this.moveBehindStage(this.sections.find((section) => section.name === plan.behindStage));
    /** The box around everything that is drawn. */
    this.bounds = union([this.grid, ...this.areas, this.stage ?? this.grid]);
    /** @type {Section[]} */
    this.sectionOfRow = this.sections.flatMap((section) => Array(section.endRow - section.firstRow).fill(section));
    /** Seats that a correction added form further sections of the same name. @type {Map<string, Section[]>} */
    this.sectionsByName = new Map();
    for (const section of this.sections) this.sectionsByName.set(section.name, [...this.sectionsByName.get(section.name) ?? [], section]);
  }

  /** The number of seats. */
  get size() {
    return this.x.length;
  }

  /** @param {string} name @param {number} firstRow @param {number} endRow @returns {Section} */
  measure(name, firstRow, endRow) {
    const box = { left: Infinity, right: -Infinity, top: Infinity, bottom: -Infinity };
    const [first, end] = [this.rowStart[firstRow], this.rowStart[endRow]];
    for (let seat = first; seat < end; seat += 1) {
      box.left = Math.min(box.left, this.x[seat]);
      box.right = Math.max(box.right, this.x[seat]);
      box.top = Math.min(box.top, this.y[seat]);
      box.bottom = Math.max(box.bottom, this.y[seat]);
    }
    // Rows may be curved: the name of a section is placed over the middle of its front row, not over its corners.
    const middle = (box.left + box.right) / 2;
    let front = Infinity;
    for (let seat = first; seat < end; seat += 1) {
      if (Math.abs(this.x[seat] - middle) < this.grid.pitch * 3) front = Math.min(front, this.y[seat]);
    }
    return { name, firstRow, endRow, ...box, front: front === Infinity ? box.top : front };
  }

  /** Turns a section round and centres it behind the stage. @param {Section | undefined} section */
  moveBehindStage(section) {
    const others = this.sections.filter((other) => other.name !== section?.name && other.left <= other.right);
    if (!section || !others.length) return;
    const { left, right, top } = union([...others, ...this.areas]);
    const gap = Math.max(STAGE_SEATS * this.grid.pitch, STAGE_SHARE * (this.grid.bottom - this.grid.top));
    const parts = this.sections.filter((part) => part.name === section.name);
    for (const part of parts) {
      for (let seat = this.rowStart[part.firstRow]; seat < this.rowStart[part.endRow]; seat += 1) {
        this.x[seat] = (left + right + section.left + section.right) / 2 - this.x[seat];
        this.y[seat] = top - gap - (this.y[seat] - section.top);
      }
    }
    this.grid = new Grid(this.x, this.y, (seat) => !(this.flags[seat] & REMOVED));
    this.auditorium = { left, right, top };
    for (const part of parts) Object.assign(part, this.measure(part.name, part.firstRow, part.endRow));
  }

  // Names --------------------------------------------------------------------------------------------------------

  /** The row of a seat. @param {number} seat */
  rowOf(seat) {
    let [low, high] = [0, this.rows.length];
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if (this.rowStart[middle] <= seat) low = middle;
      else high = middle;
    }
    return low;
  }

  /** The rows of a section. @param {string} name */
  *rowsOf(name) {
    for (const { firstRow, endRow } of this.sectionsByName.get(name) ?? []) for (let row = firstRow; row < endRow; row += 1) yield row;
  }

  /** The number on a seat. @param {number} seat */
  label(seat) {
    return this.numbers.get(seat) ?? String(this.number[seat]);
  }

  /** The name of a seat, in parts. A row may have no name. @param {number} seat */
  name(seat) {
    const row = this.rowOf(seat);
    return { section: this.sectionOfRow[row].name, row: this.rows[row] || "–", seat: this.label(seat) };
  }

  /** The part of a seat's id between the section and the number. @param {number} row */
  prefix(row) {
    return this.rows[row] ? `${this.rows[row]}-` : "";
  }

  /** The id of a seat: `Stalls-C-12`. @param {number} seat */
  id(seat) {
    const row = this.rowOf(seat);
    return `${this.sectionOfRow[row].name}-${this.prefix(row)}${this.label(seat)}`;
  }

  /** The seat with this id; -1 if there is none. Names may contain dashes, so every split is tried. @param {string} id */
  find(id) {
    for (let dash = id.indexOf("-"); dash >= 0; dash = id.indexOf("-", dash + 1)) {
      const rest = id.slice(dash + 1);
      for (const row of this.rowsOf(id.slice(0, dash))) {
        const prefix = this.prefix(row);
        if (!rest.startsWith(prefix)) continue;
        const label = rest.slice(prefix.length);
        for (let seat = this.rowStart[row]; seat < this.rowStart[row + 1]; seat += 1) {
          if (this.label(seat) === label) return seat;
        }
      }
    }
    return -1;
  }

  // States -------------------------------------------------------------------------------------------------------

  /** The state of a seat for this visitor, whose code may open blocked seats. @param {number} seat @param {number} state */
  seen(seat, state) {
    return state === BLOCKED && this.opened.has(seat) ? FREE : state;
  }

  /** Whether a seat is free, and not reserved for buyers who need it. @param {number} seat */
  isAvailable(seat) {
    return this.state[seat] === FREE && !(this.reservesAccessible && this.flags[seat] & (WHEELCHAIR | COMPANION));
  }

  /** The visitor's code opens these seats too, which are free now. @param {number[]} seats */
  open(seats) {
    for (const seat of seats) {
      this.opened.add(seat);
      this.state[seat] = this.seen(seat, this.state[seat]);
    }
  }

  /**
   * Applies a message from the server, in the compact or the full form.
   * @param {any} message
   * @returns {number[] | null} the seats that changed; null if any may have changed
   */
  applyUpdate(message) {
    this.mark = cursorOf(message);
    for (const area of this.areas) area.free = message.areas?.[area.name]?.available ?? area.free;
    if (typeof message.states === "string") {
      const bytes = Uint8Array.from(atob(message.states), (letter) => letter.charCodeAt(0));
      for (let seat = 0; seat < this.size; seat += 1) this.state[seat] = this.seen(seat, (bytes[seat >> 2] >> ((seat & 3) * 2)) & 3);
      return null;
    }
    /** @type {number[]} */
    const changed = [];
    const set = (/** @type {number} */ seat, /** @type {string} */ name) => {
      // Unknown states count as not for sale.
      const state = this.seen(seat, STATES.includes(name) ? STATES.indexOf(name) : BLOCKED);
      if (seat < 0 || seat >= this.size || this.state[seat] === state) return;
      this.state[seat] = state;
      changed.push(seat);
    };
    for (const [name, seats] of Object.entries(message.changes ?? {})) for (const seat of seats) set(seat, name);
    // The full form names seats by id. If it has all of them, they are in the order of the plan, and need no search.
    const entries = Object.entries(message.states ?? {});
    const isAll = entries.length === this.size;
    entries.forEach(([id, name], index) => set(isAll && this.id(index) === id ? index : this.find(id), name));
    return isAll ? null : changed;
  }
}

// API formats ------------------------------------------------------------------------------------------------------

/**
 * Reads the map of a venue and the states of a showtime. It asks for the compact forms; servers that do not know them
 * send the full ones.
 * @param {string} venueId
 * @param {string} showtime
 * @param {Iterable<number>} [opened] blocked seats that this visitor's code opens
 * @param {string} [behindStage] the name of the section that is drawn behind the stage
 * @returns {Promise<Venue | null>} null if a request failed
 */
export async function fetchVenue(venueId, showtime, opened, behindStage) {
  let [map, seats] = await Promise.all([
    get(`/venues/${venueId}/seatmap`, MAP_COMPACT),
    get(`/showtimes/${showtime}/seats`, SEATS_COMPACT),
  ]);
  // After a correction, the cached map may be older than this showtime's, or newer.
  const version = seats.body.seatMapVersion;
  if (map.ok && version && version !== map.body.version) map = await get(`/venues/${venueId}/seatmap?version=${version}`, MAP_COMPACT);
  if (!map.ok || !seats.ok) return null;
  const plan = "perUnit" in map.body ? fromCompact(map.body) : fromFull(map.body);
  const venue = new Venue({ ...plan, behindStage }, opened);
  venue.applyUpdate(seats.body);
  return venue;
}

/** @param {any} body @returns {Plan} */
export function fromCompact(body) {
  const { seats, perUnit } = body;
  const [x, y] = [unpack(body.x, seats), unpack(body.y, seats)].map((column) => Float32Array.from(column, (value) => value / perUnit));
  return {
    version: body.version,
    categories: body.categories.map((/** @type {{name: string}} */ category) => category.name),
    sections: body.sections,
    ...shapesOf(body),
    x, y,
    category: unpack(body.category, seats),
    flags: unpack(body.flags, seats),
    number: unpack(body.number, seats),
    numbers: new Map(Object.entries(body.numbers).map(([seat, label]) => [Number(seat), String(label)])),
  };
}

/** The outlines, which both formats write alike. @param {any} body @returns {Pick<Plan, "stage" | "areas">} */
function shapesOf(body) {
  const points = (/** @type {{x: number, y: number}[]} */ corners) => corners.map(({ x, y }) => /** @type {Point} */ ([x, y]));
  const categories = body.categories.map((/** @type {{name: string}} */ category) => category.name);
  const areas = (body.areas ?? []).flatMap((/** @type {any} */ { id, category, outline }) =>
    (outline ? [{ name: id, category: categories.indexOf(category), outline: points(outline) }] : []));
  return { stage: body.stage && points(body.stage), areas };
}

/**
 * Decodes a delta- and run-length-encoded column. Each item is a delta, or `[delta, repeat count]`.
 * @param {(number | [number, number])[]} column
 * @param {number} seats
 */
function unpack(column, seats) {
  const values = new Int32Array(seats);
  let [seat, value] = [0, 0];
  for (const item of column) {
    const [step, times] = typeof item === "number" ? [item, 1] : item;
    for (let i = 0; i < times && seat < seats; i += 1) values[seat++] = value += step;
  }
  return values;
}

/** @param {any} body @returns {Plan} */
export function fromFull(body) {
  /** @type {string[]} */
  const categories = body.categories.map((/** @type {{name: string}} */ category) => category.name);
  const rows = body.sections.flatMap((/** @type {any} */ section) => section.rows);
  /** @type {{label: string, x: number, y: number, category: string, accessibility: string[], gapAfter: boolean}[]} */
  const seats = rows.flatMap((/** @type {any} */ row) => row.seats);
  const isPlain = (/** @type {string} */ label) => /^(0|[1-9]\d{0,8})$/.test(label);
  /** @type {Record<string, number>} */
  const flag = { wheelchair: WHEELCHAIR, companion: COMPANION, restrictedView: RESTRICTED, stepFree: STEP_FREE };
  return {
    version: body.version,
    categories,
    ...shapesOf(body),
    sections: body.sections.map((/** @type {any} */ section) => ({
      name: section.name,
      rows: section.rows.map((/** @type {any} */ row) => row.name),
      seats: section.rows.map((/** @type {any} */ row) => row.seats.length),
    })),
    x: seats.map((seat) => seat.x),
    y: seats.map((seat) => seat.y),
    category: seats.map((seat) => categories.indexOf(seat.category)),
    flags: seats.map((seat) => seat.accessibility.reduce((all, name) => all | (flag[name] ?? 0), seat.gapAfter ? AISLE_AFTER : 0)),
    number: seats.map((seat) => (isPlain(seat.label) ? Number(seat.label) : 0)),
    numbers: new Map(seats.flatMap((seat, index) => (isPlain(seat.label) ? [] : [[index, seat.label]]))),
  };
}
