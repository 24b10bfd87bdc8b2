// Shows a tour's dates and rounds from the public status, with the rows and texts of `templates/tour/`. A waiting buyer
// ticks the dates that they want. Only this browser knows them, and the page says when they have sold out.

import { all, one } from "./dom.js";
import { dateParts } from "./sale-terms.js";
import { fill, money, number } from "./texts.js";

/**
 * @typedef {{amount: number, currency: string}} Price
 * @typedef {{showtimeId: string, startsAt: string, timeZone: string | null, venue: string, city: string, available: number,
 *   held: number, minPrice: Price | null, maxPrice: Price | null, waitlist: boolean}} TourDate
 * @typedef {{roundId: string, name: string, state: string, opensAt: string | null, entry: {admits: string}}} Round
 * @typedef {{tourId: string, dates: TourDate[], rounds: Round[]}} Tour
 */

/** @type {Tour | undefined} */
let latest;
/** @type {Set<string> | undefined} */
let ticked;

/** The saved dates, or else the one through which the buyer came. @param {string} tourId */
function loadTicks(tourId) {
  const from = new URLSearchParams(location.search).get("date");
  try {
    return new Set((localStorage.getItem(tourId) ?? from ?? "").split(" "));
  } catch {
    return new Set([from ?? ""]); // storage is blocked
  }
}

/** @param {string} tourId @param {Set<string>} dates */
function saveTicks(tourId, dates) {
  try {
    localStorage.setItem(tourId, [...dates].join(" "));
  } catch {
    // Storage is blocked, so the ticks last as long as the page.
  }
}

/** @param {TourDate} date */
function isSoldOut(date) {
  return date.available + date.held === 0;
}

/** @param {Round} round */
function isAhead(round) {
  return round.state === "scheduled" || round.state === "prequeue";
}

/** @param {HTMLElement} row @param {TourDate} date @param {DocumentFragment} parts @param {boolean} areWaitlistsOpen */
function showDate(row, date, parts, areWaitlistsOpen) {
  /** @param {string} name @param {Record<string, string>} [values] */
  const part = (name, values = {}) => fill(one(`[data-part="${name}"]`, parts)?.textContent ?? "", values);
  /** @param {string} name @param {string} text */
  const show = (name, text) => {
    const cell = one(`[data-cell=${name}]`, row);
    if (cell && cell.textContent !== text) cell.textContent = text;
  };
  const starts = String(Date.parse(date.startsAt));
  if (row.dataset.starts !== starts) show("when", part("date", dateParts(date.startsAt, date.timeZone ?? "UTC")));
  row.dataset.starts = starts;
  show("where", [date.venue, date.city].filter(Boolean).join(", "));
  const [low, high] = [date.minPrice, date.maxPrice].map((price) => (price ? money(price.amount, price.currency) : ""));
  show("prices", low === high ? low : part("range", { low, high }));
  const left = date.available ? part("left", { count: number(date.available) }) : part("none");
  show("left", isSoldOut(date) ? part("sold-out") : left);
  one("[data-cell=waitlist]", row)?.toggleAttribute("hidden", !(isSoldOut(date) && date.waitlist && areWaitlistsOpen));
  const box = row.querySelector("input");
  if (box) box.checked = Boolean(ticked?.has(date.showtimeId));
}

/** @param {"date" | "round"} kind @param {string} id @param {DocumentFragment} parts */
function newRow(kind, id, parts) {
  const row = /** @type {HTMLElement} */ (one("li", parts)?.cloneNode(true));
  row.dataset[kind] = id;
  for (const link of all("a", row)) link.setAttribute("href", `/showtimes/${id}${link.dataset.cell ? "/waitlist" : ""}`);
  return row;
}

