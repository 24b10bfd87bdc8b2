// Opt-in browser notification when it is the visitor's turn. It needs an open page of this site: there is no Web Push.

import { all } from "./dom.js";

const CHOICE = "notify"; // `localStorage` key, shared by all tabs

function isWanted() {
  try {
    return Notification.permission === "granted" && localStorage.getItem(CHOICE) !== null;
  } catch {
    return false; // this browser has no notifications, or no storage
  }
}

/** Shows the notification switches in their current state, if the browser supports notifications. */
export function showSwitches() {
  for (const box of /** @type {HTMLInputElement[]} */ (all("[data-notify]"))) {
    box.checked = isWanted();
    box.closest("label")?.toggleAttribute("hidden", !("Notification" in window && isSecureContext));
  }
}

/**
 * Notifies the visitor of their turn unless the page has the focus. All tabs use one tag, which prevents duplicates.
 * @param {string} showtime
 * @param {HTMLElement | null} call has the title and body in `data-call` and `data-call-text`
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
    // Storage is unavailable: the code below resets the switch and shows a note.
  }
  if (isWanted()) navigator.serviceWorker?.register("/sw.js").catch(() => {});
  showSwitches();
  for (const note of all("[data-notify-blocked]")) {
    note.hidden = !isAsked || isWanted();
    note.textContent = note.hidden ? "" : note.dataset.notifyBlocked ?? "";
  }
});
