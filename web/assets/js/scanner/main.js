// The ticket scanner page. This module connects the inputs (camera, hand scanner, name search) to `Door`, which decides
// each scan, and shows the verdicts.

import { get } from "../api.js";
import { all, one } from "../dom.js";
import { clearAfterSignOut } from "../sign-out.js";
import { number, text } from "../texts.js";
import { keepAwake } from "../wake-lock.js";
import { Camera } from "./camera.js";
import { Door } from "./door.js";
import { signal, unlockSound } from "./feedback.js";
import { listenToHandScanner } from "./hand-scanner.js";
import { storePage } from "./install.js";
import { decodeCode, showtimeOf } from "./offline-list.js";
import { Store } from "./store.js";

const SYNC_INTERVAL_MS = 5000;
const VALID_SHOWN_MS = 2500;
/** The camera reads a code again only after it was out of view for this long. */
const REPEAT_MS = 4000;
const DOOR_LENGTH_MAX = 60;

const element = (/** @type {string} */ id) => /** @type {HTMLElement} */ (one(`#${id}`));
const input = (/** @type {string} */ id) => /** @type {HTMLInputElement} */ (element(id));
const dialog = (/** @type {string} */ id) => /** @type {HTMLDialogElement} */ (element(id));
const isPressed = (/** @type {string} */ id) => element(id).getAttribute("aria-pressed") === "true";
const { showtime = "", former = "", zone } = document.body.dataset;

/** @type {Door} */
let door;
const camera = new Camera(/** @type {HTMLVideoElement} */ (element("video")), onCameraCode, render);
/** When the camera last saw each recent code. @type {Map<string, number>} */
const seenAt = new Map();
/** The latest check-in, while it can be undone. @type {import("./door.js").Scan | null} */
let undoable = null;
/** Scans are decided one after the other. */
let previousScan = Promise.resolve();
/** @type {boolean | undefined} */
let isPageStored;
let hideTimer = 0;

/** A time of day at the venue. @param {string | number} at */
function clock(at) {
  return new Date(at).toLocaleTimeString(document.documentElement.lang, { hour: "2-digit", minute: "2-digit", hourCycle: "h23", timeZone: zone || undefined });
}

/** Sets a text only if it differs, because screen readers announce each change. @param {string} id @param {string} words */
function write(id, words) {
  if (element(id).textContent !== words) element(id).textContent = words;
}

/** @param {string} tag @param {...(string | Node)} children */
function create(tag, ...children) {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}

const hasAccess = () => door.hasAccess();

function warning() {
  if (door.syncError) return text("sync-failed", { reason: door.syncError });
  if (door.store.isBroken) return text("no-storage");
  if (!isSecureContext) return text("no-https");
  if (door.list && !door.list.keys) return text("no-ed25519");
  if (door.state === "offline") return door.list ? text("list-age", { time: clock(door.listAt) }) : text("no-list");
  return isPageStored === false ? text("not-stored") : "";
}

/** Removes the names that are on screen when the device loses its access. */
function forgetAttendees() {
  dialog("search").close();
  element("verdict-name").replaceChildren();
  undoable = null;
}

function render() {
  if (!hasAccess()) forgetAttendees();
  const isReady = hasAccess() && door.name !== "";
  write("door-title", isReady ? door.name : text("title"));
  write("counts", door.counts ? text("counts", { inside: number(door.counts.inside), sold: number(door.counts.sold) }) : "");
  write("counts-over", door.counts && door.counts.inside > door.counts.sold ? text("counts-over") : "");
  write("connection", text(door.state) + (door.pending ? ` · ${text("pending", { count: number(door.pending) })}` : ""));
  write("warning", warning());
  write("stranded-head", text("stranded", { count: number(door.pending) }));
  write("open-conflicts", text("conflicts", { count: number(door.conflicts.length) }));
  element("connection").dataset.state = door.state;
  element("connection").className = door.state === "online" ? "badge on" : "badge";
  element("connection").toggleAttribute("data-offline-ready", Boolean(isPageStored && door.list?.keys));
  element("torch").setAttribute("aria-pressed", String(camera.isTorchOn));
  element("finder").classList.toggle("live", camera.track !== null);
  const shown = {
    "unpaired": !hasAccess() && door.state !== "connecting",
    "stranded": door.pending > 0,
    "door-form": hasAccess() && !door.name,
    "start-camera": !camera.track && (isReady || !hasAccess()),
    "controls": isReady,
    "torch": camera.hasTorch,
    "open-search": !door.key,
    "open-conflicts": door.conflicts.length > 0,
    "undo": undoable !== null,
  };
  for (const [id, isShown] of Object.entries(shown)) element(id).hidden = !isShown;
}

