// The sales console of a showtime. Statistics refresh every second, so they are at most two seconds old. Form input is
// preserved.

import { replaceLiveParts, fetchPage } from "./refresh.js";

const REFRESH_SECONDS = 1; // seconds

async function refresh() {
  const fresh = document.hidden ? null : await fetchPage(location.pathname);
  // If the session has ended, the server sends a page without statistics.
  if (fresh?.ok && fresh.page.querySelector("[data-live=figures]")) replaceLiveParts(fresh.page, ["state", "figures", "orders", "course", "dates"]);
  else if (fresh && !fresh.ok && fresh.page.querySelector("form[action^='/sign-in']")) location.reload();
  setTimeout(refresh, REFRESH_SECONDS * 1000);
}

// An undo is offered only once: it must not come back when the page is reloaded.
history.replaceState(null, "", location.pathname);
setTimeout(refresh, REFRESH_SECONDS * 1000);
