// A notification of the browser when somebody's turn comes, for those who have asked for it. It needs an open page of
// this site: the server pushes nothing.

import { all } from "./dom.js";

const CHOICE = "notify"; // in `localStorage`, so that it holds for all tabs

function isWanted() {
  try {
    return Notification.permission === "granted" && localStorage.getItem(CHOICE) !== null;
  } catch {
    return false; // this browser has no notifications, or no storage
  }
}

/** Shows the switches of the page as they are set, if this browser has notifications. */
export function showSwitches() {
  for (const box of /** @type {HTMLInputElement[]} */ (all("[data-notify]"))) {
    box.checked = isWanted();
    box.closest("label")?.toggleAttribute("hidden", !("Notification" in window && isSecureContext));
  }
}

/**
 * Tells somebody who is looking elsewhere that it is their turn. All tabs do that under one tag, so it shows once.
 * @param {string} showtime
 * @param {HTMLElement | null} call has the words, as `data-call` and `data-call-text`
 */
export async function notify(showtime, call) {
  if (!call || !isWanted() || !document.hidden && document.hasFocus()) return;
  const url = `/showtimes/${showtime}`;
  const [title, options] = [call.dataset.call ?? "", { body: call.dataset.callText, tag: `turn ${showtime}`, data: { url } }];
  try {
    const shown = new Notification(title, options);
    shown.onclick = () => {
      focus();
      shown.close();
    };
  } catch {
    // On Android only a service worker may show one.
    const worker = await navigator.serviceWorker?.getRegistration();
    await worker?.showNotification(title, options).catch(() => {});
  }
}

document.addEventListener("change", async ({ target: box }) => {
  if (!(box instanceof HTMLInputElement) || !box.matches("[data-notify]")) return;
  const isAsked = box.checked;
  const isAllowed = isAsked && await Notification.requestPermission() === "granted";
  try {
    if (isAllowed) localStorage.setItem(CHOICE, "on");
    else localStorage.removeItem(CHOICE);
  } catch {
    // The switch goes back, and the page says why.
  }
  if (isWanted()) navigator.serviceWorker?.register("/sw.js").catch(() => {});
  showSwitches();
  for (const note of all("[data-notify-blocked]")) {
    note.hidden = !isAsked || isWanted();
    note.textContent = note.hidden ? "" : note.dataset.notifyBlocked ?? "";
  }
});
