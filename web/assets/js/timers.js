// Countdowns, and times in the visitor's own zone. Timers start from the remaining seconds in the page, never from the
// clock of this device. The document gets a `timerlow` event when a hold or a seat selection is about to expire.

import { now } from "./clock.js";
import { all } from "./dom.js";
import { announce } from "./notices.js";
import { text } from "./texts.js";

const ANNOUNCE_AT = [120, 60, 30]; // seconds left that are announced
const ASK_AT = 60; // seconds left at which the page offers more time
const EXPIRY_TOLERANCE = 3000; // milliseconds by which two responses may differ for the same expiry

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
    const end = now() + seconds * 1000;
    // Every hold response includes the expiry. Only a later expiry is an extension, which resets the announcements.
    if (end > this.end + EXPIRY_TOLERANCE) this.shown = Infinity;
    this.end = end;
    this.tick();
  }

  tick() {
    clearTimeout(this.next);
    if (!this.element.isConnected) return void timers.delete(this.element);
    const exact = Math.max(0, (this.end - now()) / 1000);
    const left = Math.round(exact);
    this.element.textContent = "units" in this.element.dataset ? formatWithUnits(left) : formatDuration(left);
    const box = /** @type {HTMLElement | null} */ (this.element.closest("[data-shown-from]"));
    if (box && left <= Number(box.dataset.shownFrom)) box.classList.remove("distant");
    const passed = (/** @type {number} */ mark) => left <= mark && this.shown > mark && left > mark - 10;
    // Hidden timers are ignored: the timer of a hold is hidden while there is none.
    if (this.element.offsetParent) {
      const mark = ANNOUNCE_AT.find(passed);
      if (mark && this.shown !== Infinity && !this.element.closest("[data-turns]")) announce(text(`left-${mark}`));
      if (isOfHold(this.element) || isOfSession(this.element)) {
        for (const echo of all("[data-echo]")) echo.textContent = formatDuration(left);
        // A device that wakes may have skipped the mark.
        const hasWokenLate = left > 0 && left <= ASK_AT && this.shown > ASK_AT && this.shown !== Infinity;
        if (passed(ASK_AT) || hasWokenLate) document.dispatchEvent(new CustomEvent("timerlow"));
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

document.addEventListener("visibilitychange", () => {
  for (const timer of timers.values()) timer.tick();
});

/** Starts the timers in a new part of the page, and adds local times. @param {ParentNode} [part] */
export function startTimers(part = document) {
  for (const element of all("[data-left]", part)) {
    if (element.dataset.left && !timers.has(element)) timers.set(element, new Timer(element));
  }
  for (const time of all("time[data-local]", part)) addLocalTime(time);
  for (const deadline of all("[data-zoned]", part)) omitOwnZone(deadline);
}

/** A deadline needs no time zone for a visitor who is in that zone. @param {HTMLElement} deadline */
function omitOwnZone(deadline) {
  const format = new Intl.DateTimeFormat(document.documentElement.lang === "de" ? "de" : "en-GB", { timeZoneName: "short" });
  const zone = format.formatToParts(Date.parse(deadline.dataset.zoned ?? "") || 0).find((part) => part.type === "timeZoneName")?.value;
  const texts = document.createTreeWalker(deadline, NodeFilter.SHOW_TEXT);
  for (let node; (node = texts.nextNode()); ) node.nodeValue = node.nodeValue?.replace(new RegExp(` ${zone}(?![+-])`), "") ?? "";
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
  time.append(" ", words.replace("{time}", `${day}${two(at.getHours())}:${two(at.getMinutes())}`));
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

/** Sets the remaining time for choosing seats. @param {number} seconds */
export function setSessionTimer(seconds) {
  for (const element of all("[data-session] [data-left]")) timers.get(element)?.start(seconds);
}

/** Whether the timer of the hold has reached 0. */
export function hasHoldExpired() {
  return all("[role=timer]").some((element) => timers.get(element)?.shown === 0);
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
  const [h, m, s] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  return h ? `${h}:${two(m)}:${two(s)}` : `${m}:${two(s)}`;
}

/** "1 min 38 s", as the server writes it. @param {number} seconds */
function formatWithUnits(seconds) {
  return seconds < 60 ? `${seconds}\u00a0s` : `${Math.floor(seconds / 60)}\u00a0min ${two(seconds % 60)}\u00a0s`;
}

/** @param {number} value */
function two(value) {
  return String(value).padStart(2, "0");
}
