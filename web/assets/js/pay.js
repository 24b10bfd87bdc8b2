// Submits the checkout form with `fetch`, so that the buyer keeps the page and their input if the connection fails or
// the hold expires. Retries are idempotent: each sends the same bytes, which yield one order and one payment.

import { wait } from "./api.js";
import { all, one } from "./dom.js";
import { announce } from "./notices.js";
import { backoffDelay } from "./backoff.js";
import { replaceLiveParts, fetchPage } from "./refresh.js";

const TIMEOUT_SECONDS = 30; // seconds; banks can be slow
const TRIES = 12; // several minutes in total, with backoff
const HOLD_CHECKS = 5; // status checks of an expired hold
const TYPED = "typed"; // in `sessionStorage`: it lasts as long as the tab
const FIELDS = ["name", "email"];

const form = /** @type {HTMLFormElement} */ (one("form[data-paying]"));
/** The request body that has no response yet. @type {URLSearchParams | undefined} */
let sent;
/** Ends the pause before the next try. @type {(() => void) | undefined} */
let retryNow;
let isRefreshing = false;
/** Counts the requests for a new total, so that only the latest response is shown. */
let quotes = 0;

/** @param {string} name */
function field(name) {
  return /** @type {HTMLInputElement | null} */ (one(`input[name=${name}]`, form));
}

function fields() {
  return new URLSearchParams(/** @type {any} */ (new FormData(form)));
}

/** Calls `use` with `sessionStorage`, if the browser allows access. @param {(storage: Storage) => void} use */
function withStorage(use) {
  try {
    use(sessionStorage);
  } catch {
    // The form's buttons still save the input in a cookie.
  }
}

function saveInput() {
  if (field("name")) withStorage((storage) => storage.setItem(TYPED, JSON.stringify(FIELDS.map((name) => field(name)?.value))));
}

/** Labels the order button for the selected payment method. */
function labelButton() {
  const button = one("[data-pay-later]", form);
  const isTransfer = one("input[value=transfer]:checked", form) !== null;
  if (button) button.textContent = (isTransfer ? button.dataset.payLater : button.dataset.payNow) ?? "";
}

// Paying ---------------------------------------------------------------------------------------------------------

async function pay() {
  if (sent) return retryNow?.();
  const body = fields();
  sent = body;
  quotes += 1;
  const button = /** @type {HTMLElement} */ (one("[data-order]", form));
  lock(true);
  /** @type {HTMLDialogElement | null} */ (one("dialog#more-time"))?.close();
  for (let tried = 1; ; tried += 1) {
    button.textContent = button.dataset.busy ?? "";
    button.setAttribute("aria-disabled", "true");
    const response = await fetchPage(form.action, { method: "POST", body }, TIMEOUT_SECONDS);
    if (response && handleResponse(response)) break;
    button.textContent = button.dataset.again ?? "";
    button.removeAttribute("aria-disabled");
    showUnanswered(tried);
    await new Promise((go) => {
      retryNow = () => go(undefined);
      if (tried < TRIES) setTimeout(go, backoffDelay(tried, Math.max(1, response?.retryAfter ?? 0)) * 1000);
    });
    retryNow = undefined;
  }
}

/**
 * Handles the response to a payment attempt.
 * @param {NonNullable<Awaited<ReturnType<typeof fetchPage>>>} response
 * @returns {boolean} false if the payment's outcome is still unknown
 */
