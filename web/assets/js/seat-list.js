// Keeps the server's list of seats up to date. It shows the free seats of each row, side by side.

import { all, one } from "./dom.js";
import { AISLE_AFTER, FREE } from "./venue.js";
import { text } from "./texts.js";

/** @typedef {import("./venue.js").Venue} Venue */
/** @typedef {{box: HTMLInputElement, label: HTMLElement, seat: number}} Item a box of the list; `seat` is -1 until the seats are loaded */

export class SeatList {
  /** @param {(id: string, box: HTMLElement) => void} onChoose called when a box is ticked or cleared */
  constructor(onChoose) {
    /** @type {Venue | null} */
    this.venue = null;
    /** @type {Item[]} */
    this.items = [];
    /** @type {Set<string>} */
    this.chosen = new Set();
    this.only = -1; // the only category that is shown; -1 for all
    document.addEventListener("change", (event) => {
      const box = event.target;
      if (box instanceof HTMLInputElement && this.items.some((item) => item.box === box)) onChoose(box.value, box);
    });
  }

  /** Binds to the checkboxes that are currently on the page. @param {Venue | null} venue */
  adopt(venue) {
    this.venue = venue;
    const boxes = /** @type {HTMLInputElement[]} */ (all("#seats .seat input[type=checkbox]"));
    // Without scripts, clearing a box could not release a held seat, so the server has disabled those boxes.
    for (const box of boxes) if (box.dataset.mine !== undefined) box.disabled = false;
    this.items = boxes.map((box) => ({ box, label: /** @type {HTMLElement} */ (box.closest(".seat")), seat: venue?.find(box.value) ?? -1 }));
    this.refresh(null);
  }

  /** Ticks the chosen seats. @param {Set<string>} chosen */
  show(chosen) {
    this.chosen = new Set(chosen);
    for (const { box } of this.items) box.checked = chosen.has(box.value);
    this.refresh(null);
  }

  /** Updates seats that have changed; null for all. @param {number[] | null} seats */
  refresh(seats) {
    const { venue } = this;
    if (!venue) return;
    const changed = seats && new Set(seats);
    const rows = new Set();
    for (const { box, label, seat } of this.items) {
      if (seat < 0 || (changed && !changed.has(seat))) continue;
      const canTake = venue.state[seat] === FREE || this.chosen.has(box.value);
      // A focused box is not hidden; if the seat is taken, the server refuses it.
      const isHidden = !canTake && document.activeElement !== box;
      if (label.hidden !== isHidden) label.hidden = isHidden;
      if (box.disabled !== isHidden) box.disabled = isHidden;
      rows.add(venue.rowOf(seat));
    }
    this.markGaps();
    for (const element of all("#seats [data-section]")) this.countIn(element, rows);
  }

  /** Marks gaps: only seats that are next to each other are shown without one. */
  markGaps() {
    const { venue, items } = this;
    if (!venue) return;
    items.forEach(({ label, seat }, index) => {
      const next = items[index + 1];
      const isBeside = next?.seat === seat + 1 && !next.label.hidden && next.label.parentElement === label.parentElement;
      label.classList.toggle("gap", !isBeside || (venue.flags[seat] & AISLE_AFTER) !== 0);
    });
  }

  /** Updates the number of free seats of a section and its rows. @param {HTMLElement} element @param {Set<number>} rows that may have changed */
  countIn(element, rows) {
    const { venue } = this;
    const own = [...venue?.rowsOf(element.dataset.section ?? "") ?? []];
    if (!venue || !own.length) return;
    for (const part of all("[data-row]", element)) {
      const named = own.filter((row) => venue.rows[row] === part.dataset.row);
      if (!named.some((row) => rows.has(row))) continue;
      const { free, together, categories } = this.countRows(named);
      part.hidden = (!categories.size && !part.querySelector("input:checked")) || (this.only >= 0 && !categories.has(this.only));
      const words = one("[data-free]", part);
      if (words) words.textContent = together > 1 ? text("free", { free, together }) : freeSeats({ free, categories });
    }
    const words = one(":scope > h2 [data-free]", element);
    if (words) words.textContent = freeSeats(this.countRows(own));
  }

  /** Reserved seats count only for `categories`, so that their row stays listed. @param {number[]} rows */
  countRows(rows) {
    const venue = /** @type {Venue} */ (this.venue);
    let [free, together, run] = [0, 0, 0];
    /** @type {Set<number>} */
    const categories = new Set();
    for (const row of rows) {
      run = 0;
      for (let seat = venue.rowStart[row]; seat < venue.rowStart[row + 1]; seat += 1) {
        const isFree = venue.isAvailable(seat);
        if (venue.state[seat] === FREE) categories.add(venue.category[seat]);
        free += Number(isFree);
        run = isFree ? run + 1 : 0;
        together = Math.max(together, run);
        if (venue.flags[seat] & AISLE_AFTER) run = 0;
      }
    }
    return { free, together, categories };
  }
}

/** The number of available seats, or a note if only reserved ones are free. @param {{free: number, categories: Set<number>}} counts */
function freeSeats({ free, categories }) {
  return !free && categories.size ? text("section-reserved") : text("section-free", { free });
}
