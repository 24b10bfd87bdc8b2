// The form on which buyers prove that they may join. It gives way to the join button once everybody may.

import { jitterWindow } from "./backoff.js";
import { one } from "./dom.js";
import { showTerms } from "./sale-terms.js";
import { SharedFeed } from "./shared-feed.js";

const form = one("[data-entry-form]");

if (form && one("#term-parts")) {
  const showtime = form.dataset.entryForm ?? "";
  let spread = 0;
  let otherRules = 0; // statuses in a row with another rule; the first may come from a cache
  document.addEventListener("entryrule", (event) => {
    const rule = /** @type {CustomEvent<string>} */ (event).detail;
    otherRules = rule === "anybody" || rule === form.dataset.rule ? 0 : otherRules + 1;
    // Another rule needs another form.
    if (otherRules === 2) setTimeout(() => location.assign(`/showtimes/${showtime}/entry`), Math.random() * spread * 1000);
  });
  const follow = (/** @type {any} */ status) => {
    spread = jitterWindow(status);
    showTerms(status);
  };
  new SharedFeed(
    showtime,
    follow,
    () => {},
    () => false,
  );
}
