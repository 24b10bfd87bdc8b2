// Seats as text, in the form that organisers write and the server reads: "Stalls H 7, 9".

/** @typedef {import("./venue.js").Venue} Venue */

/**
 * One line for each row, or one for a whole section.
 * @param {Venue} venue
 * @param {Set<number>} seats
 */
export function formatSeats(venue, seats) {
  /** @type {string[]} */
  const lines = [];
  for (const section of venue.sections) {
    const [first, end] = [venue.rowStart[section.firstRow], venue.rowStart[section.endRow]];
    const isWhole = (/** @type {number} */ from, /** @type {number} */ to) => {
      for (let seat = from; seat < to; seat += 1) if (!seats.has(seat)) return false;
      return to > from;
    };
    if (isWhole(first, end)) {
      lines.push(section.name);
      continue;
    }
    for (let row = section.firstRow; row < section.endRow; row += 1) {
      const [from, to] = [venue.rowStart[row], venue.rowStart[row + 1]];
      const name = venue.rows[row] ? `${section.name} ${venue.rows[row]}` : section.name;
      /** @type {string[]} */
      const numbers = [];
      for (let seat = from; seat < to; seat += 1) if (seats.has(seat)) numbers.push(venue.label(seat));
      if (venue.rows[row] && isWhole(from, to)) lines.push(name);
      else if (numbers.length) lines.push(`${name} ${numbers.join(", ")}`);
    }
  }
  return lines;
}
