// Reads the page again and replaces its live parts, so that only the server writes texts. Only elements with
// `data-live="NAME"` are replaced, so everything that was opened, typed or focused stays; unless the new page is about
// something else.

import { startTimers } from "./page.js";

const ANSWER_WITHIN = 10; // seconds

/**
 * Reads a page of this site.
 * @param {string} url
 * @param {RequestInit} [options]
 * @param {number} [within] seconds after which it counts as unanswered
 * @returns {Promise<{page: Document, url: string, ok: boolean, status: number, redirected: boolean, retryAfter: number} | null>}
 *   null if no page came; `retryAfter`: seconds for which the server asks before the next try
 */
export async function readPage(url, options = {}, within = ANSWER_WITHIN) {
  const giveUp = new AbortController();
  const deadline = setTimeout(() => giveUp.abort(), within * 1000);
  try {
    const headers = { Accept: "text/html" };
    const response = await fetch(url, { ...options, headers: { ...headers, ...options.headers }, signal: giveUp.signal });
    if (!/text\/html/.test(response.headers.get("Content-Type") ?? "")) return null;
    const page = new DOMParser().parseFromString(await response.text(), "text/html");
    const retryAfter = response.ok ? 0 : Number(response.headers.get("Retry-After")) || 0;
    const { ok, status, redirected } = response;
    return { page, url: response.url, ok, status, redirected, retryAfter };
  } catch {
    return null;
  } finally {
    clearTimeout(deadline);
  }
}

/** Replaces our live parts by those of another page, or only those with some names. @param {Document} page @param {string[]} [names] */
export function placeParts(page, names) {
  for (const old of document.querySelectorAll("[data-live]")) {
    if (names && !names.includes(old.getAttribute("data-live") ?? "")) continue;
    const fresh = page.querySelector(`[data-live="${old.getAttribute("data-live")}"]`);
    if (!fresh || fresh.innerHTML === old.innerHTML) continue;
    old.replaceChildren(...fresh.childNodes);
    startTimers(old);
  }
  placeTemplates(page);
  document.title = page.title;
}

/**
 * Shows a page about something else. Its `main` replaces ours, and its headline gets the focus. A page that needs other
 * scripts is loaded normally.
 * @param {Document} page
 * @param {string} url
 */
export function placeWhole(page, url) {
  const scripts = (/** @type {Document} */ of) => [...of.querySelectorAll("script[src]")].map((script) => script.getAttribute("src"));
  const [ours, theirs] = [scripts(document), scripts(page)];
  const [main, fresh] = [document.querySelector("main"), page.querySelector("main")];
  if (!main || !fresh || page.body.className !== document.body.className || theirs.some((src) => !ours.includes(src))) {
    location.assign(url);
    return;
  }
  main.replaceWith(fresh);
  placeTemplates(page);
  document.title = page.title;
  startTimers(fresh);
  const headline = fresh.querySelector("h1");
  headline?.setAttribute("tabindex", "-1");
  headline?.focus();
}

/** @param {Document} page */
function placeTemplates(page) {
  for (const fresh of page.querySelectorAll("template[id]")) {
    const old = document.getElementById(fresh.id);
    if (old) old.replaceWith(fresh);
    else document.body.append(fresh);
  }
}
