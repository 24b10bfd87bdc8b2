// Shows a tour's dates and rounds from the public status, with the rows and texts of `templates/tour/`. A waiting buyer
// ticks the dates that they want. Only this browser knows them, and the page says when they have sold out or ended.

import { all, one } from "./dom.js";
import { dateParts } from "./sale-terms.js";
import { fill, money, number } from "./texts.js";

/**
 * @typedef {{amount: number, currency: string}} Price
 * @typedef {{showtimeId: string, startsAt: string, timeZone: string | null, venue: string, city: string, available: number,
 *   shortage?: string | null, minPrice: Price | null, maxPrice: Price | null, waitlist: boolean}} TourDate
 * @typedef {{roundId: string, name: string, state: string, opensAt: string | null, entry: {admits: string},
 *   ballotTurnSeconds?: number | null}} Round
 * @typedef {{tourId: string, currentRoundId: string, dates: TourDate[], rounds: Round[]}} Tour
 * @typedef {{showtimeId: string, tour: Tour, supply?: {shortage: string | null}}} Status
 */

/** @type {Status | undefined} */
let latest;
/** @type {Set<string> | undefined} */
let ticked;

/** The saved dates, or else the one through which the buyer came. @param {string} tourId */
function loadTicks(tourId) {
  const from = new URLSearchParams(location.search).get("date");
  try {
    return new Set((localStorage.getItem(tourId) ?? from ?? "").split(" ").filter(Boolean));
  } catch {
    return new Set(from ? [from] : []); // storage is blocked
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

/** As `Supply::is_sold_out` defines it. @param {{shortage?: string | null}} supply */
function isSoldOut({ shortage }) {
  return shortage === "soldOut" || shortage === "onlyAccessible";
}

/** Whether this round has nothing left, although a later one may have. @param {{shortage?: string | null}} supply */
function isGone(supply) {
  return isSoldOut(supply) || supply.shortage === "capReached";
}

/** @param {Round} round */
function isAhead(round) {
  return round.state === "scheduled" || round.state === "prequeue";
}

/** The rounds that have not closed, in order, with the index of the page's round and the round that follows it. @param {Status} status */
function liveRounds({ showtimeId, tour }) {
  const opening = (/** @type {Round} */ round) => (round.opensAt ? Date.parse(round.opensAt) : Number.MAX_SAFE_INTEGER);
  const rounds = tour.rounds.filter((round) => round.state !== "closed");
  rounds.sort((a, b) => Number(isAhead(a)) - Number(isAhead(b)) || opening(a) - opening(b));
  const isRound = tour.rounds.some((round) => round.roundId === showtimeId);
  const shown = rounds.findIndex((round) => round.roundId === (isRound ? showtimeId : tour.currentRoundId));
  return { rounds, isRound, shown, later: rounds.slice(shown + 1).find(isAhead) };
}

/** @param {HTMLElement} row @param {TourDate} date @param {DocumentFragment} parts @param {{areWaitlistsOpen: boolean, hasLaterRound: boolean}} sale */
function showDate(row, date, parts, { areWaitlistsOpen, hasLaterRound }) {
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
  const shortage = date.shortage === "capReached" && !hasLaterRound ? "soldOut" : date.shortage;
  show("left", part(shortage ?? "left", { count: number(date.available) }));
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
  // Without another date to choose, the page says that no tickets are left.
  const hasChoice = !dates.every(isGone);
  one("[data-gone=ticked]")?.toggleAttribute("hidden", !(hasChoice && wanted.length > 0 && wanted.every(isGone)));
  one("[data-gone=ended]")?.toggleAttribute("hidden", !(hasChoice && wanted.length < (ticked?.size ?? 0)));
  return Boolean(one("[data-gone]:not([hidden]), [data-shortage=soldOut]:not([hidden])"));
}

/** Moving a row would take the focus from it, so an unchanged list is left alone. @param {Element} list @param {HTMLElement[]} rows */
function showRows(list, rows) {
  if (rows.length !== list.children.length || rows.some((row, index) => row !== list.children[index])) list.replaceChildren(...rows);
}

/** The name of the text that says when a round sells. @param {Round} round */
function timingOf(round) {
  const kind = round.ballotTurnSeconds ? "ballot-" : "";
  if (isAhead(round)) return round.opensAt ? `${kind}opens` : "unscheduled";
  return round.state === "open" ? `${kind}open` : round.state;
}

/** @param {HTMLElement} row @param {Round} round @param {DocumentFragment} parts @param {string} timeZone */
function showRound(row, round, parts, timeZone) {
  const name = one("[data-cell=name]", row);
  const wanted = round.name || (one("[data-part=unnamed]", parts)?.textContent ?? "");
  // A screen reader would announce a notice again whose text was replaced.
  if (name && name.textContent !== wanted) name.textContent = wanted;
  one("[data-cell=code]", row)?.toggleAttribute("hidden", round.entry.admits !== "invited");
  const seen = `${round.state} ${round.opensAt ? Date.parse(round.opensAt) : ""}`;
  if (row.dataset.seen === seen) return;
  row.dataset.seen = seen;
  const text = one(`[data-part=${timingOf(round)}]`, parts)?.textContent ?? "";
  one("[data-cell=when]", row)?.replaceChildren(fill(text, round.opensAt ? dateParts(round.opensAt, timeZone) : {}));
}

/** @param {Status} status */
function showRounds(status) {
  const { tour, supply } = status;
  const card = one("[data-rounds]");
  const list = card?.querySelector("ul");
  const parts = card?.querySelector("template")?.content;
  if (!card || !list || !parts) return;
  const { rounds, isRound, shown, later } = liveRounds(status);
  const timeZone = tour.dates[0]?.timeZone ?? "UTC";
  for (const line of all("main [data-later-round]")) {
    line.hidden = !later;
    if (!later) continue;
    one("a", line)?.setAttribute("href", `/showtimes/${later.roundId}`);
    showRound(line, later, parts, timeZone);
  }
  const rows = rounds.map((round, index) => {
    const row = one(`[data-round="${round.roundId}"]`, list) ?? newRow("round", round.roundId, parts);
    const hasNothingLeft = isRound && index === shown && !isAhead(round) && isGone(supply ?? {});
    showRound(row, hasNothingLeft ? { ...round, state: "gone" } : round, parts, timeZone);
    return row;
  });
  showRows(list, rows);
  one("[data-several]", card)?.toggleAttribute("hidden", rows.length < 2);
  card.hidden = rows.length < 2 && !rounds[0]?.name;
}

/** @param {Status} status */
export function showTour(status) {
  const { tour } = status;
  const card = one("[data-tour]");
  const list = card?.querySelector("ul");
  const parts = card?.querySelector("template")?.content;
  if (!card || !list || !parts) return;
  latest = status;
  ticked ??= loadTicks(tour.tourId);
  const areWaitlistsOpen = !tour.rounds.some(isAhead);
  const hasLaterRound = Boolean(liveRounds(status).later);
  for (const words of all("[data-before-round]")) words.hidden = !hasLaterRound;
  for (const words of all("[data-in-last-round]")) words.hidden = hasLaterRound;
  const hasOneVenue = new Set(tour.dates.map((date) => date.venue)).size === 1;
  const rows = tour.dates.map((date) => {
    const row = one(`[data-date="${date.showtimeId}"]`, list) ?? newRow("date", date.showtimeId, parts);
    showDate(row, date, parts, { areWaitlistsOpen, hasLaterRound });
    one("[data-cell=venue]", row)?.toggleAttribute("hidden", hasOneVenue);
    return row;
  });
  showRows(list, rows);
  showRounds(status);
  if ((showWarnings(tour.dates) && rows.length > 0) || rows.length > 1) card.hidden = false;
  // The page of a round has a price list only while there is one date.
  if (rows.length > 1 && !tour.dates.some((date) => date.showtimeId === one("main")?.dataset.showtime)) one("[data-live=prices]")?.remove();
}

document.addEventListener("change", ({ target }) => {
  const id = target instanceof HTMLInputElement && target.closest("[data-date]")?.getAttribute("data-date");
  if (!id || !latest || !ticked) return;
  if (!ticked.delete(id)) ticked.add(id);
  // A date that has ended cannot be unticked, so a new choice dismisses the notice about it.
  ticked = new Set(latest.tour.dates.map((date) => date.showtimeId).filter((date) => ticked?.has(date)));
  saveTicks(latest.tour.tourId, ticked);
  showTour(latest);
});
