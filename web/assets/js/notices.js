// Error notices, and announcements for screen readers.

import { one } from "./dom.js";

const ANNOUNCEMENT_TTL = 10; // seconds after which an announcement is removed, so that nobody reads it later

/** Announces something to people who use a screen reader, after other announcements. @param {string} words */
export function announce(words) {
  const line = document.createElement("p");
  line.textContent = words;
  if (words) one("[data-say]")?.append(line);
  setTimeout(() => line.remove(), ANNOUNCEMENT_TTL * 1000);
}

/**
 * Shows an error where people look: in the basket, which is always in view, or else with the notices of the page. It
 * stays until the next one. @param {string} words
 */
export function showError(words) {
  one("#told")?.remove();
  if (!words) return;
  const notice = document.createElement("p");
  notice.id = "told";
  notice.className = "notice warn";
  notice.textContent = words;
  (one(".basket") ?? one("[data-live=notice]"))?.prepend(notice);
  notice.scrollIntoView({ block: "nearest" });
  announce(words);
}

/** Removes an error, unless another one has replaced it. @param {string} words */
export function clearError(words) {
  if (one("#told")?.textContent === words) showError("");
}
