// Shows a queue's public status on the page of a waiting visitor, with the texts of `templates/queue/live.html`.

import { all, one } from "./dom.js";
import { isRough } from "./queue-ahead.js";
import { number } from "./texts.js";
import { startTimers } from "./timers.js";

const SOON = 48; // seconds below which the wait is "less than a minute"

/** @param {string} name */
function find(name) {
  return one(`[data-part="${name}"]`, /** @type {HTMLTemplateElement} */ (one("#queue-parts")).content);
}

/** The HTML of a part. The values must be numbers or other parts. @param {string} name @param {Record<string, string>} [values] */
function part(name, values = {}) {
  return (find(name)?.innerHTML ?? "").replace(/\{(\w+)\}/g, (whole, key) => values[key] ?? whole);
}

/** Both languages have forms for 0, 1 and more. @param {string} name @param {number} count */
function counted(name, count) {
  return part(`${name}-${Math.min(count, 2)}`, { count: number(count) });
}

/** The forms of the texts about people ahead, which have a fourth with "up to". @param {number} ahead */
function formOf(ahead) {
  return isRough(ahead) ? 3 : Math.min(ahead, 2);
}

/** @param {string} selector @param {string} html */
function fill(selector, html) {
  for (const element of all(`main ${selector}`)) if (element.innerHTML !== html) element.innerHTML = html;
}

/** The estimated seconds until the turn, as `QueuePace` defines them. @param {number} ahead @param {any} status */
export function waitSeconds(ahead, { pace, ratePerMinute }) {
  return Math.ceil(60 * Math.max((ahead + 1) / Math.max(1, ratePerMinute), (ahead + 1 - pace.freeCapacity) / pace.perMinute));
}

/** "12 to 19 minutes", as `format_wait` writes it. @param {number} seconds */
function formatWait(seconds) {
  const [low, high] = [Math.floor(seconds / 75), Math.ceil(seconds / 48)];
  const [step, unit] = high <= 60 ? [1, 1] : high <= 180 ? [10, 10] : [60, 1];
  const [from, to] = [Math.max(1, Math.floor(low / step) * unit), Math.max(2, Math.ceil(high / step) * unit)];
  return part(step === 60 ? "wait-hours" : "wait-minutes", { from: number(from), to: number(to) }).replaceAll(" ", "&nbsp;");
}

/** @param {number} ahead @param {any} status */
function estimate(ahead, status) {
  const seconds = waitSeconds(ahead, status);
  const values = { wait: formatWait(seconds) };
  const [lead, reason] = status.pace.stalled
    ? [part("queue-still"), `${part("queue-still-why")} ${seconds < SOON ? "" : part("queue-still-eta", values)}`]
    : [part(seconds < SOON ? "queue-eta-soon" : "queue-eta", values), status.pace.slow && counted("slow", status.pace.maxActive)];
  return `<p class="lead">${lead}</p>${reason ? `<p>${reason}</p>` : ""}`;
}

/**
 * The chances of a place, as `Chances::of` defines them.
 * @param {number} place
 * @param {{chances?: {likelyUntil: number, unlikelyFrom: number | null}}} status
 */
function chanceOf(place, { chances }) {
  if (!chances) return undefined;
  if (place <= chances.likelyUntil) return "likely";
  if (chances.unlikelyFrom === null) return "tooEarly";
  return place < chances.unlikelyFrom ? "uncertain" : "veryUnlikely";
}

/** @param {any} status */
function showTickets({ supply }) {
  if (supply) fill("[data-slot=tickets]", supply.open ? counted("tickets", supply.open) : "");
}

/** Replaces the status card, except for its switches. @param {"waiting" | "paused"} phase */
export function showCard(phase) {
  for (const old of all("main .status > :not(.alerts), main [data-live=joined]")) old.remove();
  one("main .status")?.insertAdjacentHTML("afterbegin", part(phase));
  if (find("sound")) one("[data-sound]")?.nextSibling?.replaceWith(` ${find("sound")?.textContent}`);
}

/** @param {{phase: string, place: number, ahead: number}} position @param {any} status */
export function showPosition({ phase, place, ahead }, status) {
  const text = (/** @type {string} */ name) => part(`${name}-${formOf(ahead)}`, { count: number(ahead) });
  for (const reason of all("main [data-returned]")) reason.hidden = !status.returned;
  for (const bar of all("main progress[data-progress]")) Object.assign(bar, progressOf(place, ahead));
  fill("h1 [data-free]", text("head"));
  fill("[data-slot=title]", text("title"));
  fill("[data-slot=lead]", ahead || phase === "paused" ? text("lead") : "");
  const chance = chanceOf(place, status);
  for (const notice of all("main [data-chance]")) notice.hidden = notice.dataset.chance !== chance;
  showTickets(status);
  if (status.pace) fill("[data-slot=estimate]", chance === "veryUnlikely" ? "" : estimate(ahead, status));
  const title = phase === "waiting" ? find(`title-${formOf(ahead)}`) : one("main h1");
  document.title = `${title?.textContent?.replace("{count}", number(ahead))}${find("show")?.textContent}`;
}

/** Updates the page before the opening. @param {number} place 0 until it is drawn @param {any} status */
export function showPrequeue(place, status) {
  const joined = status.waiting ?? status.joined;
  showTickets(status);
  if (status.maxSeatsPerHold) fill("[data-slot=turn]", counted("turn", status.maxSeatsPerHold));
  if (place && find("place")) fill("[data-live=number]", part("place", { count: number(place) }));
  if (joined > 1) fill("[data-live=joined] .heading", part("people", { count: number(joined) }));
  if (joined > Number(one("main [data-seats]")?.dataset.seats)) fill("[data-seats]", part("not-all"));
}

/** Starts, corrects or removes the countdown to the opening. @param {number} seconds */
export function showCountdown(seconds) {
  fill("[data-live=lead]", seconds < 1 ? "" : part("countdown").replace('data-left="0"', `data-left="${seconds}"`));
  startTimers();
}

/** @param {string | null} message the organiser's text */
export function showMessage(message) {
  const old = one("main [data-live=message]");
  if (!old || (one("p", old)?.textContent ?? "") === (message ?? "")) return;
  old.outerHTML = message ? part("message") : '<div hidden data-live="message"></div>';
  one("main [data-live=message] p")?.append(message ?? "");
}

/** The progress since this tab first saw the place. @param {number} place @param {number} ahead */
function progressOf(place, ahead) {
  const key = `ahead ${location.pathname} ${place}`;
  try {
    const first = Math.max(ahead, Number(sessionStorage.getItem(key)));
    sessionStorage.setItem(key, String(first));
    return { max: first + 1, value: first + 1 - ahead };
  } catch {
    return { max: place, value: place - ahead }; // storage is blocked
  }
}
