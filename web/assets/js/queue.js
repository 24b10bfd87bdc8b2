// The queue page. A queued visitor follows the public status (`queue-place.js`), and loads the page again only for their
// turn or a change that the status cannot show. Other visitors' pages are refreshed periodically.
//
//   <main data-showtime="…" data-stand="waiting" data-place="842" data-renew="5">
//
// When `data-stand` changes, the new page replaces this one, so that nobody has to press anything when their turn
// comes.

import { pollPublic } from "./api.js";
import { all, one } from "./dom.js";
import { notify, showSwitches } from "./notify.js";
import { startTimers } from "./timers.js";
import { backoffDelay, jitterWindow } from "./backoff.js";
import { hasNoTickets } from "./live.js";
import { QueuePlace } from "./queue-place.js";
import { replaceLiveParts, replacePage, fetchPage } from "./refresh.js";
import { leaveIfAdmitted } from "./room.js";
import { showTerms } from "./sale-terms.js";
import { SharedFeed } from "./shared-feed.js";
import { resumeSound, unlockSound } from "./sound.js";
import { counted, number } from "./texts.js";
import { allowSleep, keepAwake } from "./wake-lock.js";

const REFRESH_WITH_FEED = 60; // seconds
const REFRESH_WHEN_CALLED = 10; // seconds; the turn may be taken on another device, which the feed does not show
const SILENCE_MAX = 30; // seconds after which the feed itself gives up a silent stream
const PROMPT_RELOADS = 3; // later ones in a row wait longer: near a sell-out, the details can change back and forth
const REFRESH_WHEN_DUE = 2; // seconds until the next try if the feed says that it is our turn, but the page does not yet

/** @type {SharedFeed | undefined} */
let feed;
/** @type {any} */
let lastStatus; // the status that the page shows
/** @type {ReturnType<typeof setTimeout> | undefined} */
let next;
let failures = 0;
/** @type {QueuePlace | undefined} */
let queued;
/** @type {Record<string, ReturnType<typeof setTimeout> | undefined>} */
const timers = {};
const reloads = { count: 0, at: 0 };

/** Takes the visitor's place from a new page. */
function adoptPage() {
  const main = one("main[data-version]");
  if (queued) queued.isReplaced = true;
  queued = main ? new QueuePlace(main) : undefined;
}

/** The data of the page. `renew` is 0 if it must not reload, and infinite if only a new status makes it reload. */
function queueState() {
  const main = one("main[data-showtime]");
  const { showtime = "", stand: phase = "", place, renew: refresh, onSale } = main?.dataset ?? {};
  const isStill = new URLSearchParams(location.search).has("still");
  const renew = onSale === undefined ? Number(refresh ?? 0) : Infinity;
  return { showtime, phase, place: Number(place ?? 0), renew: isStill ? 0 : renew };
}

/** Schedules a refresh, unless an earlier one is already scheduled. @param {number} seconds */
function scheduleRefresh(seconds) {
  const at = performance.now() + seconds * 1000;
  if (seconds === Infinity || next !== undefined && at > plannedAt) return;
  clearTimeout(next);
  plannedAt = at;
  next = setTimeout(refresh, seconds * 1000);
}
let plannedAt = 0;

/** Whether it is our turn, and the page does not say so yet. @param {ReturnType<typeof queueState>} now */
function isDue({ phase, place }) {
  return ["waiting", "paused", "returns"].includes(phase) && place > 0 && Boolean(lastStatus) && place <= lastStatus.cursor;
}

/** Returns the regular refresh interval in seconds. @param {ReturnType<typeof queueState>} now */
function refreshInterval(now) {
  if (isDue(now)) return REFRESH_WHEN_DUE;
  if (queued) return Infinity;
  if (now.phase === "called") return Math.min(now.renew, REFRESH_WHEN_CALLED);
  // A buyer who missed a call is called next, but has no queue position to compare with the feed's cursor.
  const isNext = now.phase === "waiting" && !now.place;
  return feed?.flows && !isNext ? Math.max(REFRESH_WITH_FEED, now.renew) : now.renew;
}

