// Renders the basket: its items and totals.

import { all, one } from "./dom.js";
import { counted, money, text } from "./texts.js";

/** @typedef {import("./basket.js").Basket} Basket */
/** @typedef {import("./basket.js").Money} Money */
/** @typedef {{name: string, marks: string[], rank: number}} Described a seat's name and marks; lower ranks are listed first */

const byNumber = new Intl.Collator("en", { numeric: true }).compare;

export class BasketView {
  /**
   * @param {HTMLElement} element
   * @param {Basket} basket
   * @param {(id: string) => Described} describe
   * @param {(id: string) => Money | null} priceOf for seats whose price the server has not sent yet
   */
  constructor(element, basket, describe, priceOf) {
    this.element = element;
    this.basket = basket;
    this.describe = describe;
    this.priceOf = (/** @type {string} */ id) => basket.held.get(id) ?? priceOf(id);
  }

  show() {
    const { element, basket } = this;
    element.dataset.hold = basket.hold;
    this.showLines();
    for (const place of all("[data-count]")) place.textContent = counted(place.dataset.count || "seats", basket.count);
    const total = this.total();
    for (const place of all("[data-total]")) place.textContent = total && money(total.amount, total.currency, true);
    for (const part of all("[data-held]")) part.hidden = !basket.hold;
    for (const part of all("[data-filled]")) part.hidden = basket.count === 0;
    for (const part of all("[data-seated]")) part.hidden = (part.dataset.seated === "yes") !== basket.held.size > 0;
    const pay = /** @type {HTMLButtonElement | null} */ (one("button[value=keep]", element));
    if (pay) pay.disabled = basket.count === 0;
  }

  showLines() {
    const [lines, template] = [one("#chosen"), one("#chosen-line")];
    if (!lines || !(template instanceof HTMLTemplateElement)) return;
    const line = (/** @type {string} */ name, /** @type {Money | null} */ price, kind = "") => {
      const item = /** @type {HTMLElement} */ (/** @type {DocumentFragment} */ (template.content.cloneNode(true)).firstElementChild);
      /** @type {HTMLElement} */ (one("span > span", item)).textContent = name;
      if (kind) /** @type {HTMLElement} */ (one(".seat-kind", item)).textContent = kind;
      else for (const part of all(".seat-kind, .sr-only", item)) part.remove();
      /** @type {HTMLElement} */ (one("b", item)).textContent = price && money(price.amount, price.currency, true);
      return item;
    };
    const chosen = [...this.basket.chosen].map((id) => ({ id, ...this.describe(id) }));
    one(".restricted", this.element)?.toggleAttribute("hidden", !chosen.some(({ marks }) => marks.includes("restricted")));
    const seats = chosen.sort((a, b) => a.rank - b.rank || byNumber(a.id, b.id)).map(({ id, name, marks }) => {
      const item = line(name, this.priceOf(id), marks.map((mark) => text(`is-${mark}`)).join(", "));
      item.dataset.seat = id;
      one("button", item)?.setAttribute("aria-label", text("drop", { seat: name }));
      return item;
    });
    const areas = this.basket.areas.map(({ area, quantity, price, sum }) => {
      const item = line(counted("places", quantity, { area }), sum ?? (price && { ...price, amount: price.amount * quantity }));
      item.dataset.area = area;
      one("button", item)?.setAttribute("aria-label", text("drop", { seat: counted("places", 1, { area }) }));
      return item;
    });
    const focused = /** @type {HTMLElement | null} */ (document.activeElement?.closest("#chosen li"))?.dataset;
    lines.replaceChildren(...seats, ...areas);
    if (!focused) return;
    // After removing a seat with the keyboard, the focus moves to the next one.
    const same = [...seats, ...areas].find(({ dataset }) => dataset.seat === focused.seat && dataset.area === focused.area);
    ((same && one("button", same)) ?? one("button", lines) ?? one("button[value=keep]", this.element))?.focus();
  }

  /** The total from the server, or our own sum until it has answered. @returns {Money | null} */
  total() {
    const { basket } = this;
    if (basket.isSettled && basket.total) return basket.total;
    const prices = [...basket.chosen].map(this.priceOf).filter((price) => price !== null);
    return prices.length ? { amount: prices.reduce((sum, price) => sum + price.amount, 0), currency: prices[0].currency } : null;
  }
}
