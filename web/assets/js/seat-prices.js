// Keeps the prices of the seat page up to date from the public status, so that a change costs no page request.

import { pollPublic } from "./api.js";
import { all, one } from "./dom.js";
import { dateParts } from "./sale-terms.js";
import { money, text } from "./texts.js";

/** @typedef {{amount: number, currency: string}} Money */
/** @typedef {{name: string, full: number, kept: number | null, tier: number | null}} Band `kept`: the full price in the buyer's hold */

const CHECK_AFTER = 20; // seconds after which a feed that names no version leads to a look at the status
const SPREAD = 2; // seconds over which all open pages spread their reads of the status

export class SeatPrices {
  /** @type {Map<string, Money>} what the next place of each band costs this buyer */
  current = new Map();
  /** @type {Band[]} */
  bands = [];
  version = "";
  currency = "";
  hasHold = false;
  checkedAt = performance.now();
  /** @type {Promise<void> | undefined} */
  reading;
  /** Called after the page has got other prices. */
  onChange = () => {};

  /** @param {string} showtime */
  constructor(showtime) {
    this.showtime = showtime;
    this.readPage();
  }

  /** Whether any band has a tier on sale. */
  get hasTiers() {
    return this.bands.some((band) => band.tier !== null);
  }

  /** Takes the prices that the server has written into the page. */
  readPage() {
    const list = one("#price-list");
    if (!(list instanceof HTMLTemplateElement)) return;
    const optional = (/** @type {string | undefined} */ amount) => (amount === undefined ? null : Number(amount));
    this.version = list.dataset.version ?? "";
    this.currency = list.dataset.currency ?? "";
    this.bands = [...list.content.querySelectorAll("data")].map(({ value, dataset }) => (
      { name: value, full: Number(dataset.full), kept: optional(dataset.kept), tier: optional(dataset.tier) }
    ));
    this.hasHold = this.bands.some((band) => band.kept !== null);
    this.show();
  }

  /** A hold keeps the full prices of the time when it was made, also for seats that are added later. @param {boolean} hasHold */
  setHold(hasHold) {
    this.hasHold = hasHold;
    for (const band of this.bands) band.kept = hasHold ? band.full : null;
    this.show();
  }

  /** Reads the status if a message of the seat feed shows that it may have new prices. @param {string | undefined} version */
  follow(version) {
    if (version === this.version) this.checkedAt = performance.now();
    else if (version !== undefined || performance.now() - this.checkedAt > CHECK_AFTER * 1000) this.read(Math.random() * SPREAD);
  }

  /** Reads the status. After a failure, the feed's next message leads to another try. @param {number} [delay] in seconds */
  read(delay = 0) {
    this.reading ??= new Promise((done) => setTimeout(done, delay * 1000)).then(async () => {
      const response = await pollPublic(`/showtimes/${this.showtime}/queue`);
      this.reading = undefined;
      this.checkedAt = performance.now();
      if (response.ok) this.applyStatus(response.body);
    });
    return this.reading;
  }

  /** @param {any} status */
  applyStatus(status) {
    // During an upgrade, an older gateway's status has no terms.
    if (!status.termsVersion || status.termsVersion === this.version) return;
    this.version = status.termsVersion;
    for (const band of this.bands) {
      band.full = amountIn(status.availability, band.name) ?? band.full;
      band.tier = offersFor(status, band.name)[0]?.amount ?? null;
    }
    this.showPhase(status);
    this.showTiers(status);
    this.show(status);
  }