async function refresh() {
  clearTimeout(next);
  next = undefined;
  const before = queueState();
  if (!before.renew) return;
  // This page may be the response to a form, whose address cannot be read by GET.
  const response = await fetchPage(`/showtimes/${before.showtime}${location.search}`);
  const fresh = response && one("main[data-stand]", response.page);
  // The buyer has gone on to the seats or to an order, in another tab or on another device.
  const isOurs = response?.ok && one("link[href^='/assets/']", response.page); // not a Wi-Fi network's sign-in page
  if (isOurs && !fresh) return location.replace(response.url);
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
  if (fresh.dataset.stand === "admitted") {
    chime();
    notify(before.showtime, one("[data-call]", response.page));
    // Leaving would cut the chime and the notification short.
    setTimeout(leaveIfAdmitted, isSoundOn || document.hidden ? 1500 : 0, response.page);
    return;
  }
  // A valid queue page can still have an error status.
  failures = response.ok ? 0 : failures + 1;
  hideOffline();
  // The join button may have been shown for an opening time that has since changed.
  const isSame = fresh.dataset.stand === queueState().phase && !joins && !(queued && (queued.isOutdated || fresh.dataset.version !== queued.data.version));
  [joins, isMoved] = [false, false];
  if (isSame) {
    replaceLiveParts(response.page);
    const { dataset } = /** @type {HTMLElement} */ (one("main"));
    for (const name of Object.keys(dataset)) delete dataset[name];
    Object.assign(dataset, fresh.dataset);
  } else {
    if (fresh.dataset.stand === "called" || before.phase === "before" && fresh.dataset.stand !== "before") chime();
    replacePage(response.page, response.url + (one("main[data-room]") ? location.hash : ""));
    showSoundSwitch();
    showSwitches();
    if (fresh.dataset.stand === "called") notify(before.showtime, one("main [data-call]"));
  }
  adoptPage();
  if (queued && lastStatus) follow(lastStatus);
  const now = queueState();
  if (!now.renew) {
    feed?.stop();
    feed = undefined;
  } else {
    scheduleRefresh(response.ok ? refreshInterval(now) * (0.8 + Math.random() * 0.4) : backoffDelay(failures, Math.min(now.renew, REFRESH_WITH_FEED)));
  }
}

let shown = Promise.resolve();

/** Shows the statuses in order, although the draw takes a moment to compute. @param {any} status */
function follow(status) {
  const before = lastStatus;
  // A cache may answer with an older status than the stream has sent.
  if (before && status.history === before.history && status.sequence < before.sequence) return;
  lastStatus = status;
  const now = queueState();
  // Refresh immediately when the turn comes. If the page lags behind the feed, the regular interval applies.
  if (isDue(now) && (!before || now.place > before.cursor)) scheduleRefresh(0);
  if (queued) {
    shown = shown.then(showPlace).catch(() => scheduleRefresh(REFRESH_WITH_FEED * Math.random()));
  } else {
    refreshIfChanged(status, before);
    showTerms(status);
  }
  showAvailability(status);
}

async function showPlace() {
  const [place, status, { phase }] = [queued, lastStatus, queueState()];
  if (!place) return;
  await place.show(status);
  if (place.isReplaced) return;
  showAvailability(status);
  if (queueState().phase !== phase) {
    if (phase === "before") chime();
    showSoundSwitch();
    one("main h1")?.setAttribute("tabindex", "-1");
    one("main h1")?.focus({ preventScroll: true });
    if (isDue(queueState())) scheduleRefresh(0);
  }
  if (!place.isOutdated || !place.data.place && status.state !== shownState) timers.reload = void clearTimeout(timers.reload);
  shownState = status.state;
  if (place.isOutdated) timers.reload ??= setTimeout(reload, place.reloadDelay * 1000);
  schedulePoll();
}
let shownState = "";

