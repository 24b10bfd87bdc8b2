// The seat selection page. Map, list and basket show the same selection. The list is the form; the map only ticks its
// checkboxes.

import { BasketView } from "./basket-view.js";
import { Basket } from "./basket.js";
import { all, one } from "./dom.js";
import { COMPANION, FREE, HELD, RESTRICTED, WHEELCHAIR, fetchVenue } from "./venue.js";
import { SeatFeed } from "./live.js";
import { rememberSeats, showLostHold } from "./lost-hold.js";
import { fitMapHeight } from "./map-height.js";
import { announce, showError, clearError } from "./notices.js";
import { leaveHold, loseHold } from "./page.js";
import { setHoldTimer } from "./timers.js";
import { backoffDelay } from "./backoff.js";
import { replaceLiveParts, fetchPage } from "./refresh.js";
import { SeatForm } from "./seat-form.js";
import { SeatList } from "./seat-list.js";
import { SeatMap } from "./seat-map.js";
import { SeatPrices } from "./seat-prices.js";
import { AccessibilityPrompt } from "./accessibility-prompt.js";
import { SeatTooltip } from "./seat-tooltip.js";
import { counted, list as joined, money, number, seatName, text } from "./texts.js";

/** @typedef {import("./venue.js").Venue} Venue */

const mapElement = /** @type {HTMLElement} */ (one(".map"));
const basketElement = /** @type {HTMLElement} */ (one(".basket"));
const { showtime = "", venue: venueId = "", limit = "" } = mapElement.dataset;
fitMapHeight(mapElement, basketElement);

const priceList = new SeatPrices(showtime);
/** Prices by category. The price list keeps them up to date. */
const prices = priceList.current;

/** @type {Venue | null} */
let venue = null; // until it is loaded, seats are only known by id
/** @type {SeatMap | null} */
let map = null;
/** @type {SeatTooltip | null} */
let tip = null;

const basket = new Basket(showtime, basketElement.dataset.hold ?? "", all("[data-seat]", basketElement).map((line) => line.dataset.seat ?? ""));
basket.hasTiers = "tiers" in basketElement.dataset;
const view = new BasketView(basketElement, basket, describe, (id) => priceOf(seatOf(id)));
const list = new SeatList(tick);
const form = new SeatForm(showtime, basket);
const need = new AccessibilityPrompt();

/** The number of a seat; -1 if there is none. @param {string} id */
function seatOf(id) {
  return venue?.find(id) ?? -1;
}

/** "Stalls, row H, seat 7". @param {string} id */
function nameOf(id) {
  const seat = seatOf(id);
  return venue && seat >= 0 ? seatName(venue.name(seat)) : id;
}

/** @param {number} seat */
function priceOf(seat) {
  return (venue && seat >= 0 && prices.get(venue.categories[venue.category[seat]])) || null;
}

/** @param {string} id */
function describe(id) {
  const seat = seatOf(id);
  if (!venue || seat < 0) return { name: id, marks: [], rank: 0 };
  const flags = venue.flags[seat];
  const marks = flags & RESTRICTED ? ["restricted"] : [];
  if (flags & WHEELCHAIR) return { name: nameOf(id), marks: ["wheelchair", ...marks], rank: -2 };
  if (flags & COMPANION) return { name: nameOf(id), marks: ["companion", ...marks], rank: -1 };
  return { name: nameOf(id), marks, rank: venue.rowOf(seat) };
}

/** Whether a seat is a wheelchair space or a companion seat. @param {string} id */
function isAccessible(id) {
  return ((venue?.flags[seatOf(id)] ?? 0) & (WHEELCHAIR | COMPANION)) !== 0;
}

// The choice ---------------------------------------------------------------------------------------------------------

/** Chooses a seat, or removes it from the choice. @param {string} id */
function choose(id) {
  const isTooMany = !basket.chosen.has(id) && basket.count >= Number(limit || Infinity);
  showError(isTooMany ? text("limit") : "");
  if (isTooMany) return show();
  // The hold may predate the access code, in which case only the form can add the code's seats.
  if (basket.hold && !basket.chosen.has(id) && venue?.opened.has(seatOf(id))) return void form.add(id);
  form.dropOffer();
  basket.toggle(id);
}

