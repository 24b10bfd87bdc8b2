// What all pages share: timers, times in the visitor's own zone, announcements for screen readers, and extending a hold.
// Timers start from the remaining seconds in the page, never from the clock of this device.

import { change, get } from "./api.js";
import { all, one } from "./dom.js";
import { text } from "./texts.js";

// This class makes the style sheet hide the no-JavaScript fallbacks.
document.documentElement.classList.add("running");

const ANNOUNCE_AT = [120, 60, 30]; // seconds left that are announced
const ASK_AT = 60; // seconds left at which the page offers more time
const EXPIRY_TOLERANCE = 3000; // milliseconds by which two responses may differ for the same expiry
const ANNOUNCEMENT_TTL = 10; // seconds after which an announcement is removed, so that nobody reads it later

/** Announces something to people who use a screen reader, after other announcements. @param {string} words */
export function announce(words) {
  const line = document.createElement("p");
  line.textContent = words;
  if (words) one("[data-say]")?.append(line);
  setTimeout(() => line.remove(), ANNOUNCEMENT_TTL * 1000);
}

/**
 * Shows an error where people look: in the basket, which is always in view, or else with the notices of the page. It
 * stays until the next one. @param {string} words
 */
export function showError(words) {
  one("#told")?.remove();
  if (!words) return;
  const notice = document.createElement("p");
  notice.id = "told";
  notice.className = "notice warn";
  notice.textContent = words;
  (one(".basket") ?? one("[data-live=notice]"))?.prepend(notice);
  notice.scrollIntoView({ block: "nearest" });
  announce(words);
}

/** Removes an error, unless another one has replaced it. @param {string} words */
export function clearError(words) {
  if (one("#told")?.textContent === words) showError("");
}

/**
 * Counts down in an element with `data-left`. At 0 it loads `data-then`, if set, at a random moment within
 * `data-spread` seconds: thousands may have the page open.
 */
class Timer {
  /** @param {HTMLElement} element */
  constructor(element) {
    this.element = element;
    this.end = 0;
    this.shown = Infinity;
    this.start(Number(element.dataset.left));
  }

  /** @param {number} seconds */
  start(seconds) {
    clearTimeout(this.next);
    const end = performance.now() + seconds * 1000;
    // Every hold response includes the expiry. Only a later expiry is an extension, which resets the announcements.
    if (end > this.end + EXPIRY_TOLERANCE) this.shown = Infinity;
    this.end = end;
    this.tick();
  }

  tick() {
    if (!this.element.isConnected) return void timers.delete(this.element);
    const exact = Math.max(0, (this.end - performance.now()) / 1000);
    const left = Math.round(exact);
    this.element.textContent = formatDuration(left);
    const passed = (/** @type {number} */ mark) => left <= mark && this.shown > mark && left > mark - 10;
    // Hidden timers are ignored: the timer of a hold is hidden while there is none.
    if (this.element.offsetParent) {
      const mark = ANNOUNCE_AT.find(passed);
      if (mark && this.shown !== Infinity && !this.element.closest("[data-turns]")) announce(text(`left-${mark}`));
      if (isOfHold(this.element) || isOfSession(this.element)) {
        for (const echo of all("[data-echo]")) echo.textContent = formatDuration(left);
        if (passed(ASK_AT)) offerMoreTime();
      }
      if (left === 0 && this.shown > 0) this.finish();
    }
    this.shown = left;
    if (left > 0) this.next = setTimeout(() => this.tick(), (exact % 1) * 1000 || 1000);
  }

  finish() {
    const { then, spread } = this.element.dataset;
    // queue.js cancels this event and updates the page itself.
    const isOurs = this.element.dispatchEvent(new CustomEvent("timerend", { bubbles: true, cancelable: true }));
    if (!isOurs) return;
    // If a page comes with a timer that is at 0 already, the pause is longer, to avoid endless reloading.
    const least = this.shown === Infinity ? 5 : 2;
    if (then) setTimeout(() => location.assign(then), (least + Math.random() * Number(spread ?? 0)) * 1000);
  }
}

/** @type {Map<HTMLElement, Timer>} */
const timers = new Map();