function hideVerdict() {
  element("verdict").hidden = true;
  element("verdict-valid").replaceChildren();
  element("other-scanner").hidden = true;
  document.body.className = "door";
}

/** @param {string} action @param {import("./door.js").Result} decision @param {boolean} isOffline */
function showVerdict(action, { result, pass, ticketType, firstDoor, firstAt, leadBooker }, isOffline) {
  const isValid = result === "valid";
  const isUndecided = ["unchecked", "failed", "nameUnknown"].includes(result);
  const tone = isValid ? action === "in" ? "yes" : "left" : result === "alreadyUsed" ? "again" : "no";
  const since = firstDoor && firstAt ? text("since", { door: firstDoor, time: clock(firstAt) }) : "";
  element("verdict").hidden = false;
  element("verdict").dataset.result = result;
  document.body.className = `door ${tone}`;
  element("verdict-title").textContent = text(isValid ? `valid-${action}` : tone === "again" ? "used" : isUndecided ? "undecided" : "refused");
  element("verdict-reason").textContent = tone === "no" ? text(`reason-${result}`) : since;
  element("verdict-place").textContent = pass ? [...new Set([pass.seat, pass.category])].join(" · ") : isOffline && !isUndecided ? text("checked-offline") : "";
  const [type, condition] = [pass?.ticketTypeName ?? ticketType?.name, pass?.condition ?? ticketType?.condition];
  element("verdict-type").hidden = !type || tone !== "yes";
  element("verdict-type").replaceChildren(create("b", type ?? ""), condition ?? "");
  element("verdict-name").hidden = !leadBooker || tone !== "yes";
  element("verdict-name").replaceChildren(create("b", leadBooker ?? ""), text("check-name"));
  signal(tone === "again" ? "no" : tone, isPressed("sound"));
  clearTimeout(hideTimer);
  // Staff need time to check a condition or a name, so that verdict stays until the next scan.
  if (isValid && !((condition || leadBooker) && tone === "yes")) hideTimer = setTimeout(hideVerdict, VALID_SHOWN_MS);
}

/** Says when a refused ticket is valid. @param {string | undefined} code @param {string} result @param {boolean} isOffline */
async function showValidity(code, result, isOffline) {
  // The next scan detaches this element, so a late answer is not shown for another guest.
  const [line, bytes] = [element("verdict-valid").appendChild(create("span")), decodeCode(code ?? "")];
  const formatIn = (/** @type {string | undefined} */ zone) => new Intl.DateTimeFormat(document.documentElement.lang.replace(/^en$/, "en-GB"), { weekday: "short", day: "numeric", month: "short", hour: "2-digit", minute: "2-digit", timeZone: zone || undefined });
  let when = "";
  if (result === "wrongTime") {
    when = (door.list?.windowsOf(code) ?? []).map(({ from, until }) => formatIn(zone).formatRange(new Date(from), new Date(until))).join("; ");
  } else if (result === "wrongShowtime" && bytes && !isOffline) {
    const { ok, body } = await get(`/showtimes/${showtimeOf(bytes)}`);
    if (!ok) return;
    const [event, about] = await Promise.all([get(`/events/${body.eventId}`), get(`/events/${body.eventId}/about`)]);
    const venue = about.body.venues?.find((/** @type {{venueId: string}} */ it) => it.venueId === body.venueId);
    const [format, start, minutes] = [formatIn(venue?.timeZone ?? zone), Date.parse(body.startsAt), about.body.lengthMinutes];
    when = [event.body.title, minutes >= 24 * 60 ? format.formatRange(start, start + minutes * 60_000) : format.format(start)].filter(Boolean).join(", ");
  }
  if (when) line.textContent = text("valid-on", { when });
}