/** Returns whether there is a warning. @param {TourDate[]} dates */
function showWarnings(dates) {
  const wanted = dates.filter((date) => ticked?.has(date.showtimeId));
  const areAllGone = dates.length > 0 && dates.every(isSoldOut);
  one("[data-gone=none]")?.toggleAttribute("hidden", dates.length > 0);
  const areWantedGone = wanted.length > 0 && wanted.every(isSoldOut);
  one("[data-gone=all]")?.toggleAttribute("hidden", !areAllGone);
  one("[data-gone=ticked]")?.toggleAttribute("hidden", areAllGone || !areWantedGone);
  return Boolean(one("[data-gone]:not([hidden])"));
}

/** Moving a row would take the focus from it, so an unchanged list is left alone. @param {Element} list @param {HTMLElement[]} rows */
function showRows(list, rows) {
  if (rows.length !== list.children.length || rows.some((row, index) => row !== list.children[index])) list.replaceChildren(...rows);
}

/** @param {HTMLElement} row @param {Round} round @param {DocumentFragment} parts @param {string} timeZone */
function showRound(row, round, parts, timeZone) {
  if (round.name) one("[data-cell=name]", row)?.replaceChildren(round.name);
  one("[data-cell=code]", row)?.toggleAttribute("hidden", round.entry.admits !== "invited");
  const seen = `${round.state} ${round.opensAt ? Date.parse(round.opensAt) : ""}`;
  if (row.dataset.seen === seen) return;
  row.dataset.seen = seen;
  const upcoming = round.opensAt ? "opens" : "unscheduled";
  const text = one(`[data-part=${isAhead(round) ? upcoming : "open"}]`, parts)?.textContent ?? "";
  one("[data-cell=when]", row)?.replaceChildren(fill(text, round.opensAt ? dateParts(round.opensAt, timeZone) : {}));
}

/** @param {Tour} tour */
function showRounds(tour) {
  const card = one("[data-rounds]");
  const list = card?.querySelector("ul");
  const parts = card?.querySelector("template")?.content;
  if (!card || !list || !parts) return;
  const opening = (/** @type {Round} */ round) => (round.opensAt ? Date.parse(round.opensAt) : Number.MAX_SAFE_INTEGER);
  const rounds = tour.rounds.filter((round) => round.state !== "closed");
  rounds.sort((a, b) => Number(isAhead(a)) - Number(isAhead(b)) || opening(a) - opening(b));
  const rows = rounds.map((round) => {
    const row = one(`[data-round="${round.roundId}"]`, list) ?? newRow("round", round.roundId, parts);
    showRound(row, round, parts, tour.dates[0]?.timeZone ?? "UTC");
    return row;
  });
  showRows(list, rows);
  one("[data-several]", card)?.toggleAttribute("hidden", rows.length < 2);
  card.hidden = rows.length < 2 && !rounds[0]?.name;
}

/** @param {Tour} tour */
export function showTour(tour) {
  const card = one("[data-tour]");
  const list = card?.querySelector("ul");
  const parts = card?.querySelector("template")?.content;
  if (!card || !list || !parts) return;
  latest = tour;
  ticked ??= loadTicks(tour.tourId);
  const areWaitlistsOpen = !tour.rounds.some(isAhead);
  const rows = tour.dates.map((date) => {
    const row = one(`[data-date="${date.showtimeId}"]`, list) ?? newRow("date", date.showtimeId, parts);
    showDate(row, date, parts, areWaitlistsOpen);
    return row;
  });
  showRows(list, rows);
  showRounds(tour);
  if ((showWarnings(tour.dates) && rows.length > 0) || rows.length > 1) card.hidden = false;
  // The page of a round has a price list only while there is one date.
  if (rows.length > 1 && !tour.dates.some((date) => date.showtimeId === one("main")?.dataset.showtime)) one("[data-live=prices]")?.remove();
}

document.addEventListener("change", ({ target }) => {
  const id = target instanceof HTMLInputElement && target.closest("[data-date]")?.getAttribute("data-date");
  if (!id || !latest || !ticked) return;
  if (!ticked.delete(id)) ticked.add(id);
  saveTicks(latest.tourId, ticked);
  showTour(latest);
});