function reload() {
  timers.reload = undefined;
  if (!queued?.isOutdated) return;
  reloads.count = performance.now() - reloads.at > 2 * REFRESH_WITH_FEED * 1000 ? 1 : reloads.count + 1;
  reloads.at = performance.now();
  scheduleRefresh(reloads.count > PROMPT_RELOADS ? REFRESH_WITH_FEED : 0);
}

/**
 * Plans a poll if the feed's own, which can be a fifth late, would not come in time. Near the turn, a silent stream is
 * not trusted either: a proxy may be holding it back.
 */
function schedulePoll() {
  clearTimeout(timers.poll);
  const delay = queued?.pollDelay ?? Infinity;
  const isNeeded = feed?.flows ? queueState().phase === "waiting" && delay < SILENCE_MAX : delay < 1.2 * lastStatus?.refreshIntervalSeconds;
  if (isNeeded) timers.poll = setTimeout(poll, delay * 1000);
}

/** Reads the status now, without waiting for the feed. @param {number} [failed] attempts in a row */
async function poll(failed = 0) {
  if (!queued) return;
  const response = await pollPublic(`/showtimes/${showtime}/queue`);
  clearTimeout(timers.poll);
  if (!response.ok) {
    timers.poll = setTimeout(() => poll(failed + 1), backoffDelay(failed + 1, response.body.retryAfter ?? REFRESH_WHEN_DUE) * 1000);
    return;
  }
  follow(response.body);
  schedulePoll();
}

/** @param {any} status */
function showAvailability(status) {
  // Only tours load this module. If that fails, the list stays as the page had it.
  if (status.tour) import("./tour.js").then(({ showTour }) => showTour(lastStatus), console.warn);
  if (!queued && status.waiting !== undefined) showWaiting(status.waiting);
  const { supply } = status;
  for (const { category, available, reserved = 0 } of status.availability ?? []) {
    const open = Math.min(available - reserved, supply?.open ?? Infinity);
    for (const element of all("[data-available]")) {
      if (element.dataset.available === category) element.textContent = number(open);
    }
  }
  for (const notice of all("[data-shortage]")) notice.hidden = notice.dataset.shortage !== supply?.shortage;
  // During an upgrade, an older gateway's status lacks the supply.
  const isFull = supply ? Boolean(supply.shortage) : hasNoTickets(status);
  for (const element of all("[data-full]")) element.hidden = !isFull;
  for (const element of all("[data-free]")) element.hidden = isFull;
}

/** Updates the length of the queue for a visitor who has not joined. @param {number} count */
function showWaiting(count) {
  for (const line of all("[data-waiting]")) {
    line.hidden = count === 0;
    line.textContent = counted("waiting", Math.min(count, 2), { count: number(count) });
  }
}

/** For a page that cannot follow the status by itself. @param {any} status @param {any} before */
function refreshIfChanged(status, before) {
  const now = queueState();
  if (!before) {
    // The sale may have ended between the page and the feed's first status.
    if (status.state === "closed" && now.phase !== "closed") scheduleRefresh(Math.random() * jitterWindow(status));
  } else if (before.state === "scheduled" && status.state === "prequeue" && showJoining()) {
    return;
  } else if (status.prequeueAt !== before.prequeueAt || status.opensAt !== before.opensAt) {
    isMoved = true;
    scheduleRefresh(Math.random() * jitterWindow(status));
  } else if (status.state !== before.state || status.message !== before.message) {
    scheduleRefresh(Math.random() * jitterWindow(status)); // affects all clients
  } else if (status.detailsVersion !== before.detailsVersion || now.place && status.cursor !== before.cursor) {
    scheduleRefresh(Math.min(now.renew, REFRESH_WITH_FEED) * (0.5 + Math.random()));
  }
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
  showTerms(lastStatus);
  one("h1", place)?.focus();
  chime();
  scheduleRefresh(REFRESH_WITH_FEED * (0.8 + Math.random() * 0.4));
  return true;
}

