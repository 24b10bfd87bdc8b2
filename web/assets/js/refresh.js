// Partial page refresh: fetches the page and replaces its `data-live="NAME"` elements, so that only the server renders
// text. Open, edited and focused elements outside them are preserved, unless the whole page is replaced.

import { startTimers } from "./timers.js";

const TIMEOUT_SECONDS = 10; // seconds

/**
 * Fetches a page of this site.
 * @param {string} url
 * @param {RequestInit} [options]
 * @param {number} [within] the timeout in seconds
 * @returns {Promise<{page: Document, url: string, ok: boolean, status: number, redirected: boolean, retryAfter: number} | null>}
 *   null without an HTML response; `retryAfter`: the `Retry-After` header in seconds
 */
export async function fetchPage(url, options = {}, within = TIMEOUT_SECONDS) {
  const controller = new AbortController();
  const deadline = setTimeout(() => controller.abort(), within * 1000);
  try {
    const headers = { Accept: "text/html" };
    const response = await fetch(url, { ...options, headers: { ...headers, ...options.headers }, signal: controller.signal });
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

/**
 * Replaces the live parts (all, or those in `names`) with those of `page`.
 * @param {Document} page
 * @param {string[]} [names]
 */
export function replaceLiveParts(page, names) {
  for (const old of document.querySelectorAll("[data-live]")) {
    if (names && !names.includes(old.getAttribute("data-live") ?? "")) continue;
    const fresh = page.querySelector(`[data-live="${old.getAttribute("data-live")}"]`);
    if (!fresh || fresh.innerHTML === old.innerHTML) continue;
    // A hidden element stands in for a part that is absent.
    const isSameKind = fresh.hasAttribute("hidden") === old.hasAttribute("hidden");
    if (isSameKind) old.replaceChildren(...fresh.childNodes);
    else old.replaceWith(fresh);
    startTimers(isSameKind ? old : fresh);
  }
  replaceTemplates(page);
  document.title = page.title;
}

/**
 * Replaces `main` with that of `page` and focuses its heading. A page that needs other scripts is loaded normally.
 * @param {Document} page
 * @param {string} url
 */
export function replacePage(page, url) {
  const scripts = (/** @type {Document} */ of) => [...of.querySelectorAll("script[src]")].map((script) => script.getAttribute("src"));
  const [ours, theirs] = [scripts(document), scripts(page)];
  const [main, fresh] = [document.querySelector("main"), page.querySelector("main")];
  if (!main || !fresh || page.body.className !== document.body.className || theirs.some((src) => !ours.includes(src))) {
    location.assign(url);
    return;
  }
  main.replaceWith(fresh);
  replaceTemplates(page);
  document.title = page.title;
  startTimers(fresh);
  const headline = fresh.querySelector("h1");
  headline?.setAttribute("tabindex", "-1");
  headline?.focus();
}

/** @param {Document} page */
function replaceTemplates(page) {
  for (const fresh of page.querySelectorAll("template[id]")) {
    const old = document.getElementById(fresh.id);
    if (old) old.replaceWith(fresh);
    else document.body.append(fresh);
  }
}