/** Starts the timers in a new part of the page, and adds local times. @param {ParentNode} [part] */
export function startTimers(part = document) {
  for (const element of all("[data-left]", part)) {
    if (element.dataset.left && !timers.has(element)) timers.set(element, new Timer(element));
  }
  for (const time of all("time[data-local]", part)) addLocalTime(time);
}

/**
 * Appends the visitor's local time if it differs from the displayed time.
 *
 *   <time datetime="2027-01-11T10:00+01:00" data-local="({time} your time)">10:00, Vienna time</time>
 *
 * @param {HTMLElement} time
 */
function addLocalTime(time) {
  const [written, words] = [time.getAttribute("datetime") ?? "", time.dataset.local ?? ""];
  delete time.dataset.local;
  // Without its offset, the timestamp is parsed in the device's time zone.
  const [at, alike] = [new Date(written), new Date(written.slice(0, 16))];
  if (Number.isNaN(at.getTime()) || at.getTime() === alike.getTime()) return;
  const day = at.getDate() === alike.getDate() ? "" : `${at.toLocaleDateString(document.documentElement.lang, { weekday: "short" })} `;
  time.append(" ", words.replace("{time}", `${day}${at.getHours()}:${String(at.getMinutes()).padStart(2, "0")}`));
}

/** Sets the remaining time of the hold. @param {number} seconds */
export function setHoldTimer(seconds) {
  for (const element of all("[role=timer]")) {
    const timer = timers.get(element);
    element.dataset.left = String(Math.floor(seconds));
    if (timer) timer.start(seconds);
    else timers.set(element, new Timer(element));
  }
}

/** Updates the hold's expiry from a response. @param {import("./api.js").ApiResponse} response */
function syncHoldExpiry({ body, secondsTo }) {
  setHoldTimer(secondsTo(body.expiresAt));
  one("form[data-paying] input[name=until]")?.setAttribute("value", String(Date.parse(body.expiresAt)));
}

/** Only the timer of a hold has this role. @param {Element} element */
function isOfHold(element) {
  return element.getAttribute("role") === "timer";
}

/**
 * Whether this is the seat selection timer. Other timers, such as "opens in", cannot be extended.
 * @param {Element} element
 */
function isOfSession(element) {
  return element.closest("[data-session]") !== null;
}

/** @param {number} seconds */
function formatDuration(seconds) {
  const two = (/** @type {number} */ value) => String(value).padStart(2, "0");
  const [h, m, s] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  return h ? `${h}:${two(m)}:${two(s)}` : `${m}:${two(s)}`;
}

// More time --------------------------------------------------------------------------------------------------

/** The id of the hold; empty if there is none. */
function heldId() {
  return one("[data-hold]")?.dataset.hold ?? "";
}

/** The id of the ticket with which the visitor chooses seats; empty if there is none. */
function sessionId() {
  return one("[data-session]")?.dataset.session ?? "";
}

function dialog() {
  return /** @type {HTMLDialogElement | null} */ (one("dialog#more-time"));
}

/** The address of the showtime's page. Reloading is not enough, since this page may be the response to a form. */
function showtimeUrl() {
  const page = one("[data-showtime]");
  return page ? `/showtimes/${page.dataset.showtime}` : "/";
}

/** Loads the showtime's page, which shows the current state and the next steps. */
export function leaveHold() {
  location.assign(showtimeUrl());
}

/** Leaves the page after the hold has ended. `?pay=` makes the next page report that; `late` means that it expired. */
export function loseHold() {
  // The checkout cancels this event and shows its own message.
  if (!document.dispatchEvent(new CustomEvent("holdend", { cancelable: true }))) return;
  const isLate = all("[role=timer]").some((element) => timers.get(element)?.shown === 0);
  location.assign(`${showtimeUrl()}?pay=${isLate ? "late" : "1"}`);
}

