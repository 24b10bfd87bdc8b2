// The sales console of a showtime. Statistics refresh every second, so they are at most two seconds old. Form input is
// preserved.

import { placeParts, readPage } from "./renew.js";

const EVERY = 1; // seconds

async function renew() {
  const fresh = document.hidden ? null : await readPage(location.pathname);
  // If the session has ended, the server sends a page without statistics.
  if (fresh?.ok && fresh.page.querySelector("[data-live=figures]")) placeParts(fresh.page, ["state", "figures", "orders", "course"]);
  else if (fresh && !fresh.ok && fresh.page.querySelector("form[action^='/sign-in']")) location.reload();
  setTimeout(renew, EVERY * 1000);
}

// An undo is offered only once: it must not come back when the page is reloaded.
history.replaceState(null, "", location.pathname);
setTimeout(renew, EVERY * 1000);
