// The queue: numbers are updated from the live feed. Texts come with the page, which is refreshed periodically.
//
//   <main data-showtime="…" data-stand="waiting" data-place="842" data-renew="5">
//
// When `data-stand` changes, the new page replaces this one, so that nobody has to press anything when their turn
// comes.

import { all, one } from "./dom.js";
import { notify, showSwitches } from "./notify.js";
import { startTimers } from "./timers.js";
import { backoffDelay, jitterWindow } from "./backoff.js";
import { hasNoTickets } from "./live.js";
import { replaceLiveParts, replacePage, fetchPage } from "./refresh.js";
import { SharedFeed } from "./shared-feed.js";
import { number } from "./texts.js";

const REFRESH_WITH_FEED = 60; // seconds; the estimated wait is a text, and changes slowly
const NEAR_POSITIONS = 10;
const REFRESH_WHEN_DUE = 2; // seconds until the next try if the feed says that it is our turn, but the page does not yet

/** @type {SharedFeed | undefined} */
let feed;
/** @type {any} */
let lastStatus; // the status that the page shows
/** @type {ReturnType<typeof setTimeout> | undefined} */
let next;
let failures = 0;

/** The data of the page. `renew` is 0 if it must not reload. */
function queueState() {
  const main = one("main[data-showtime]");
  const { showtime = "", stand: phase = "", place, renew: refresh } = main?.dataset ?? {};
  const isStill = new URLSearchParams(location.search).has("still");
  return { showtime, phase, place: Number(place ?? 0), renew: isStill ? 0 : Number(refresh ?? 0) };
}

/** Schedules a refresh, unless an earlier one is already scheduled. @param {number} seconds */
function scheduleRefresh(seconds) {
  const at = performance.now() + seconds * 1000;
  if (next !== undefined && at > plannedAt) return;
  clearTimeout(next);
  plannedAt = at;
  next = setTimeout(refresh, seconds * 1000);
}
let plannedAt = 0;

/** Whether it is our turn, and the page does not say so yet. @param {ReturnType<typeof queueState>} now */
function isDue({ phase, place }) {
  return ["waiting", "returns"].includes(phase) && place > 0 && Boolean(lastStatus) && place <= lastStatus.cursor;
}

/** Returns the regular refresh interval in seconds. @param {ReturnType<typeof queueState>} now */
function refreshInterval(now) {
  if (isDue(now)) return REFRESH_WHEN_DUE;
  // A buyer who missed a call is called next, but has no queue position to compare with the feed's cursor.
  const isNext = now.phase === "waiting" && !now.place;
  // The feed does not report when the last held tickets are sold, which the first in the queue should see promptly.
  const maySellOut = hasNoTickets(lastStatus) && now.phase === "waiting" && now.place - lastStatus.cursor <= NEAR_POSITIONS;
  return feed?.flows && !isNext && !maySellOut ? Math.max(REFRESH_WITH_FEED, now.renew) : now.renew;
}

async function refresh() {
  clearTimeout(next);
  next = undefined;
  const before = queueState();
  if (!before.renew) return;
  // This page may be the response to a form, whose address cannot be read by GET.
  const response = await fetchPage(`/showtimes/${before.showtime}${location.search}`);
  const fresh = response && one("main[data-stand]", response.page);
  if (!response || !fresh) {
    failures += 1;
    // Never retry faster than the normal polling interval.
    const usual = Math.min(refreshInterval(before), lastStatus?.refreshIntervalSeconds ?? 5);
    // Cap the backoff for called buyers: they must find out quickly, and only a few are called at a time.
    const pause = backoffDelay(isDue(before) ? Math.min(failures, 2) : failures, Math.max(usual, response?.retryAfter ?? 0));
    // A single failure is not reported.
    if (failures > 1) showOffline(pause);
    scheduleRefresh(pause);
    return;
  }
  // A valid queue page can still have an error status.
  failures = response.ok ? 0 : failures + 1;
  hideOffline();
  // The join button may have been shown for an opening time that has since changed.
  const isSame = fresh.dataset.stand === before.phase && !joins;
  [joins, isMoved] = [false, false];
  if (isSame) {
    replaceLiveParts(response.page);
    Object.assign(/** @type {HTMLElement} */ (one("main")).dataset, fresh.dataset);
  } else {
    if (fresh.dataset.stand === "called" || before.phase === "before") chime();
    replacePage(response.page, response.url);
    for (const box of all("[data-sound]")) /** @type {HTMLInputElement} */ (box).checked = sound !== undefined;
    showSwitches();
    if (fresh.dataset.stand === "called") notify(before.showtime, one("main [data-call]"));
  }
  const now = queueState();
  if (!now.renew) {
    feed?.stop();
    feed = undefined;
  } else {
    scheduleRefresh(response.ok ? refreshInterval(now) * (0.8 + Math.random() * 0.4) : backoffDelay(failures, now.renew));
  }
}

