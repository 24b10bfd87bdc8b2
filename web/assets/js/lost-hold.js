// Reports an expired hold in the basket, which is always in view, and offers its seats again.

import { one } from "./dom.js";
import { showError } from "./notices.js";
import { text } from "./texts.js";

/** Returns the seats that this tab last held, after storing new ones. @param {string} showtime @param {string[]} seats @returns {string[]} */
export function rememberSeats(showtime, seats) {
  try {
    if (seats.length) sessionStorage.setItem(`seats ${showtime}`, JSON.stringify(seats));
    return JSON.parse(sessionStorage.getItem(`seats ${showtime}`) ?? "[]");
  } catch {
    return []; // storage is blocked
  }
}

/** @param {string} showtime @param {(id: string) => boolean} isFree @param {(id: string) => void} choose */
export function showLostHold(showtime, isFree, choose) {
  const notice = one("[data-loss]");
  if (!notice) return;
  notice.remove();
  showError(one("strong", notice)?.textContent ?? "");
  const seats = rememberSeats(showtime, []);
  if (!seats.length || !seats.every(isFree)) return;
  const button = Object.assign(document.createElement("button"), { className: "button less", textContent: text("again") });
  button.onclick = () => seats.forEach((id) => choose(id));
  one("#told")?.append(button);
}
