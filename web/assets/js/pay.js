// Submits the checkout form with `fetch`, so that the buyer keeps the page and their input if the connection fails or
// the hold expires. Retries are idempotent: each sends the same bytes, which yield one order and one payment.

import { wait } from "./api.js";
import { all, one } from "./dom.js";
import { say } from "./page.js";
import { pauseAfter } from "./pause.js";
import { placeParts, readPage } from "./renew.js";

const ANSWER_WITHIN = 30; // seconds; banks can be slow
const TRIES = 12; // several minutes in total, with backoff
const LOOKS = 5; // status checks of an expired hold
const TYPED = "typed"; // in `sessionStorage`: it lasts as long as the tab
const FIELDS = ["name", "email"];

const form = /** @type {HTMLFormElement} */ (one("form[data-paying]"));
/** The request body that has no response yet. @type {URLSearchParams | undefined} */
let sent;
/** Ends the pause before the next try. @type {(() => void) | undefined} */
let hurry;
let isLooking = false;

/** @param {string} name */
function field(name) {
  return /** @type {HTMLInputElement | null} */ (one(`input[name=${name}]`, form));
}

function fields() {
  return new URLSearchParams(/** @type {any} */ (new FormData(form)));
}

/** Calls `use` with `sessionStorage`, if the browser allows access. @param {(storage: Storage) => void} use */
function stored(use) {
  try {
    use(sessionStorage);
  } catch {
    // The form's buttons still save the input in a cookie.
  }
}

function keepTyped() {
  if (field("name")) stored((storage) => storage.setItem(TYPED, JSON.stringify(FIELDS.map((name) => field(name)?.value))));
}

// Paying ---------------------------------------------------------------------------------------------------------

async function pay() {
  if (sent) return hurry?.();
  const body = fields();
  sent = body;
  const button = /** @type {HTMLElement} */ (one("[data-order]", form));
  lock(true);
  /** @type {HTMLDialogElement | null} */ (one("dialog#more-time"))?.close();
  for (let tried = 1; ; tried += 1) {
    button.textContent = button.dataset.busy ?? "";
    button.setAttribute("aria-disabled", "true");
    const answer = await readPage(form.action, { method: "POST", body }, ANSWER_WITHIN);
    if (answer && settle(answer)) break;
    button.textContent = button.dataset.again ?? "";
    button.removeAttribute("aria-disabled");
    showUnanswered(tried);
    await new Promise((go) => {
      hurry = () => go(undefined);
      if (tried < TRIES) setTimeout(go, pauseAfter(tried, Math.max(1, answer?.retryAfter ?? 0)) * 1000);
    });
    hurry = undefined;
  }
}

/**
 * Handles the response to a payment attempt.
 * @param {NonNullable<Awaited<ReturnType<typeof readPage>>>} answer
 * @returns {boolean} false if the payment's outcome is still unknown
 */
function settle({ page, url, status, redirected }) {
  const order = redirected ? url : one("[data-outcome]", page)?.getAttribute("href");
  if (order) {
    stored((storage) => storage.removeItem(TYPED));
    location.assign(order);
  } else if (status >= 500 || status === 429) {
    return false;
  } else if (show(page)) {
    sent = undefined;
    one("[role=alert]", form)?.focus();
  } else {
    // The response is not a checkout page. Submit the form natively, so that the browser shows that page.
    lock(false);
    form.submit();
  }
  return true;
}

/** Disables the form's fields while a payment may be in flight. @param {boolean} isLocked */
function lock(isLocked) {
  form.toggleAttribute("data-sent", isLocked);
  for (const control of all("input:not([type=hidden]), button:not([data-order])", form)) control.toggleAttribute("disabled", isLocked);
}

/** @param {number} tried the number of attempts so far */
function showUnanswered(tried) {
  const notice = /** @type {HTMLElement} */ (one("[data-unanswered]", form));
  notice.hidden = false;
  one("[data-trying]", notice)?.toggleAttribute("hidden", tried >= TRIES);
  one("[data-given-up]", notice)?.toggleAttribute("hidden", tried < TRIES);
  if (tried !== 1 && tried !== TRIES) return;
  notice.parentElement?.scrollIntoView({ block: "nearest" });
  say(notice.innerText);
}

// Refreshing the checkout ------------------------------------------------------------------------------------------

/**
 * Replaces the live parts (all, or those in `names`) with those of a fetched checkout page.
 * @param {Document} page
 * @param {string[]} [names]
 * @returns {boolean} false if the page is no checkout
 */
function show(page, names) {
  const fresh = one("form[data-aside]", page);
  if (!fresh) return false;
  /** @type {HTMLDialogElement | null} */ (one("dialog#more-time"))?.close();
  form.setAttribute("action", fresh.getAttribute("action") ?? "");
  placeParts(page, names);
  lock(false);
  return true;
}

/** Refreshes the checkout after the hold has ended or changed in another tab. Form input is preserved. */
async function look() {
  if (isLooking) return;
  isLooking = true;
  for (let tried = 1; tried <= LOOKS && !sent; tried += 1) {
    const body = fields();
    body.set("go", "look");
    const answer = await readPage(form.dataset.aside ?? "", { method: "POST", body });
    if (sent) break;
    if (answer && answer.status < 500 && answer.status !== 429) {
      if (!show(answer.page, ["clock", "head", "notice", "summary"])) {
        location.assign(answer.redirected ? answer.url : `/showtimes/${form.dataset.showtime}?pay=1`);
        break;
      }
      // The server may end the hold a moment later than the timer.
      if (!one("[role=timer][data-left='0']", form)) break;
    }
    await wait(pauseAfter(tried, Math.max(1, answer?.retryAfter ?? 0)));
  }
  isLooking = false;
}

// ------------------------------------------------------------------------------------------------------------------

form.addEventListener("submit", (event) => {
  if (event.submitter?.hasAttribute("formaction")) return;
  event.preventDefault();
  // Enter in a field does not order seats that are no longer held.
  if (one("[data-order]", form)) pay();
});
form.addEventListener("input", keepTyped);
form.addEventListener("click", ({ target }) => {
  const email = field("email");
  if (!(target instanceof HTMLElement) || !target.dataset.meant || !email) return;
  email.value = target.dataset.meant;
  email.removeAttribute("aria-invalid");
  email.removeAttribute("aria-describedby");
  one("a[href='#email']", form)?.closest("li")?.remove();
  if (!one("[data-live=fields] [role=alert] li", form)) one("[data-live=fields] [role=alert]", form)?.remove();
  for (const gone of [target, one("#email-error", form)]) gone?.remove();
  email.focus();
  keepTyped();
});
form.addEventListener("timerend", (event) => {
  if (!sent && !form.dataset.aside) return;
  event.preventDefault();
  if (!sent) setTimeout(look, 1000);
});
addEventListener("online", () => hurry?.());
// A buyer who navigates back to this page may already have paid.
addEventListener("pageshow", (event) => event.persisted && location.reload());

if (form.dataset.aside) {
  document.addEventListener("holdend", (event) => {
    event.preventDefault();
    look();
  });
  new BroadcastChannel(`basket ${form.dataset.showtime}`).onmessage = look;
  stored((storage) => {
    const typed = JSON.parse(storage.getItem(TYPED) ?? "[]");
    for (const [index, input] of FIELDS.map(field).entries()) {
      // The server-rendered value may be older than the saved input.
      if (input && typed[index] && input.value === input.defaultValue) input.value = typed[index];
    }
  });
}