/** @param {Parameters<Door["scan"]>[0]} wish */
function record(wish) {
  previousScan = previousScan.then(async () => {
    // The previous guest's verdict must not be visible while this one is decided.
    hideVerdict();
    const { scan, result, isOffline } = await door.scan(wish);
    if (result.result === "valid") undoable = scan.action === "in" ? scan : null;
    else if (scan.action !== "undo") undoable = null;
    showVerdict(scan.action, result, isOffline);
    showValidity(scan.code, result.result, isOffline).catch(console.warn);
    render();
  }).catch((error) => {
    console.error(error);
    showVerdict(wish.action, { result: "failed" }, false);
  });
}

const mode = () => isPressed("mode-out") ? "out" : "in";

/** The door and the key in a pairing link of this site. @param {string} link */
function parsePairingLink(link) {
  if (!link.startsWith(`${location.origin}/door/`)) return null;
  const url = new URL(link);
  const fields = new URLSearchParams(url.hash.slice(1));
  const key = fields.get("key");
  const name = fields.get("door");
  return key && name ? { url, key, name } : null;
}

/** Shows the outcome of a pairing, in other colours than a valid ticket. @param {string} outcome @param {string} name */
function showPairing(outcome, name) {
  const isPaired = outcome === "paired";
  showVerdict("out", { result: isPaired ? "valid" : "failed" }, false);
  element("verdict").dataset.result = `pairing-${outcome}`;
  element("verdict-title").textContent = text(isPaired ? "pairing-paired" : "pairing-failed");
  element("verdict-reason").textContent = isPaired ? name : text(`pairing-${outcome}`);
}

/** @param {NonNullable<ReturnType<typeof parsePairingLink>>} link */
async function pair({ url, key, name }) {
  const wasScanning = hasAccess();
  hideVerdict();
  if (url.pathname !== location.pathname) {
    if (!wasScanning) return location.assign(url);
    // A guest could show such a code, so staff must choose to leave. Only this page syncs this performance's scans.
    showPairing(door.pending ? "unsynced" : "other", name);
    element("other-scanner").setAttribute("href", url.href);
    element("other-scanner").hidden = door.pending > 0;
    return;
  }
  if (location.hash) history.replaceState(null, "", location.pathname + location.search);
  const outcome = await door.pair(name, key);
  if (wasScanning) showPairing(outcome, name);
  door.sync();
}

/** Pairs this device if the text is a pairing link, and returns whether it is. @param {string} link */
function tryPairing(link) {
  const parsed = parsePairingLink(link);
  if (parsed) previousScan = previousScan.then(() => pair(parsed)).catch(console.error);
  return parsed !== null;
}

/** @param {string} code */
function onCode(code) {
  // An installed app on an iPhone does not share Safari's storage, so it scans the pairing code itself.
  if (!tryPairing(code) && hasAccess() && door.name) record({ code: code.toUpperCase(), action: mode() });
}

/** @param {string} code */
function onCameraCode(code) {
  const now = performance.now();
  for (const [other, at] of seenAt) if (now - at > REPEAT_MS) seenAt.delete(other);
  if (!seenAt.has(code) && !one("dialog[open]")) onCode(code);
  seenAt.set(code, now);
}

async function startCamera() {
  write("camera-error", "");
  try {
    await camera.start();
  } catch {
    camera.stop();
    write("camera-error", text("no-camera"));
  }
}