/** The question that has to be answered before this seat is chosen, if there is one. @param {string} id */
function questionFor(id) {
  const isReserved = isAccessible(id) && !basket.chosen.has(id);
  return isReserved ? need.ask((isNeeded) => {
    tip?.hide();
    if (isNeeded) choose(id);
  }) : null;
}

/** A box of the list was ticked or cleared. @param {string} id @param {HTMLElement} box */
function tick(id, box) {
  const question = questionFor(id);
  if (!question) return choose(id);
  show();
  need.showAfter(box);
}

/** Shows the choice everywhere. */
function show() {
  if (venue) venue.reservesAccessible = need.isRequired;
  list.show(basket.chosen);
  view.show();
  one("#one-more")?.toggleAttribute("hidden", basket.held.size === 0 || basket.count >= Number(limit));
  if (!map) return;
  map.mine = new Set([...basket.chosen].map(seatOf).filter((seat) => seat >= 0));
  map.shapes.mine = new Set(basket.areas.map(({ area }) => area));
  tip?.showArea();
  map.framed = form.offered.length ? form.offered.map(seatOf) : need.isOn && !basket.count ? freeSpaces() : [];
  map.draw();
}

/** The wheelchair spaces that are free. */
function freeSpaces() {
  /** @type {number[]} */
  const spaces = [];
  venue?.flags.forEach((flags, seat) => flags & WHEELCHAIR && venue?.state[seat] === FREE && spaces.push(seat));
  return spaces;
}

/** Moves the map to the offered seats, else the buyer's seats, else those that the access code unlocks. */
function reveal() {
  if (!map || !venue) return;
  const opened = [...venue.opened].filter((seat) => venue?.state[seat] === FREE);
  const seats = [form.offered.map(seatOf), [...map.mine], opened].find((seats) => seats.length)?.filter((seat) => seat >= 0);
  if (!seats?.length) return;
  map.reveal(seats);
  if (map.shown !== null) pressFloor(venue.name(seats[0]).section);
}

form.onOfferDeclined = reveal;

basket.onChange = () => {
  if (priceList.hasHold !== Boolean(basket.hold)) priceList.setHold(Boolean(basket.hold));
  show();
};
form.onOfferDropped = show;
need.onChange = show;
basket.needsAccessible = () => need.isOn;
basket.onExpiryChange = setHoldTimer;
basket.onSeatChange = (id, isMine) => {
  const { name, marks } = describe(id);
  announce(text(isMine ? "yours" : "back", { seat: [name, ...marks.map((mark) => text(`is-${mark}`))].join(", ") }));
  if (isMine) checkPrices();
  // The feed will report the change in a moment. Until then the seat would look as if somebody else had taken it.
  const seat = seatOf(id);
  if (!venue || seat < 0) return;
  venue.state[seat] = isMine ? HELD : FREE;
  map?.refresh([seat]);
  list.refresh([seat]);
  if (!isMine && mapElement.dataset.code !== undefined) readOpened();
};
basket.onError = (trouble, ids) => {
  // The element still has the id of the previous hold.
  const leave = basketElement.dataset.hold ? loseHold : leaveHold;
  if (trouble === "ended") return leave();
  showError(text(trouble === "lost" && !basket.held.size ? "lost-all" : trouble, { seats: joined(ids.map(nameOf)) }));
};
// Other tabs of this browser show the same basket.
const tabs = new BroadcastChannel(`basket ${showtime}`);
basket.onHoldSaved = () => {
  tabs.postMessage(basket.hold);
  rememberSeats(showtime, [...basket.chosen]);
};
tabs.onmessage = ({ data }) => basket.follow(data);
basket.onHoldSaved(); // the form that led to this page may have changed the hold
// In a sale without a queue, a new visitor becomes a guest only by sending a form.
basket.enter = () => form.enter();

priceList.onChange = async () => {
  basket.hasTiers ||= priceList.hasTiers;
  tip?.hide();
  if (map) priceMap(map);
  map?.refresh(null);
  // An offer that a form has just brought has the new total already.
  if (!form.isBusy) form.dropOffer();
  showError(text("new-prices"));
  await basket.settling;
  await basket.read();
  show();
};

