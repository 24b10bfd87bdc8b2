// Geometry of the outlines on a seat map.

/** @typedef {[number, number]} Point */
/** @typedef {import("./tile-layer.js").Box} Box */

/** The box around some points. @param {Point[]} points @returns {Box} */
export function boxAround(points) {
  return union(points.map(([x, y]) => ({ left: x, right: x, top: y, bottom: y })));
}

/** The box around some boxes. @param {Box[]} boxes @returns {Box} */
export function union(boxes) {
  return {
    left: Math.min(...boxes.map((box) => box.left)),
    right: Math.max(...boxes.map((box) => box.right)),
    top: Math.min(...boxes.map((box) => box.top)),
    bottom: Math.max(...boxes.map((box) => box.bottom)),
  };
}

/** @param {Box} one @param {Box} other */
export function overlap(one, other) {
  return one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom;
}

/**
 * Where a horizontal or vertical line crosses an outline.
 * @param {Point[]} outline
 * @param {0 | 1} axis along which the line runs
 * @param {Point} through
 */
function crossings(outline, axis, through) {
  const across = 1 - axis;
  return outline.flatMap((from, index) => {
    const to = outline[(index + 1) % outline.length];
    if (from[across] > through[across] === to[across] > through[across]) return [];
    return [from[axis] + ((through[across] - from[across]) / (to[across] - from[across])) * (to[axis] - from[axis])];
  });
}

/** @param {Point[]} outline @param {Point} point */
export function contains(outline, point) {
  return crossings(outline, 0, point).filter((x) => x < point[0]).length % 2 === 1;
}

/**
 * The point with the most room for a label, and that room. The centre will not do: it may lie outside of a horseshoe, or
 * under another shape.
 * @param {Point[]} outline
 * @param {Point[][]} holes the outlines that lie on top of it
 */
export function labelSpot(outline, holes) {
  const { left, right, top, bottom } = boxAround(outline);
  const steps = 12;
  let best = { x: (left + right) / 2, y: (top + bottom) / 2, width: 0, height: 0 };
  for (let column = 1; column < steps; column += 1) {
    for (let row = 1; row < steps; row += 1) {
      /** @type {Point} */
      const point = [left + ((right - left) * column) / steps, top + ((bottom - top) * row) / steps];
      if (!contains(outline, point) || holes.some((hole) => contains(hole, point))) continue;
      const room = (/** @type {0 | 1} */ axis) =>
        2 * Math.min(...[outline, ...holes].flatMap((edge) => crossings(edge, axis, point)).map((at) => Math.abs(at - point[axis])));
      const spot = { x: point[0], y: point[1], width: room(0), height: room(1) };
      if (spot.width * spot.height > best.width * best.height) best = spot;
    }
  }
  return best;
}
