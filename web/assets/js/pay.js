// The form that pays. It is sent from here, so that the buyer stays on the page, with all that was typed, when the
// connection fails or time runs out. Every try sends the same bytes, which the server takes as one order and one payment.

import { wait } from "./api.js";
import { all, one } from "./dom.js";
import { say } from "./page.js";
import { pauseAfter } from "./pause.js";
import { placeParts, readPage } from "./renew.js";

const ANSWER_WITHIN = 30; // seconds; a bank may take its time
const TRIES = 12; // with their pauses they last some minutes
const LOOKS = 5; // at a hold whose time is over
const TYPED = "typed"; // in `sessionStorage`: it lasts as long as the tab
const FIELDS = ["name", "email"];

const form = /** @type {HTMLFormElement} */ (one("form[data-paying]"));
/** What was sent and has no answer yet. @type {URLSearchParams | undefined} */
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

/** Does something with the storage of this tab, if the browser allows it. @param {(storage: Storage) => void} use */
function stored(use) {
  try {
    use(sessionStorage);
  } catch {
    // The buttons of the form still keep what was typed, in a cookie.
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
 * Goes on as the answer says.
 * @param {NonNullable<Awaited<ReturnType<typeof readPage>>>} answer
 * @returns {boolean} false if it tells nothing about the payment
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
    // The answer is another kind of page. The browser gets the same one.
    lock(false);
    form.submit();
  }
  return true;
}

/** While a payment may be under way, nothing that it was sent with can be changed. @param {boolean} isLocked */
function lock(isLocked) {
  form.toggleAttribute("data-sent", isLocked);
  for (const control of all("input:not([type=hidden]), button:not([data-order])", form)) control.toggleAttribute("disabled", isLocked);
}

/** @param {number} tried how often */
function showUnanswered(tried) {
  const notice = /** @type {HTMLElement} */ (one("[data-unanswered]", form));
  notice.hidden = false;
  one("[data-trying]", notice)?.toggleAttribute("hidden", tried >= TRIES);
  one("[data-given-up]", notice)?.toggleAttribute("hidden", tried < TRIES);
  if (tried !== 1 && tried !== TRIES) return;
  notice.parentElement?.scrollIntoView({ block: "nearest" });
  say(notice.innerText);
}

// The checkout as it stands now ------------------------------------------------------------------------------------

/**
 * Takes the parts of another checkout, or only those with some names.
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

/** The hold has ended, or changed in another tab: shows how it stands, and leaves the fields alone. */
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
// Whoever comes back to this page may have paid.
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
      // What the server has put there may be older.
      if (input && typed[index] && input.value === input.defaultValue) input.value = typed[index];
    }
  });
}
