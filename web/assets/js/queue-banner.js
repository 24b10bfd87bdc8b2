// The queue banner, which shows the visitor's queue positions on all other pages. Numbers follow the
// feed. When the words have to change, the banner is read again.
//
//   <aside data-turns><div data-turn="waiting" data-of="showtime_…" data-at="842" data-paused="false">

import { all, one } from "./dom.js";
import { notify } from "./notify.js";
import { announce } from "./notices.js";
import { startTimers } from "./timers.js";
import { backoffDelay, jitterWindow } from "./backoff.js";
import { isRough, PeopleAhead } from "./queue-ahead.js";
import { fetchPage } from "./refresh.js";
import { SharedFeed } from "./shared-feed.js";
import { number } from "./texts.js";

const REFRESH_SECONDS = 60; // seconds; the visitor may have left the queue on another device
const REFRESH_WHEN_DUE = 3; // seconds; for the few visitors who are due or missed a call, which the feed does not cover
const RETRY = 5; // seconds at least

const banner = /** @type {HTMLElement} */ (one("[data-turns]"));
/** @type {Map<string, SharedFeed>} */
const feeds = new Map();
/** The last status of each queue. @type {Map<string, any>} */
const known = new Map();
/** @type {ReturnType<typeof setTimeout> | undefined} */
let next;
let plannedAt = 0;
let failures = 0;
let titled = ""; // the current prefix of the page title

/** @param {string} showtime */
function turnOf(showtime) {
  return all("[data-turn]", banner).find((turn) => turn.dataset.of === showtime);
}

/** Schedules a refresh of the banner, unless an earlier one is already scheduled. @param {number} seconds */
export function scheduleRefresh(seconds) {
  const at = performance.now() + seconds * 1000;
  if (seconds === Infinity || next !== undefined && at > plannedAt) return;
  clearTimeout(next);
  plannedAt = at;
  next = setTimeout(refresh, seconds * 1000);
}

/** Returns the regular refresh interval of a banner entry, in seconds. @param {HTMLElement} turn */
function refreshInterval({ dataset: { turn, of = "", at } }) {
  const status = known.get(of);
  if (turn === "unknown") return backoffDelay(failures, RETRY);
  if (turn === "waiting") return Number(at) > (status?.cursor ?? 0) ? REFRESH_SECONDS : REFRESH_WHEN_DUE;
  if (turn === "before") return status?.state === "open" ? status.refreshIntervalSeconds : REFRESH_SECONDS;
  return turn === "called" || turn === "closed" ? REFRESH_SECONDS : Infinity; // the sale may end or reopen
}

async function refresh() {
  next = undefined;
  const own = one("[data-showtime]")?.dataset.showtime;
  const response = await fetchPage(own ? `/turns?except=${own}` : "/turns", { headers: { "Accept-Language": document.documentElement.lang } });
  const fresh = response?.ok ? one("[data-turns]", response.page) : null;
  failures = fresh && !one("[data-turn=unknown]", fresh) ? 0 : failures + 1;
  if (!fresh) return scheduleRefresh(backoffDelay(failures, Math.max(RETRY, response?.retryAfter ?? 0)));
  const calls = all("[data-call]", fresh).filter((call) => !turnOf(call.dataset.of ?? "")?.dataset.call);
  const focused = /** @type {HTMLElement | null | undefined} */ (document.activeElement?.closest("[data-turn]"));
  banner.replaceChildren(...fresh.childNodes);
  adopt();
  if (focused) one("a, button", turnOf(focused.dataset.of ?? "") ?? banner)?.focus({ preventScroll: true });
  for (const call of calls) {
    announce(`${call.dataset.call}. ${call.dataset.callText}`);
    notify(call.dataset.of ?? "", call);
  }
}

/** Subscribes to exactly the queues that the banner currently lists. */
function adopt() {
  const turns = all("[data-turn]", banner);
  banner.hidden = turns.every((turn) => turn.hidden);
  const waiting = turns.filter((turn) => turn.matches("[data-turn=before], [data-turn=waiting]"));
  const wanted = waiting.map((turn) => turn.dataset.of ?? "");
  for (const [showtime, feed] of feeds) {
    if (wanted.includes(showtime)) continue;
    feed.stop();
    feeds.delete(showtime);
    known.delete(showtime);
  }
  for (const showtime of wanted.filter((showtime) => !feeds.has(showtime))) {
    feeds.set(showtime, new SharedFeed(showtime, (status) => follow(showtime, status), () => {}));
  }
  for (const turn of waiting) showCount(turn, known.get(turn.dataset.of ?? ""));
  const call = one("[data-call]", banner)?.dataset.call;
  banner.classList.toggle("called", Boolean(call));
  const title = document.title.startsWith(titled) ? document.title.slice(titled.length) : document.title;
  titled = call ? `${call} · ` : "";
  document.title = titled + title;
  startTimers(banner);
  scheduleRefresh(Math.min(...turns.map(refreshInterval)) * (0.8 + Math.random() * 0.4));
}

/** @type {WeakMap<HTMLElement, PeopleAhead>} */
const counts = new WeakMap();

/** @param {HTMLElement} turn @param {any} status */
function showCount(turn, status) {
  const { of = "", at, aheadAtLoad } = turn.dataset;
  if (!at || !status) return;
  const people = counts.get(turn) ?? new PeopleAhead(of, Number(at), Number(aheadAtLoad));
  counts.set(turn, people);
  const ahead = people.update(status);
  const wording = ahead === 0 ? "next" : isRough(ahead) ? "rough" : "close";
  for (const words of all("[data-wording]", turn)) words.hidden = words.dataset.wording !== wording;
  for (const shown of all("[data-before]", turn)) shown.textContent = number(ahead);
  for (const reason of all("[data-returned]", turn)) reason.hidden = !status.returned;
}

/** @param {string} showtime @param {any} status */
function follow(showtime, status) {
  const [turn, before] = [turnOf(showtime), known.get(showtime)];
  known.set(showtime, status);
  if (!turn) return;
  showCount(turn, status);
  // The first status is compared with the states that the rendered banner implies.
  const usual = turn.dataset.turn === "before" ? ["scheduled", "prequeue"] : [turn.dataset.paused === "true" ? "paused" : "open"];
  const hasChanged = before ? before.state !== status.state : !usual.includes(status.state);
  const isNews = before?.cursor !== status.cursor && Number(turn.dataset.at) <= status.cursor;
  if (isNews) scheduleRefresh(0);
  else if (hasChanged) scheduleRefresh(Math.random() * jitterWindow(status));
}

// Stop the event here: other scripts would treat it as the end of their own timer.
banner.addEventListener("timerend", (event) => {
  event.stopPropagation();
  event.preventDefault();
  /** @type {HTMLElement} */ (event.target).closest("[data-turn]")?.remove();
  adopt();
  scheduleRefresh(2);
});
// Timers may stop while a device sleeps, and another tab may have taken the turn.
document.addEventListener("visibilitychange", () => document.hidden || banner.hidden || scheduleRefresh(Math.random()));
adopt();
