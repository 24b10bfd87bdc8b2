// Spatial index that finds seats near a point or in a box. The plan is divided into cells, and the seats are stored
// cell by cell in one array.

const CELLS_MAX = 40_000; // a single seat with a wrong, distant position must not cost a gigabyte

export class Grid {
  /** @param {Float32Array} x @param {Float32Array} y @param {(seat: number) => boolean} [exists] */
  constructor(x, y, exists = () => true) {
    this.x = x;
    this.y = y;
    this.left = min(x);
    this.top = min(y);
    this.right = max(x);
    this.bottom = max(y);
    const [width, height] = [this.right - this.left, this.bottom - this.top];
    // About eight seats in each cell, if they are spread evenly: over an area, or along a single row.
    const [share, longer] = [8 / (x.length || 1), Math.max(width, height)];
    this.cell = Math.max(Math.sqrt(width * height * share), longer * share, longer / Math.sqrt(CELLS_MAX), 1e-3);
    this.columns = Math.floor(width / this.cell) + 1;
    this.rows = Math.floor(height / this.cell) + 1;
    this.start = new Uint32Array(this.columns * this.rows + 1);
    this.seats = new Uint32Array(x.length);
    for (let seat = 0; seat < x.length; seat += 1) if (exists(seat)) this.start[this.cellOf(seat) + 1] += 1;
    for (let cell = 0; cell < this.start.length - 1; cell += 1) this.start[cell + 1] += this.start[cell];
    const next = this.start.slice();
    for (let seat = 0; seat < x.length; seat += 1) if (exists(seat)) this.seats[next[this.cellOf(seat)]++] = seat;
    this.pitch = this.measurePitch();
  }

  /** @param {number} seat */
  cellOf(seat) {
    return Math.floor((this.y[seat] - this.top) / this.cell) * this.columns + Math.floor((this.x[seat] - this.left) / this.cell);
  }

  /**
   * Calls `each` for every seat in a box, and possibly for some around it.
   * @param {number} left
   * @param {number} top
   * @param {number} right
   * @param {number} bottom
   * @param {(seat: number) => void} each
   */
  within(left, top, right, bottom, each) {
    const column = (/** @type {number} */ x) => Math.min(this.columns - 1, Math.max(0, Math.floor((x - this.left) / this.cell)));
    const row = (/** @type {number} */ y) => Math.min(this.rows - 1, Math.max(0, Math.floor((y - this.top) / this.cell)));
    const [first, last] = [column(left), column(right)];
    for (let at = row(top); at <= row(bottom); at += 1) {
      // The cells of a row are stored one after another, and so are their seats.
      const end = this.start[at * this.columns + last + 1];
      for (let index = this.start[at * this.columns + first]; index < end; index += 1) each(this.seats[index]);
    }
  }

  /** The seat nearest to a point, no further away than `reach`; -1 if there is none. @param {number} x @param {number} y @param {number} reach */
  nearest(x, y, reach, except = -1) {
    let [best, distance] = [-1, reach];
    this.within(x - reach, y - reach, x + reach, y + reach, (seat) => {
      const away = Math.hypot(this.x[seat] - x, this.y[seat] - y);
      if (away < distance && seat !== except) [best, distance] = [seat, away];
    });
    return best;
  }

  /** The distance between neighbouring seats, which sets the size of everything that is drawn. Plans may use any unit. */
  measurePitch() {
    const step = Math.max(1, Math.floor(this.x.length / 300));
    /** @type {number[]} */
    const distances = [];
    for (let seat = 0; seat < this.x.length; seat += step) {
      const [x, y] = [this.x[seat], this.y[seat]];
      const near = this.nearest(x, y, this.cell * 2, seat);
      if (near >= 0) distances.push(Math.hypot(this.x[near] - x, this.y[near] - y));
    }
    const apart = distances.filter((distance) => distance > 0).sort((a, b) => a - b);
    return apart[apart.length >> 2] ?? this.cell;
  }
}

/** @param {Float32Array} values */
function min(values) {
  return values.length ? values.reduce((least, value) => Math.min(least, value), Infinity) : 0;
}

/** @param {Float32Array} values */
function max(values) {
  return values.length ? values.reduce((most, value) => Math.max(most, value), -Infinity) : 0;
}