/** Says why the basket asks more than the map showed: the prices were out of date, or a tier has too few tickets left. */
async function checkPrices() {
  const isDearer = () => [...basket.held].some(([id, price]) => (price?.amount ?? 0) > (priceOf(seatOf(id))?.amount ?? Infinity));
  if (!isDearer()) return;
  const isNewHold = !priceList.hasHold;
  await priceList.read();
  if (isNewHold) priceList.setHold(Boolean(basket.hold));
  if (isDearer() && basket.hasTiers) showError(text("tier-short"));
}

let isReadingOpened = false;

/** Reloads the seats that the access code unlocks. A released seat may be one, and only the HTML page lists them. */
async function readOpened() {
  if (isReadingOpened) return;
  isReadingOpened = true;
  const response = await fetchPage(`/showtimes/${showtime}`);
  isReadingOpened = false;
  if (response) venue?.open(openedOn(response.page));
  map?.refresh(null);
  list.refresh(null);
}

document.addEventListener("timerend", (event) => {
  event.preventDefault();
  const isOfHold = /** @type {HTMLElement} */ (event.target).getAttribute("role") === "timer";
  setTimeout(isOfHold ? loseHold : leaveHold, 2000);
});
// A buyer who comes back from the checkout may have paid.
addEventListener("pageshow", (event) => event.persisted && leaveHold());

basketElement.addEventListener("click", (event) => {
  const button = event.target instanceof Element ? event.target.closest("button") : null;
  const { seat, area } = /** @type {HTMLElement | null | undefined} */ (button?.closest("#chosen li"))?.dataset ?? {};
  if (seat) {
    event.preventDefault();
    choose(seat);
  } else if (area) {
    event.preventDefault();
    showError("");
    basket.releasePlace(area).then(() => announce(counted("seats", basket.count)));
  } else if (button?.matches(".handle")) {
    button.setAttribute("aria-expanded", String(basketElement.classList.toggle("open")));
  }
});

// Forms and links: the server does the work, and parts of its page replace ours ---------------------------------

document.addEventListener("submit", async (event) => {
  const { target, submitter } = event;
  if (!(target instanceof HTMLFormElement) || !target.matches("#seats, [data-area], [data-release]")) return;
  event.preventDefault();
  tip?.hide();
  const button = submitter instanceof HTMLButtonElement ? submitter : null;
  if (target.matches("[data-release]")) {
    showError("");
    await basket.clear();
    if (!basket.count) announce(text("released"));
    one("#best .button")?.focus();
  } else if (button?.value === "enter") {
    pressEnter(target);
  } else if (button?.value === "keep") {
    await basket.settle();
    // Checkout says so if a tier has sold out since the basket showed this total.
    const seen = basket.hasTiers && basket.total ? `&seen=${basket.total.amount}` : "";
    if (basket.isSettled && basket.hold) location.assign(`${basketElement.dataset.pay}${seen}`);
  } else {
    form.send(target, button);
  }
});

/** Enter on a seat chooses it, or moves on to the basket if it is chosen. Elsewhere it starts the search. @param {HTMLFormElement} seats */
function pressEnter(seats) {
  const box = document.activeElement;
  if (!(box instanceof HTMLInputElement) || !box.closest(".seat")) seats.requestSubmit(one("#best [value=find]"));
  else if (box.checked) one("button[value=keep]", basketElement)?.focus();
  else box.click();
}

form.onPage = (page) => {
  priceList.readPage();
  venue?.open(openedOn(page));
  list.adopt(venue);
  restorePrice();
  show();
  map?.refresh(null);
  // The map stays on a standing area while the buyer adds a place there.
  if (!tip?.area?.stays) reveal();
};

/** The seats that the visitor's code opens. @param {Document} page */
function openedOn(page) {
  return (one(".map", page)?.dataset.opened ?? "").split(" ").filter(Boolean).map(Number);
}