function handleResponse({ page, url, status, redirected }) {
  const order = redirected ? url : one("[data-outcome]", page)?.getAttribute("href");
  if (order) {
    withStorage((storage) => storage.removeItem(TYPED));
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
  for (const control of all("input:not([type=hidden]), select, button:not([data-order])", form)) control.toggleAttribute("disabled", isLocked);
}

/** @param {number} tried the number of attempts so far */
function showUnanswered(tried) {
  const notice = /** @type {HTMLElement} */ (one("[data-unanswered]", form));
  notice.hidden = false;
  one("[data-trying]", notice)?.toggleAttribute("hidden", tried >= TRIES);
  one("[data-given-up]", notice)?.toggleAttribute("hidden", tried < TRIES);
  if (tried !== 1 && tried !== TRIES) return;
  notice.parentElement?.scrollIntoView({ block: "nearest" });
  announce(notice.innerText);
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
  replaceLiveParts(page, names);
  labelButton();
  lock(false);
  return true;
}

/**
 * The live parts that depend on the ticket types and the promo code. The payment methods change only if the order
 * becomes free or stops being free.
 * @param {Document} page
 * @param {boolean} withFields whether to include the fields in which the buyer chooses them
 */
function pricedParts(page, withFields) {
  const isFree = (/** @type {ParentNode} */ inside) => one("[name=card][value=free]", inside) !== null;
  return ["summary", "refusal", ...(withFields ? ["choices"] : []), ...(isFree(page) === isFree(form) ? [] : ["methods"])];
}

/**
 * Shows the total for the chosen ticket types and promo code. If that fails, the server refuses to charge any other
 * total than the one that is shown.
 * @param {boolean} isCodeApplied
 */
async function updateTotal(isCodeApplied) {
  const body = fields();
  body.set("go", "look");
  // A code that is still being typed is not tried.
  const promo = field("promo");
  if (promo && !isCodeApplied) body.set("promo", promo.defaultValue);
  const request = ++quotes;
  const response = await fetchPage(form.dataset.aside ?? "", { method: "POST", body });
  if (request !== quotes || sent) return;
  if (!response?.ok || !show(response.page, pricedParts(response.page, isCodeApplied))) return refreshHold();
  if (isCodeApplied) (one("[open] #promo", form) ?? one("[data-choices] summary", form))?.focus();
  if (isCodeApplied) announce(one("#promo-result", form)?.textContent ?? "");
  announce(one(".total", form)?.textContent ?? "");
}

/** Refreshes the checkout after the hold has ended or changed in another tab. Form input is preserved. */
async function refreshHold() {
  if (isRefreshing) return;
  isRefreshing = true;
  for (let tried = 1; tried <= HOLD_CHECKS && !sent; tried += 1) {
    const body = fields();
    body.set("go", "look");
    const response = await fetchPage(form.dataset.aside ?? "", { method: "POST", body });
    if (sent) break;
    if (response && response.status < 500 && response.status !== 429) {
      if (!show(response.page, ["clock", "event", "notice", ...pricedParts(response.page, true)])) {
        location.assign(response.redirected ? response.url : `/showtimes/${form.dataset.showtime}?pay=1`);
        break;
      }
      // The server may end the hold a moment later than the timer.
      if (!one("[role=timer][data-left='0']", form)) break;
    }
    await wait(backoffDelay(tried, Math.max(1, response?.retryAfter ?? 0)));
  }
  isRefreshing = false;
}

// ------------------------------------------------------------------------------------------------------------------

form.addEventListener("submit", (event) => {
  const isCodeApplied = event.submitter?.hasAttribute("data-apply");
  if (event.submitter?.hasAttribute("formaction") && !isCodeApplied) return;
  event.preventDefault();
  if (isCodeApplied) return void updateTotal(true);
  // Enter in a field does not order seats that are no longer held.
  if (one("[data-order]", form)) pay();
});
form.addEventListener("input", saveInput);
form.addEventListener("keydown", (event) => {
  // Enter in the promo code field applies the code instead of paying.
  if (event.key !== "Enter" || event.target !== field("promo")) return;
  event.preventDefault();
  updateTotal(true);
});
form.addEventListener("change", ({ target }) => {
  if (sent) return;
  labelButton();
  if (target instanceof HTMLSelectElement) updateTotal(false);
});
labelButton();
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
  saveInput();
});
form.addEventListener("timerend", (event) => {
  if (!sent && !form.dataset.aside) return;
  event.preventDefault();
  if (!sent) setTimeout(refreshHold, 1000);
});
addEventListener("online", () => retryNow?.());
// A buyer who navigates back to this page may already have paid.
addEventListener("pageshow", (event) => event.persisted && location.reload());

if (form.dataset.aside) {
  document.addEventListener("holdend", (event) => {
    event.preventDefault();
    refreshHold();
  });
  new BroadcastChannel(`basket ${form.dataset.showtime}`).onmessage = refreshHold;
  withStorage((storage) => {
    const typed = JSON.parse(storage.getItem(TYPED) ?? "[]");
    for (const [index, input] of FIELDS.map(field).entries()) {
      // The server-rendered value may be older than the saved input.
      if (input && typed[index] && input.value === input.defaultValue) input.value = typed[index];
    }
  });
}
