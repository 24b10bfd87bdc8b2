// The price band colours in the legends of the back office's seat maps.

import { one } from "./dom.js";
import { COLOURS } from "./seat-painter.js";

/** Replaces the legend's `data-bands` entry with one for each price band. @param {string[]} bands */
export function showBands(bands) {
  const original = one("[data-bands]");
  original?.removeAttribute("data-bands");
  original?.replaceWith(...bands.map((band, index) => {
    const entry = /** @type {HTMLElement} */ (original.cloneNode(true));
    entry.querySelector("circle")?.setAttribute("fill", `var(--c${(index % COLOURS) + 1})`);
    entry.append(entry.textContent ? `: ${band}` : band);
    return entry;
  }));
}
