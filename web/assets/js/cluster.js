// The operators' cluster page. Statistics refresh every two seconds; buttons stay in place and keep the focus.

import { one } from "./dom.js";
import { replaceLiveParts, replacePage, fetchPage } from "./refresh.js";

const REFRESH_SECONDS = 2; // seconds
const MISSED_MAX = 2; // consecutive failed updates after which the statistics are marked as stale

let missed = 0;

/** The names of all live parts of a page. They differ after nodes or groups were added or removed. @param {Document} page */
const parts = (page) => [...page.querySelectorAll("[data-live]")].map((part) => part.getAttribute("data-live")).join();

async function refresh() {
  if (!document.hidden) {
    const fresh = await fetchPage(location.pathname);
    // If the session has ended, the server sends a page without statistics.
    const page = fresh?.ok && fresh.page.querySelector("[data-live=figures]") ? fresh.page : null;
    missed = page ? 0 : missed + 1;
    if (page && parts(page) === parts(document)) replaceLiveParts(page);
    else if (page) {
      // Keep the undo toast when the page is replaced.
      const toast = one(".toast");
      replacePage(page, location.pathname);
      if (toast) one("main")?.append(toast);
    }
    const old = one("[data-old]");
    if (old) old.hidden = missed < MISSED_MAX;
  }
  setTimeout(refresh, REFRESH_SECONDS * 1000);
}

// An undo is offered only once: it must not come back when the page is reloaded.
history.replaceState(null, "", location.pathname);
setTimeout(refresh, REFRESH_SECONDS * 1000);
