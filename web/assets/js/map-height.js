// On a phone, the seat map fills the part of the first screen that the header, the legend and the basket bar leave.

import { one } from "./dom.js";

const BASKET_MIN = 9; // rem; the bar with a hold and one line of notes, so that the first seat does not move the map

/** Keeps `--around-map` at the height of everything else on the first screen. @param {HTMLElement} map @param {HTMLElement} basket */
export function fitMapHeight(map, basket) {
  const measure = () => {
    // The opened basket and its notices cover the map only for a moment.
    if (basket.matches(".open:not([data-hold=''])") || one(":scope > .notice", basket)?.offsetHeight) return;
    const rem = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
    const bar = getComputedStyle(basket).position === "fixed" ? Math.max(basket.offsetHeight, BASKET_MIN * rem) : 0;
    map.style.setProperty("--around-map", `${map.offsetTop + (one(".legend")?.offsetHeight ?? 0) + bar}px`);
  };
  // An observer must not resize what it observes in the same frame.
  const observer = new ResizeObserver(() => requestAnimationFrame(measure));
  observer.observe(document.body);
  observer.observe(basket);
  measure();
}
