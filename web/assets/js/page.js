// The script of every page: starts the timers, extends or leaves a hold, and handles the common buttons.

import { change, get } from "./api.js";
import { all, one } from "./dom.js";
import { announce, showError } from "./notices.js";
import { text } from "./texts.js";
import { hasHoldExpired, setHoldTimer, setSessionTimer, startTimers } from "./timers.js";

// This class makes the style sheet hide the no-JavaScript fallbacks.
document.documentElement.classList.add("running");

/** Updates the hold's expiry from a response. @param {import("./api.js").ApiResponse} response */
function syncHoldExpiry({ body, secondsTo }) {
  setHoldTimer(secondsTo(body.expiresAt));
  one("form[data-paying] input[name=until]")?.setAttribute("value", String(Date.parse(body.expiresAt)));
}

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
  location.assign(`${showtimeUrl()}?pay=${hasHoldExpired() ? "late" : "1"}`);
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
    setSessionTimer(response.secondsTo(response.body.expiresAt));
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

document.addEventListener("timerlow", offerMoreTime);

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
  } else if (button.dataset.useEmail) {
    const field = /** @type {HTMLInputElement} */ (one("#email"));
    field.value = button.dataset.useEmail;
    for (const name of ["aria-invalid", "aria-describedby"]) field.removeAttribute(name);
    button.closest(".error")?.remove();
    field.focus();
  } else if (button.dataset.tick) {
    for (const box of button.closest("fieldset")?.querySelectorAll("input") ?? []) box.checked = button.dataset.tick === "all";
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
  const field = /** @type {HTMLInputElement | HTMLOutputElement | null} */ (one(button.dataset.copy ?? ""));
  if (!field) return;
  if ("select" in field) field.select();
  else getSelection()?.selectAllChildren(field);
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

// A sign-out in another tab has cleared the local storage.
addEventListener("storage", ({ key }) => {
  if (key === null) sessionStorage.clear();
});

// Scripts that few pages need are loaded only there.
if (document.cookie.includes("signed-out=1")) import("./sign-out.js").then(({ finishSignOut }) => finishSignOut());
if (one("form[data-paying]")) import("./pay.js");
const catalogue = one("[data-price-interval]");
if (catalogue) import("./catalogue-prices.js").then(({ followPrices }) => followPrices(Number(catalogue.dataset.priceInterval)));
if (one("[data-turn]")) import("./queue-banner.js");
// A queue may be joined or left in another tab.
if (one("[data-turns]")) {
  new BroadcastChannel("queues").onmessage = async ({ data: { showtime, isIn } }) => {
    const isShown = all("[data-turn]").some((turn) => turn.dataset.of === showtime);
    if (isIn !== isShown && one("[data-showtime]")?.dataset.showtime !== showtime) (await import("./queue-banner.js")).scheduleRefresh(0);
  };
}