/** Updates the numbers, and reads the page again if the texts around them have to change. @param {any} status */
function follow(status) {
  const now = queueState();
  const { place } = now;
  const before = lastStatus;
  lastStatus = status;
  const ahead = Math.max(0, place - status.cursor - 1);
  if (place) for (const bar of all("progress[data-progress]")) bar.setAttribute("value", String(place - ahead));
  if (place) for (const element of all("[data-ahead]")) element.textContent = number(ahead);
  for (const { category, available } of status.availability ?? []) {
    for (const element of all("[data-available]")) {
      if (element.dataset.available === category) element.textContent = number(available);
    }
  }
  const isFull = hasNoTickets(status);
  for (const element of all("[data-full]")) element.hidden = !isFull;
  for (const element of all("[data-free]")) element.hidden = isFull;
  if (isDue(now)) {
    // Refresh immediately when the turn comes. If the page lags behind the feed, the regular interval applies.
    if (!before || place > before.cursor) scheduleRefresh(0);
  } else if (!before) {
    // The sale may have ended between the page and the feed's first status.
    if (status.state === "closed" && now.phase !== "closed") scheduleRefresh(Math.random() * jitterWindow(status));
  } else if (before.state === "scheduled" && status.state === "prequeue" && showJoining()) {
    return;
  } else if (status.prequeueAt !== before.prequeueAt || status.opensAt !== before.opensAt) {
    isMoved = true;
    scheduleRefresh(Math.random() * jitterWindow(status));
  } else if (status.state !== before.state || status.message !== before.message) {
    scheduleRefresh(Math.random() * jitterWindow(status)); // affects all clients
  } else if (place && !status.rateAchieved !== !before.rateAchieved) {
    scheduleRefresh(1 + Math.random() * status.refreshIntervalSeconds); // the queue stalled or resumed
  } else if (place && pluralForm(ahead) !== pluralForm(place - before.cursor - 1)) {
    scheduleRefresh(ahead < 3 ? 0 : now.renew); // "1 person", no longer "2 people"
  }
  if (isFull && now.renew) scheduleRefresh(refreshInterval(now));
}

const plurals = new Intl.PluralRules(document.documentElement.lang || "en");

/** The plural form that the language uses for a count. @param {number} count */
function pluralForm(count) {
  return plurals.select(Math.max(0, count));
}

let isMoved = false; // whether the countdown's target time has changed
let joins = false; // whether the pre-rendered join button is shown

/**
 * Shows the pre-rendered join button when the queue opens, so that all visitors get it at the same moment and without
 * a request.
 */
function showJoining() {
  if (joins) return true;
  const template = document.getElementById("joining");
  const place = template?.parentElement;
  if (!(template instanceof HTMLTemplateElement) || !place) return false;
  // The time left was rounded up to a second, so the server lets people join by now.
  joins = true;
  place.replaceChildren(template.content.cloneNode(true));
  one("h1", place)?.focus();
  chime();
  scheduleRefresh(REFRESH_WITH_FEED * (0.8 + Math.random() * 0.4));
  return true;
}

// No connection ------------------------------------------------------------------------------------------------

/** Shows a notice that the queue position is kept while the server is unreachable. @param {number} retryIn seconds */
function showOffline(retryIn) {
  hideOffline();
  const template = document.getElementById("lost");
  if (!(template instanceof HTMLTemplateElement)) return;
  const notice = document.createElement("div");
  notice.id = "is-lost";
  notice.append(template.content.cloneNode(true));
  for (const timer of all("[data-left]", notice)) timer.dataset.left = String(Math.round(retryIn));
  one("[data-retry]", notice)?.addEventListener("click", () => scheduleRefresh(0));
  one("main")?.prepend(notice);
  startTimers(notice);
}

function hideOffline() {
  document.getElementById("is-lost")?.remove();
}

// The sound ------------------------------------------------------------------------------------------------------

/** @type {AudioContext | undefined} */
let sound; // browsers allow it only after a click; undefined while the sound is off

document.addEventListener("change", (event) => {
  const box = event.target;
  if (!(box instanceof HTMLInputElement) || !box.matches("[data-sound]")) return;
  sound?.close();
  sound = box.checked ? new AudioContext() : undefined;
  chime(0.3); // a sample, which also shows whether the device is muted
});

/** Plays a three-note chime. */
function chime(loudness = 1) {
  if (!sound) return;
  for (const [index, pitch] of [523, 659, 784].entries()) {
    const at = sound.currentTime + index * 0.35;
    const [note, volume] = [sound.createOscillator(), sound.createGain()];
    note.frequency.value = pitch;
    volume.gain.setValueAtTime(0.4 * loudness, at);
    volume.gain.exponentialRampToValueAtTime(0.001, at + 1);
    note.connect(volume).connect(sound.destination);
    note.start(at);
    note.stop(at + 1);
  }
}

// ------------------------------------------------------------------------------------------------------------------

const { showtime, phase, renew: first } = queueState();
showSwitches();
// A room's visitor has already asked for the site, so they need not ask for a place in the queue as well.
// A browser without cookies comes back from the form to this same page, and must not join again in a loop.
if (document.referrer !== location.href) one("form[data-joins-at-once] button")?.click();
// A buyer who has just pressed "Get tickets" goes straight through an empty queue, but not after going back or reloading.
const emptyQueue = one("form[data-joins-from]");
const [arrival] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
if (emptyQueue && arrival?.type === "navigate" && document.referrer.split("?")[0] === location.origin + emptyQueue.dataset.joinsFrom) {
  emptyQueue.querySelector("button")?.click();
}
// Other tabs show this queue in their banner. They ignore the message if nothing changed, as after a reload.
const isIn = ["before", "waiting", "paused", "called"].includes(phase) || queueState().place > 0;
if (phase !== "lost") new BroadcastChannel("queues").postMessage({ showtime, isIn });
if (first) {
  feed = new SharedFeed(showtime, follow, (connected) => connected || scheduleRefresh(0));
  scheduleRefresh(first);
  document.addEventListener("timerend", (event) => {
    event.preventDefault();
    if (!isMoved && showJoining()) return;
    const { spread } = /** @type {HTMLElement} */ (event.target).dataset;
    scheduleRefresh(1 + Math.random() * Math.max(Number(spread ?? 0), jitterWindow(lastStatus)));
  });
  // Shows the current state as soon as the page is visible again.
  document.addEventListener("visibilitychange", () => document.hidden || scheduleRefresh(Math.random()));
  addEventListener("online", () => scheduleRefresh(Math.random() * (1 + jitterWindow(lastStatus))));
}