async function search() {
  const wanted = input("search-text").value;
  if (decodeCode(wanted.toUpperCase()) || parsePairingLink(wanted)) {
    // A hand scanner has typed into the field.
    dialog("search").close();
    return onCode(wanted);
  }
  const found = await door.search(wanted);
  write("search-status", found ? found.length ? "" : text("nobody") : text("search-failed"));
  element("found").replaceChildren(...(found ?? []).map(({ pass, name, email, transferred, inside }) => {
    const button = create("button", text(`check-${mode()}`));
    button.className = "button less";
    button.onclick = () => {
      dialog("search").close();
      record({ passId: pass.passId, action: mode() });
    };
    const obstacle = transferred ? "transferred" : inside === (mode() === "out") ? "" : inside ? "used" : "reason-notInside";
    const details = create("p", create("b", name ?? email), create("br"), [pass.seat, pass.ticketTypeName].filter(Boolean).join(" · "), create("br"), create("small", name ? email : ""));
    return create("li", details, obstacle ? text(obstacle) : button);
  }));
}

function showConflicts() {
  const newestFirst = [...door.conflicts].sort((a, b) => b.at.localeCompare(a.at));
  element("conflict-list").replaceChildren(...newestFirst.map(({ result, pass, door: name, at, firstDoor, firstAt }) => {
    const entries = [...(firstDoor && firstAt ? [`${firstDoor}, ${clock(firstAt)}`] : []), `${name}, ${clock(at)}`];
    const lines = [...(pass ? [pass.seat] : []), ...entries].flatMap((line) => [create("br"), line]);
    return create("li", create("p", create("b", text(`reason-${result}`)), ...lines));
  }));
  dialog("conflicts").showModal();
}

function listenToControls() {
  /** @param {string} id @param {() => unknown} action */
  const onSubmit = (id, action) => element(id).onsubmit = (event) => {
    event.preventDefault();
    action();
  };
  for (const name of ["click", "keydown"]) document.addEventListener(name, unlockSound);
  for (const name of ["click", "keydown", "visibilitychange"]) document.addEventListener(name, keepAwake);
  keepAwake();
  element("start-camera").onclick = startCamera;
  element("torch").onclick = () => camera.toggleTorch();
  element("sound").onclick = () => element("sound").setAttribute("aria-pressed", String(!isPressed("sound")));
  element("next").onclick = hideVerdict;
  element("open-conflicts").onclick = showConflicts;
  element("open-search").onclick = () => dialog("search").showModal();
  element("undo").onclick = () => {
    if (undoable) record({ code: undoable.code, passId: undoable.passId, action: "undo", undoNonce: undoable.nonce });
  };
  const modes = [element("mode-in"), element("mode-out")];
  for (const button of modes) button.onclick = () => modes.forEach((other) => other.setAttribute("aria-pressed", String(other === button)));
  for (const button of all("dialog [data-dismiss]")) button.onclick = () => button.closest("dialog")?.close();
  // Names do not stay on the device.
  dialog("search").onclose = () => {
    input("search-text").value = "";
    element("found").replaceChildren();
  };
  onSubmit("search-form", search);
  onSubmit("door-form", () => door.configure([...input("door-name").value.replace(/\p{C}/gu, "").trim()].slice(0, DOOR_LENGTH_MAX).join("")));
  listenToHandScanner(onCode);
}

async function sync() {
  // The page after a sign-out in another tab may never have loaded.
  await clearAfterSignOut().catch(console.warn);
  await door.sync();
}

async function main() {
  await clearAfterSignOut().catch(console.warn);
  door = new Door(showtime, await Store.open(showtime, former.split(" ")), render);
  await door.load().catch(console.warn);
  tryPairing(location.href);
  await previousScan;
  listenToControls();
  addEventListener("hashchange", () => tryPairing(location.href));
  addEventListener("online", sync);
  // Phones stop the camera while the page is hidden.
  let wasFilming = false;
  document.addEventListener("visibilitychange", () => {
    if (document.hidden) {
      wasFilming = camera.track !== null;
      camera.stop();
    } else if (wasFilming) startCamera();
  });
  setInterval(sync, SYNC_INTERVAL_MS);
  door.sync();
  isPageStored = await storePage().catch(() => false);
  render();
}

main();
