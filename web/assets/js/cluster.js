// The page for operators: figures are updated every two seconds. Buttons stay in place, and keep the focus.

import { one } from "./dom.js";
import { placeParts, placeWhole, readPage } from "./renew.js";

const EVERY = 2; // seconds
const MISSED_MAX = 2; // failed updates in a row after which the figures are marked as old

let missed = 0;

/** The names of all live parts of a page. They differ after nodes or groups were added or removed. @param {Document} page */
const parts = (page) => [...page.querySelectorAll("[data-live]")].map((part) => part.getAttribute("data-live")).join();

async function renew() {
  if (!document.hidden) {
    const fresh = await readPage(location.pathname);
    // If the session has ended, the server sends a page without figures.
    const page = fresh?.ok && fresh.page.querySelector("[data-live=figures]") ? fresh.page : null;
    missed = page ? 0 : missed + 1;
    if (page && parts(page) === parts(document)) placeParts(page);
    else if (page) {
      // The offer to undo outlasts the change that it is about.
      const toast = one(".toast");
      placeWhole(page, location.pathname);
      if (toast) one("main")?.append(toast);
    }
    const old = one("[data-old]");
    if (old) old.hidden = missed < MISSED_MAX;
  }
  setTimeout(renew, EVERY * 1000);
}

// An undo is offered only once: it must not come back when the page is reloaded.
history.replaceState(null, "", location.pathname);
setTimeout(renew, EVERY * 1000);