document.addEventListener("click", async (event) => {
  const link = event.target instanceof Element ? event.target.closest("a") : null;
  if (link?.matches(".to-basket")) {
    event.preventDefault();
    return one("button[value=keep]", basketElement)?.focus();
  }
  if (!link?.closest("[data-live=list]") || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  if (await openList(link.href)) history.pushState(null, "", link.href);
  else location.assign(link.href);
});
addEventListener("popstate", () => openList(location.href));

/** Shows another section in the list. @param {string} url */
async function openList(url) {
  const response = await fetchPage(url);
  if (!response || !one("[data-live=list]", response.page)) return false;
  replaceLiveParts(response.page, ["list", "schedule"]);
  priceList.readPage();
  list.adopt(venue);
  list.show(basket.chosen);
  one("[data-live=list] h2")?.scrollIntoView({ block: "nearest" });
  return true;
}

// The map ---------------------------------------------------------------------------------------------------------

/** @param {{amount: number, currency: string}[]} prices */
function words(prices) {
  return prices.map(({ amount, currency }) => money(amount, currency));
}

/** Gives the map the current prices for its labels. @param {SeatMap} map */
function priceMap(map) {
  const { venue } = map;
  map.names.captions = new Map(venue.sections.map((section) => {
    const categories = new Set(venue.category.subarray(venue.rowStart[section.firstRow], venue.rowStart[section.endRow]));
    const found = [...categories].flatMap((category) => prices.get(venue.categories[category]) ?? []);
    const each = [...new Set(words(found.sort((a, b) => a.amount - b.amount)))];
    return [section.name, each.length ? `${section.name}, ${joined(each)}` : section.name];
  }));
  if (!map.sections) return;
  map.sections.prices = venue.categories.map((name) => {
    const found = prices.get(name);
    return found && { amount: found.amount, labels: [text("from", { price: words([found])[0] }), ...words([found])] };
  });
}

/** @param {Venue} venue */
function makeMap(venue) {
  const map = new SeatMap(mapElement, venue, { stage: text("stage"), clear: true });
  if (overviewModule) map.sections = new overviewModule.SectionOverview(map, []);
  priceMap(map);
  map.shapes.details = (area) => describeArea(area, venue.categories[area.category]);
  // Colours alone do not tell many price bands apart.
  const band = (/** @type {number} */ seat) => (one(".chips.named") ? [venue.categories[venue.category[seat]]] : []);
  const price = (/** @type {number} */ seat) => [...words([priceOf(seat) ?? []].flat()), ...band(seat)].join(", ");
  tip = new SeatTooltip(map, price, (seat) => choose(venue.id(seat)), (seat) => questionFor(venue.id(seat)));
  tip.addPlace = addPlace;
  if (map.sections) map.onMove = () => (tip?.hide(), pressFloor(map.shown === null ? "" : null));
  map.show(one("[data-floor][aria-pressed=true]", mapElement)?.dataset.floor || null);
  return map;
}

/** A standing area's price, its free places, and the buyer's own. @param {import("./venue.js").Area} area @param {string} band */
function describeArea({ name, free }, band) {
  const mine = basket.areas.reduce((sum, { area, quantity }) => sum + (area === name ? quantity : 0), 0);
  const price = free ? words([prices.get(band) ?? []].flat()) : [];
  return [...price, freePlaces(free), ...(mine ? [text("in-basket", { count: mine })] : [])];
}

/** @param {number} count */
function freePlaces(count) {
  return count ? text("places-free", { count: number(count) }) : text("places-none");
}

/** Adds one standing place, whatever quantity the area's card shows. @param {string} area @param {HTMLButtonElement} button */
function addPlace(area, button) {
  const own = all("form[data-area]").find((form) => form.dataset.area === area);
  if (basket.count >= Number(limit || Infinity)) return showError(text("limit"));
  if (!(own instanceof HTMLFormElement)) return showError(text("failed"));
  button.name = "quantity";
  button.value = "1";
  return form.send(own, button);
}

/** Keeps the cards of standing areas in step with the map. @param {Record<string, {available: number}>} areas */
function showFreePlaces(areas) {
  for (const card of all("[data-area-name]")) {
    const free = areas[card.dataset.areaName ?? ""]?.available;
    if (free !== undefined) one("[data-places-free]", card)?.replaceChildren(freePlaces(free));
  }
}

mapElement.addEventListener("click", (event) => {
  const button = event.target instanceof Element ? event.target.closest("button") : null;
  if (!map || !button) return;
  if (button.dataset.zoom) map.zoom(Number(button.dataset.zoom));
  if (button.dataset.floor === undefined) return;
  map.show(button.dataset.floor || null);
  pressFloor(button.dataset.floor);
});

/** @param {string | null} name of a section; empty for all; null for none */
function pressFloor(name) {
  for (const button of all("[data-floor]", mapElement)) button.setAttribute("aria-pressed", String(button.dataset.floor === name));
}

/** Limits the map, the list and the search for the best seats to one price band. @param {string} name empty for all */
function choosePrice(name) {
  for (const chip of all(".chips input")) if (chip instanceof HTMLInputElement) chip.checked = chip.value === name;
  const chip = one(".chips input:checked")?.closest("label");
  const row = one(".chips");
  if (chip && row) row.scrollLeft += chip.getBoundingClientRect().left - (row.clientWidth - chip.clientWidth) / 2;
  const wish = one("#best-category");
  if (wish instanceof HTMLSelectElement) wish.value = name;
  const category = venue?.categories.indexOf(name) ?? -1;
  map?.light(category < 0 ? null : new Set([category]));
  list.only = category;
  list.refresh(null);
}

/** Going back checks the earlier chip again without an event, before or after the venue has loaded. */
function restorePrice() {
  const name = one(".chips input:checked")?.getAttribute("value");
  if (name) choosePrice(name);
}

addEventListener("pageshow", () => setTimeout(restorePrice));

/** The card of a standing area, if this price band has no seats. @param {string} name */
function standingOnly(name) {
  const category = venue?.categories.indexOf(name) ?? -1;
  if (category < 0 || venue?.category.includes(category)) return null;
  return one(`[data-area-band="${category}"]`)?.closest(".area");
}

document.addEventListener("change", ({ target: field }) => {
  if (!(field instanceof HTMLInputElement || field instanceof HTMLSelectElement)) return;
  if (field.name !== "price" && field.id !== "best-category") return;
  // There are no seats to filter or to search, so the choice leads to the area.
  const area = standingOnly(field.value);
  choosePrice(area ? "" : field.value);
  area?.scrollIntoView({ block: "center" });
});

let failures = 0;
/** Only large venues need it. @type {typeof import("./section-overview.js") | null} */
let overviewModule = null;

/** Loads the seats, and follows their changes. */
async function begin() {
  [venue] = await Promise.all([fetchVenue(venueId, showtime, openedOn(document), mapElement.dataset.behindStage), basket.read()]);
  if (!venue) {
    announce(text("loading-failed"));
    return void setTimeout(begin, backoffDelay(++failures, 5) * 1000);
  }
  const { mark, version, size } = venue;
  if (venue.sectionsByName.size > 8) overviewModule = await import("./section-overview.js").catch(() => null);
  mapElement.hidden = !size; // a venue may have areas only
  if (size) map = makeMap(venue);
  list.adopt(venue);
  show();
  reveal();
  showLostHold(showtime, (id) => venue?.state[seatOf(id)] === FREE && (need.isOn || !isAccessible(id)), choose);
  const feed = new SeatFeed(showtime, mark, (message) => {
    if (!venue) return;
    if ((message.seatMapVersion ?? version) !== version) {
      // The seat indices belong to another version of the plan. All viewers must reload, so add jitter.
      feed.stop();
      return void setTimeout(leaveHold, Math.random() * 5000);
    }
    priceList.follow(message.termsVersion);
    const changed = venue.applyUpdate(message);
    map?.refresh(changed);
    tip?.showArea();
    showFreePlaces(message.areas ?? {});
    if (changed && !changed.length) return;
    list.refresh(changed);
    if (venue.state.includes(FREE)) one("#all-taken")?.remove();
  }, (connected) => connected ? clearError(text("old")) : showError(text("old")));
}

list.adopt(null);
begin();