async function offerMoreTime() {
  if (!heldId() && !sessionId() || one("form[data-sent]")) return;
  const isWanted = () => dialog()?.dataset.of === (heldId() ? "hold" : "session");
  if (!isWanted()) {
    // This page is older than the hold. The server's current page has the dialog, if the hold can be extended.
    const { fetchPage } = await import("./refresh.js");
    const fresh = (await fetchPage(showtimeUrl()))?.page.querySelector("dialog#more-time");
    if (!isWanted()) dialog()?.remove();
    if (fresh && !dialog()) document.body.append(fresh);
  }
  const offer = dialog();
  if (offer && !offer.open) offer.showModal();
}

/** Asks the server for more time: to pay for the seats or, without any, to choose them. @param {HTMLButtonElement} button */
async function extend(button) {
  const [hold, session] = [heldId(), sessionId()];
  if (!hold && !session || button.disabled) return;
  button.disabled = true;
  const response = await change("POST", hold ? `/holds/${hold}/extend` : `${showtimeUrl()}/queue/entries/${session}/extend`);
  button.disabled = false;
  dialog()?.close();
  if (response.ok && !hold) {
    for (const element of all("[data-session] [data-left]")) timers.get(element)?.start(response.secondsTo(response.body.expiresAt));
    announce(text("staying"));
  } else if (response.ok) {
    syncHoldExpiry(response);
    announce(text("kept"));
  } else if (response.body.code === "hold_total_reached" || response.body.code === "session_total_reached") {
    showError(text(hold ? "no-more-time" : "no-more-choosing"));
    for (const other of all("[data-more]")) other.remove();
  } else if (response.status === 410 || response.status === 401 || response.body.code === "not_admitted") {
    hold ? loseHold() : leaveHold();
  } else {
    showError(text("failed"));
  }
}

document.addEventListener("click", (event) => {
  const button = event.target instanceof Element ? event.target.closest("button") : null;
  if (!button) return;
  if (button.matches("[data-more]")) {
    event.preventDefault();
    extend(button);
  } else if (button.dataset.close) {
    button.closest(button.dataset.close)?.remove();
  } else if (button.matches("[data-print]")) {
    print();
  } else if (button.dataset.copy) {
    copy(button);
  }
});

// After a click in a dialog, Chromium gives a field its focus back, but not its caret: what is typed then would be lost.
document.addEventListener("close", () => {
  const field = document.activeElement;
  if (!(field instanceof HTMLInputElement)) return;
  field.blur();
  field.focus({ preventScroll: true });
}, { capture: true });

/** Copies the value of a field, and confirms it on the button. @param {HTMLButtonElement} button */
async function copy(button) {
  const field = /** @type {HTMLInputElement | null} */ (one(button.dataset.copy ?? ""));
  if (!field) return;
  field.select();
  // Without HTTPS, pages may not use the clipboard directly.
  if (navigator.clipboard) await navigator.clipboard.writeText(field.value).catch(() => {});
  else document.execCommand("copy");
  button.textContent = button.dataset.done ?? "";
  announce(button.textContent);
}

// Timers may stop while a device sleeps, and another tab may have given the seats back. So the hold is read again when
// the page becomes visible.
document.addEventListener("visibilitychange", async () => {
  const hold = heldId();
  if (document.hidden || !hold) return;
  const response = await get(`/holds/${hold}`);
  if (hold !== heldId()) return;
  if (response.ok) syncHoldExpiry(response);
  else if (response.status === 410) loseHold();
});

// On another page than the checkout, `?pay=` is removed from the address, so that a reload does not lead there.
const here = new URL(location.href);
if (here.searchParams.has("pay") && !one("form[action$='/order']")) {
  here.searchParams.delete("pay");
  history.replaceState(null, "", here);
}

startTimers();

// Scripts that few pages need are loaded only there.
if (one("form[data-paying]")) import("./pay.js");
if (one("[data-turn]")) import("./queue-banner.js");
// A queue may be joined or left in another tab.
if (one("[data-turns]")) {
  new BroadcastChannel("queues").onmessage = async ({ data: { showtime, isIn } }) => {
    const isShown = all("[data-turn]").some((turn) => turn.dataset.of === showtime);
    if (isIn !== isShown && one("[data-showtime]")?.dataset.showtime !== showtime) (await import("./queue-banner.js")).scheduleRefresh(0);
  };
}