/** Reloads once the room has been switched off, which the queue's status does not show. */
function watchRoom() {
  const room = one("main[data-room]")?.dataset.room;
  const seconds = Math.max(10, 2 * (lastStatus?.refreshIntervalSeconds ?? 0)) * (0.8 + Math.random() * 0.4);
  if (room) setTimeout(async () => {
    if ((await pollPublic(`/rooms/${room}/status`)).body.enabled === false) scheduleRefresh(queued?.reloadDelay ?? 0);
    watchRoom();
  }, seconds * 1000);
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

let isSoundOn = false;

document.addEventListener("change", (event) => {
  const box = event.target;
  if (!(box instanceof HTMLInputElement) || !box.matches("[data-sound]")) return;
  isSoundOn = box.checked;
  if (isSoundOn) {
    unlockSound();
    keepAwake(); // a locked phone runs no scripts
  } else {
    allowSleep();
  }
  showSoundSwitch();
  chime(0.3); // a sample, which also shows whether the device is muted
});

function showSoundSwitch() {
  for (const box of all("[data-sound]")) /** @type {HTMLInputElement} */ (box).checked = isSoundOn;
  for (const hint of all("[data-sound-hint]")) hint.hidden = !isSoundOn;
}

/** Plays a three-note chime. */
function chime(loudness = 1) {
  const sound = isSoundOn && resumeSound();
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
showSoundSwitch(); // a browser may restore the ticked box after a reload, but not the permission to play
// A room's visitor has already asked for the site, so they need not ask for a place in the queue as well.
// A browser without cookies comes back from the form to this same page, and must not join again in a loop.
if (document.referrer !== location.href.split("#")[0]) one("form[data-joins-at-once] button")?.click();
// A buyer who has just pressed "Get tickets" goes straight through an empty queue, but not after going back or reloading.
const emptyQueue = one("form[data-joins-from]");
const [arrival] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
if (emptyQueue && arrival?.type === "navigate" && document.referrer.split("?")[0] === location.origin + emptyQueue.dataset.joinsFrom) {
  emptyQueue.querySelector("button")?.click();
}
// Other tabs show this queue in their banner. They ignore the message if nothing changed, as after a reload.
const isIn = ["before", "waiting", "paused", "called"].includes(phase) || queueState().place > 0;
const tabs = new BroadcastChannel("queues");
if (phase !== "lost") tabs.postMessage({ showtime, isIn });
if (first) {
  adoptPage();
  tabs.onmessage = ({ data }) => queued && data.showtime === showtime && !data.isIn && scheduleRefresh(0);
  const onState = (/** @type {boolean} */ connected) => {
    clearTimeout(timers.outage);
    if (!connected) timers.outage = setTimeout(() => scheduleRefresh(0), (queued?.reloadDelay ?? 0) * 1000);
  };
  feed = new SharedFeed(showtime, follow, onState, () => queued?.wantsStream ?? queueState().renew !== Infinity);
  if (!queued) scheduleRefresh(phase === "called" ? refreshInterval(queueState()) : first);
  watchRoom();
  setInterval(() => queued?.updateCountdown(), REFRESH_WITH_FEED * 1000);
  document.addEventListener("timerend", (event) => {
    event.preventDefault();
    if (queued) return queued.updateCountdown();
    if (!isMoved && showJoining()) return;
    const { spread } = /** @type {HTMLElement} */ (event.target).dataset;
    scheduleRefresh(1 + Math.random() * Math.max(Number(spread ?? 0), jitterWindow(lastStatus)));
  });
  // Shows the current state as soon as the page is visible again.
  const catchUp = (/** @type {number} */ seconds) => {
    queued?.updateCountdown();
    if (queued && !failures) setTimeout(poll, seconds * 1000);
    else if (failures || queueState().renew !== Infinity) scheduleRefresh(seconds);
  };
  document.addEventListener("visibilitychange", () => document.hidden || catchUp(Math.random()));
  addEventListener("online", () => catchUp(Math.random() * (1 + jitterWindow(lastStatus))));
}