  /** Writes the prices wherever the page has one. @param {any} [status] for the names of the tiers */
  show(status) {
    const { currency } = this;
    const hadPrices = this.current.size > 0;
    let hasChanged = false;
    for (const { name, full, kept, tier } of this.bands) {
      const amount = Math.min(kept ?? full, tier ?? Infinity);
      hasChanged ||= this.current.get(name)?.amount !== amount;
      this.current.set(name, { amount, currency });
    }
    if (!hadPrices) return;
    const words = [...this.current.values()].map(({ amount }) => money(amount, currency));
    for (const { dataset, lastChild } of all("[data-band]")) if (lastChild) lastChild.textContent = words[Number(dataset.band)];
    for (const option of all("#best-category [data-option-band]")) {
      const index = Number(option.dataset.optionBand);
      option.textContent = `${words[index]}, ${this.bands[index].name}`;
    }
    for (const element of hasChanged || status ? all("[data-area-band]") : []) {
      const index = Number(element.dataset.areaBand);
      const name = status && offersFor(status, this.bands[index].name)[0]?.tier.name;
      element.textContent = text(name ? "tier-from" : "price-each", { name, price: words[index] });
    }
    const listed = this.bands.map(({ full, tier }) => tier ?? full).join("-");
    for (const input of all("input[name=prices]")) /** @type {HTMLInputElement} */ (input).value = listed;
    if (hasChanged) this.onChange();
  }

  /** @param {any} status */
  showPhase({ phase, upcomingPhases: [next], tour }) {
    // On a date of a tour, the line names the rounds.
    if (tour) return;
    const later = next ? ` ${text("phase-next", { name: next.name, when: this.formatDate(next.startsAt, true) })}` : "";
    fillLine("[data-phase]", phase ? [element("strong", text("phase-now", { name: phase })), later] : [later]);
  }

  /** Writes the line of `tier-ladder.html`, for the band with the lowest price of a tier. @param {any} status */
  showTiers(status) {
    const { currency } = this;
    const withPlaces = status.availability.filter((/** @type {any} */ band) => band.available > 0);
    /** @type {ReturnType<typeof offersFor>[]} */
    const ladders = withPlaces.map((/** @type {any} */ band) => offersFor(status, band.category));
    const [offers = []] = ladders.filter((offers) => offers.length).sort((a, b) => a[0].amount - b[0].amount);
    const [now] = offers;
    const isBelow = (/** @type {any} */ tier) => !now || (amountIn(tier.prices, now.band) ?? Infinity) < now.amount;
    const gone = status.tiers.filter((/** @type {any} */ tier) => tier.state === "sold_out" && isBelow(tier));
    /** @type {(Node | string)[]} */
    const parts = gone.flatMap((/** @type {any} */ { name }) => [element("span", text("tier-sold-out", { name }), "muted"), " "]);
    if (now) {
      const { name, endsAt } = now.tier;
      const until = endsAt ? ` ${text("dates-part-until", { when: this.formatDate(endsAt, false) })}` : "";
      const later = offers.find((offer) => offer.amount > now.amount)?.amount ?? amountIn(status.availability, now.band) ?? 0;
      parts.push(element("strong", `${text("tier-from", { name, price: money(now.amount, currency) })}${until}, ${text("step-on_sale")}.`));
      parts.push(` ${text("tier-then", { price: money(later, currency) })}`);
    }
    fillLine("[data-ladder]", parts);
  }

  /** @param {string} time @param {boolean} hasZone */
  formatDate(time, hasZone) {
    const parts = dateParts(time, one("#price-list")?.dataset.zone);
    return hasZone ? `${text("date", parts)} ${parts.timeZoneName}` : text("date", parts);
  }
}

/** @param {{category: string, price: Money}[]} prices @param {string} band */
function amountIn(prices, band) {
  return prices.find((it) => it.category === band)?.price.amount;
}

/** The tiers on sale in a band, cheapest first. @param {any} status @param {string} band */
function offersFor(status, band) {
  /** @type {{tier: any, band: string, amount: number}[]} */
  const offers = [];
  for (const tier of status.tiers) {
    const amount = amountIn(tier.prices, band);
    if (tier.state === "on_sale" && amount !== undefined) offers.push({ tier, band, amount });
  }
  return offers.sort((a, b) => a.amount - b.amount);
}

/** @param {string} tag @param {string} words @param {string} [className] */
function element(tag, words, className = "") {
  return Object.assign(document.createElement(tag), { textContent: words, className });
}

/** Replaces a line of the schedule's notice, which is hidden while it has nothing to say. @param {string} selector @param {(Node | string)[]} parts */
function fillLine(selector, parts) {
  const line = one(selector);
  if (!line?.parentElement) return;
  line.replaceChildren(...parts);
  line.hidden = !line.textContent;
  line.parentElement.hidden = !line.parentElement.textContent?.trim();
}
