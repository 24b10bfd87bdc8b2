// An image of the plan at one scale, cut into tiles. A tile is painted once and then only moved. While a newer scale is
// being painted, an older one is stretched in its place.

const TILE = 256; // device pixels
const KEPT = 3; // cache size, as a multiple of the visible tiles

/** @typedef {{left: number, top: number, right: number, bottom: number}} Box */
/** @typedef {{canvas: HTMLCanvasElement, ctx: CanvasRenderingContext2D, column: number, row: number, isStale: boolean}} Tile */

export class TileLayer {
  /**
   * @param {number} scale device pixels per unit of the plan
   * @param {(ctx: CanvasRenderingContext2D, left: number, top: number, scale: number) => void} paintTile
   */
  constructor(scale, paintTile) {
    this.scale = scale;
    this.paintTile = paintTile;
    /** @type {Map<string, Tile>} */
    this.tiles = new Map();
  }

  /**
   * Paints missing tiles in a part of the plan, those near its centre first, until the time is over.
   * @param {Box} part
   * @param {number} until in the time of `performance.now()`
   * @returns {boolean} whether all of it is painted
   */
  paint(part, until) {
    const cell = (/** @type {number} */ at) => Math.floor((at * this.scale) / TILE);
    const inView = (cell(part.right) - cell(part.left) + 1) * (cell(part.bottom) - cell(part.top) + 1);
    const [middleX, middleY] = [cell((part.left + part.right) / 2), cell((part.top + part.bottom) / 2)];
    /** @type {{column: number, row: number, tile: Tile | undefined, order: number}[]} */
    const wanted = [];
    for (let column = cell(part.left); column <= cell(part.right); column += 1) {
      for (let row = cell(part.top); row <= cell(part.bottom); row += 1) {
        const tile = this.tiles.get(`${column} ${row}`);
        if (tile && !tile.isStale) continue;
        // Missing tiles come before outdated ones.
        wanted.push({ column, row, tile, order: Math.hypot(column - middleX, row - middleY) + (tile ? 1e6 : 0) });
      }
    }
    wanted.sort((a, b) => a.order - b.order);
    for (const [index, { column, row, tile = newTile(column, row) }] of wanted.entries()) {
      if (index > 0 && performance.now() > until) return false;
      this.paintTile(tile.ctx, column * TILE, row * TILE, this.scale);
      tile.isStale = false;
      this.tiles.delete(`${column} ${row}`); // the newest are last
      this.tiles.set(`${column} ${row}`, tile);
    }
    for (const key of this.tiles.keys()) {
      if (this.tiles.size <= inView * KEPT) break;
      this.tiles.delete(key);
    }
    return true;
  }

  /**
   * Draws the tiles on a canvas, centred at a point of the plan.
   * @param {CanvasRenderingContext2D} ctx
   * @param {{x: number, y: number}} middle
   * @param {number} scale device pixels per unit of the plan on the canvas
   */
  draw(ctx, middle, scale) {
    const stretch = scale / this.scale;
    // Rounded to whole pixels: otherwise images blur, and gaps appear between tiles.
    const [offX, offY] = [ctx.canvas.width / 2 - middle.x * scale, ctx.canvas.height / 2 - middle.y * scale].map(Math.round);
    for (const { canvas, column, row } of this.tiles.values()) {
      const [left, right] = [column, column + 1].map((edge) => Math.round(edge * TILE * stretch) + offX);
      const [top, bottom] = [row, row + 1].map((edge) => Math.round(edge * TILE * stretch) + offY);
      if (right <= 0 || bottom <= 0 || left >= ctx.canvas.width || top >= ctx.canvas.height) continue;
      if (stretch === 1) ctx.drawImage(canvas, left, top);
      else ctx.drawImage(canvas, left, top, right - left, bottom - top);
    }
  }

  /** Invalidates the tiles near a point of the plan. @param {number} x @param {number} y @param {number} around */
  change(x, y, around) {
    const cells = (/** @type {number} */ at) => new Set([at - around, at + around].map((edge) => Math.floor((edge * this.scale) / TILE)));
    for (const column of cells(x)) {
      for (const row of cells(y)) {
        const tile = this.tiles.get(`${column} ${row}`);
        if (tile) tile.isStale = true;
      }
    }
  }

  /** Invalidates all tiles. */
  changeAll() {
    for (const tile of this.tiles.values()) tile.isStale = true;
  }
}

/** @param {number} column @param {number} row @returns {Tile} */
function newTile(column, row) {
  const canvas = document.createElement("canvas");
  canvas.width = canvas.height = TILE;
  const ctx = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d", { alpha: false }));
  return { canvas, ctx, column, row, isStale: true };
}
