// Submits the best-available forms, and shows parts of the response: the basket, an offer, or an error. Form input is
// preserved.

import { all, one } from "./dom.js";
import { announce, showError } from "./notices.js";
import { leaveHold } from "./page.js";
import { replaceLiveParts, fetchPage } from "./refresh.js";
import { counted, text } from "./texts.js";

/** @typedef {import("./basket.js").Basket} Basket */

export class SeatForm {
  /** @param {string} showtime @param {Basket} basket */
  constructor(showtime, basket) {
    this.showtime = showtime;
    this.basket = basket;
    this.isBusy = false;
    /** @type {(page: Document) => void} called when parts of this page have replaced ours */
    this.onPage = () => {};
    this.onOfferDropped = () => {};
    this.onOfferDeclined = () => {};
    document.addEventListener("click", (event) => {
      if (!(event.target instanceof Element) || !event.target.closest("[data-decline]")) return;
      event.preventDefault();
      this.dropOffer();
      this.onOfferDeclined();
      one("#best .button")?.focus();
    });
  }

  /** The ids of the seats that are offered. */
  get offered() {
    return all("#offer [name=offered]").map((input) => /** @type {HTMLInputElement} */ (input).value);
  }

  dropOffer() {
    one("[data-live=offer]")?.replaceChildren();
    this.onOfferDropped();
  }

  /** @param {HTMLFormElement} form @param {HTMLButtonElement | null} button */
  async send(form, button) {
    if (this.isBusy) return;
    this.isBusy = true;
    const done = showBusy(button);
    try {
      await this.basket.settle();
      const body = new URLSearchParams(/** @type {any} */ (new FormData(form)));
      if (button?.name) body.set(button.name, button.value);
      if (body.has("held")) body.set("held", String(this.basket.held.size));
      const isAnswered = await this.post(body);
      // The pressed button may have been removed with its offer.
      const next = one("#offer") ?? (button?.isConnected ? null : one(".basket button[value=keep]"));
      if (isAnswered) next?.focus({ preventScroll: true });
      if (isAnswered) (one("#offer") ?? (button?.value === "find" && this.basket.count ? one(".map") : null))?.scrollIntoView({ block: "nearest" });
    } finally {
      done();
      this.isBusy = false;
      this.basket.onChange(); // the labels of the button depend on the basket
    }
  }

  /** Adds one seat. @param {string} id */
  async add(id) {
    await this.basket.settle();
    const body = new URLSearchParams({ key: keyOf(document), do: "keep", add: id });
    if (this.basket.needsAccessible()) body.set("accessible", "true");
    if (!(await this.post(body, ["basket", "offer"]))) this.basket.onChange();
  }

  /** Creates a guest session. Returns whether that succeeded. */
  async enter() {
    const response = await fetchPage(`/showtimes/${this.showtime}/join`, { method: "POST", body: new URLSearchParams({ key: keyOf(document) }) });
    if (response) updateIdempotencyKey(response.page);
    return response?.ok ?? false;
  }

  /**
   * Posts the form, and returns whether the response was a seat page.
   * @param {URLSearchParams} body
   * @param {string[]} [parts] the live parts that are replaced; all if not given
   */
  async post(body, parts) {
    const { basket } = this;
    const response = await fetchPage(`/showtimes/${this.showtime}/hold`, { method: "POST", body });
    const fresh = response && one(".basket", response.page);
    if (!response || !fresh) {
      if (!response) showError(text("offline"));
      else if (response.retryAfter) showError(text("failed"));
      else if (new URL(response.url).pathname.endsWith("/entry")) location.assign(response.url); // an entry requirement is not met
      else leaveHold(); // the buyer is on another page by now
      return false;
    }
    // The top of the page may be out of view, so the error is shown in the basket.
    const refusal = one("[data-live=notice] .notice", response.page);
    refusal?.remove();
    const held = all("[data-seat]", fresh).map((line) => line.dataset.seat ?? "");
    replaceLiveParts(response.page, parts);
    updateIdempotencyKey(response.page);
    basket.set(fresh.dataset.hold ?? "", held);
    await basket.read();
    basket.onHoldSaved();
    this.onPage(response.page);
    showError(refusal ? all("p", refusal).map((line) => line.textContent?.trim()).join(" ") : "");
    const state = basket.count ? null : one("[data-live=state] .warn");
    state?.scrollIntoView({ block: "nearest" });
    if (!refusal && !one("#offer")) announce(state?.textContent ?? counted("seats", basket.count));
    return true;
  }
}

/** Marks a button as busy, and returns a function that restores it. @param {HTMLButtonElement | null} button */
function showBusy(button) {
  if (!button) return () => {};
  button.setAttribute("aria-busy", "true");
  const labels = ["find", "beside"].includes(button.value) ? [...button.childNodes] : null;
  if (labels) button.textContent = text("searching");
  return () => {
    button.removeAttribute("aria-busy");
    if (labels) button.replaceChildren(...labels);
  };
}

/** The idempotency key of a page. @param {Document} page */
function keyOf(page) {
  return /** @type {HTMLInputElement | null} */ (one("input[name=key]", page))?.value ?? "";
}

/** Takes the new page's idempotency key, because each key is for one request. @param {Document} page */
function updateIdempotencyKey(page) {
  const key = keyOf(page);
  if (key) for (const input of all("input[name=key]")) /** @type {HTMLInputElement} */ (input).value = key;
}
