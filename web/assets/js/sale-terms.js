// Shows a sale's phase, entry rule and prices from its public status, with the texts of `templates/queue/term-parts.html`.

import { now } from "./clock.js";
import { all, one } from "./dom.js";
import { money } from "./texts.js";
import { startTimers } from "./timers.js";

/** @type {any} */
let latest;
let begunUntil = 0; // the start of the last phase whose countdown has ended here, in Unix milliseconds
/** When the page was rendered, by the server's clock and by ours. */
const rendered = { server: Number(parts()?.dataset.now) * 1000, local: now() };

function parts() {
  return /** @type {HTMLTemplateElement | null} */ (one("#term-parts"));
}

/** The HTML of a part. The values must be HTML. @param {string} name @param {Record<string, string>} [values] */
function part(name, values = {}) {
  const html = one(`[data-part="${name}"]`, parts()?.content)?.innerHTML ?? "";
  return html.replace(/\{(\w+)\}/g, (whole, key) => values[key] ?? whole);
}

/** The HTML for an organiser's text. @param {string} text */
function isolated(text) {
  const element = document.createElement("bdi");
  element.textContent = text;
  return element.outerHTML;
}

/** The values for the server's pattern of a date. @param {string} time @param {string | undefined} timeZone */
export function dateParts(time, timeZone) {
  const format = new Intl.DateTimeFormat(document.documentElement.lang === "de" ? "de" : "en-GB", {
    timeZone,
    timeZoneName: "short",
    weekday: "short",
    day: "numeric",
    month: "long",
    year: "numeric",
    hour: "2-digit",
    minute: "2-digit",
  });
  return Object.fromEntries(format.formatToParts(Date.parse(time)).map((it) => [it.type, it.value.replace(/\.$/, "")]));
}

/** Writes a time in the venue's zone, as the server does. @param {string} time */
function formatDate(time) {
  return part("date", dateParts(time, parts()?.dataset.zone));
}

/** Applies the phases whose countdown has ended, so that nobody waits for their next poll to join. @param {any} status */
function withBegunPhases(status) {
  const terms = { ...status, upcomingPhases: [...status.upcomingPhases] };
  while (Date.parse(terms.upcomingPhases[0]?.startsAt) <= begunUntil) {
    const phase = terms.upcomingPhases.shift();
    const priceOf = (/** @type {any} */ band) => phase.prices.find((/** @type {any} */ it) => it.category === band.category);
    terms.phase = phase.name;
    terms.entry = phase.entry ?? terms.entry;
    terms.availability = terms.availability.map((/** @type {any} */ band) => ({ ...band, ...priceOf(band) }));
    terms.termsVersion += "+";
  }
  return terms;
}

/** @param {{admits: string, proofOfWork: boolean}} entry */
function showEntry({ admits, proofOfWork }) {
  const rule = proofOfWork ? `${admits} work` : admits;
  for (const element of all("[data-gated]")) element.hidden = rule === "anybody";
  for (const element of all("[data-ungated]")) {
    const appears = element.hidden && rule === "anybody";
    element.hidden = rule !== "anybody";
    if (appears && document.activeElement === document.body) one("button", element)?.focus();
  }
  const hint = one("[data-entry]");
  if (hint && hint.dataset.entry !== rule) {
    hint.dataset.entry = rule;
    const names = [admits === "provider" ? "sign-in" : admits, proofOfWork ? "work" : ""];
    hint.innerHTML = names.map((name) => part(`requires-${name}`)).join(" ");
  }
  document.dispatchEvent(new CustomEvent("entryrule", { detail: rule }));
}

/** @param {any} terms */
function showPhase({ phase, upcomingPhases: [next] }) {
  const box = one("[data-live=phase]");
  if (!box) return;
  const sentences = phase ? [`<strong>${part("phase-now", { name: isolated(phase) })}</strong>`] : [];
  if (next) {
    const at = Date.parse(next.startsAt);
    const left = Math.max(1, Math.ceil((at - rendered.server - (now() - rendered.local)) / 1000));
    sentences.push(part("phase-next", { name: isolated(next.name), when: formatDate(next.startsAt) }));
    if (left) sentences.push(part("countdown", { at: String(at) }).replace('data-left="0"', `data-left="${left}"`));
    if (left && next.entry) sentences.push(part("phase-in-order"));
  }
  box.hidden = sentences.length === 0;
  box.innerHTML = `<p>${sentences.join(" ")}</p>`;
  startTimers(box);
}

/** @typedef {{category: string, price: {amount: number, currency: string}}} BandPrice */

/** @param {any} terms */
function showPrices({ availability, tiers, upcomingPhases }) {
  const list = one(".price-steps");
  if (!list) return;
  /** @type {BandPrice[]} */
  const offers = [...availability, ...tiers.flatMap((/** @type {any} */ tier) => (tier.state === "on_sale" ? tier.prices : []))];
  for (const cell of all("[data-available]")) {
    const [cheapest] = offers.filter((it) => it.category === cell.dataset.available).sort((a, b) => a.price.amount - b.price.amount);
    if (cheapest) cell.previousElementSibling?.replaceChildren(money(cheapest.price.amount, cheapest.price.currency, true));
  }

  const priced = (/** @type {BandPrice} */ { category, price }) =>
    (availability.length > 1 ? `${isolated(category)}&nbsp;` : "") + money(price.amount, price.currency, true);
  /** @param {string} kind @param {string} name @param {string} note @param {BandPrice[]} prices */
  const step = (kind, name, note, prices) =>
    `<li class="${kind}"><span><b>${name}</b> <span class="muted">${note}</span></span> <span class="price">${prices.map(priced).join(", ")}</span></li>`;
  const steps = [];
  for (const { name, state, endsAt, prices } of tiers) {
    const note = state === "on_sale" && endsAt ? part("step-until", { when: formatDate(endsAt) }) : part(`step-${state}`);
    steps.push(step(state, isolated(name), note, prices));
  }
  if (tiers.length) steps.push(step("full", part("choices-full-price"), "", availability));
  for (const { name, startsAt, prices } of upcomingPhases) {
    if (prices.length) steps.push(step("upcoming", isolated(name), part("step-upcoming", { when: formatDate(startsAt) }), prices));
  }
  list.innerHTML = steps.join("");
}

/** Shows the terms of a status, unless the page is newer. @param {any} status */
export function showTerms(status) {
  const page = parts()?.dataset;
  // During an upgrade, an older gateway's status has no terms.
  if (!page || !status?.termsVersion) return;
  if (status.history === page.history && status.sequence < Number(page.sequence)) return;
  latest = status;
  const terms = withBegunPhases(status);
  showEntry(terms.entry);
  if (terms.termsVersion === page.version) return;
  page.version = terms.termsVersion;
  showPhase(terms);
  showPrices(terms);
}

// The event stops here, because other scripts would take it for the end of their own countdown.
document.addEventListener(
  "timerend",
  (event) => {
    const countdown = /** @type {HTMLElement} */ (event.target).closest("[data-starts-at]");
    if (!(countdown instanceof HTMLElement)) return;
    event.stopPropagation();
    event.preventDefault();
    begunUntil = Number(countdown.dataset.startsAt);
    showTerms(latest);
  },
  { capture: true },
);
