// Submits the box office form in the background, one action after another, and shows the response's parts. A clerk can
// therefore work ahead of the server. If an action fails, the ones behind it are dropped.

import { all, one } from "../dom.js";
import { showError } from "../notices.js";
import { text } from "../texts.js";

const TIMEOUT = 20_000; // milliseconds; the server gives up earlier

/** @typedef {HTMLInputElement | HTMLSelectElement} Field */

export class Submitter {
  /** @param {HTMLFormElement} form @param {(isCompleted: boolean) => void} onResponse @param {() => void} onIdle */
  constructor(form, onResponse, onIdle) {
    this.form = form;
    this.onResponse = onResponse;
    this.onIdle = onIdle;
    /** @type {(() => Promise<void> | void)[]} */
    this.queue = [];
    this.isIdle = true;
    this.isReplacing = false; // removing a focused field makes some browsers fire its events
  }

  /**
   * Submits a form with the values that it has when the earlier actions are done.
   * @param {Record<string, string>} extra the pressed button
   * @param {string | null} [action]
   * @param {HTMLFormElement} [source]
   */
  send(extra, action = null, source = this.form) {
    // The basket that a payment was meant for may be gone by then, for example after a double click.
    const needsBasket = Boolean(action) || /^(cash|terminal|invoice|remove|all|update)/.test(extra.do ?? "");
    const isStale = () => !source.isConnected || needsBasket && !one("[name=hold]", this.form);
    this.queue.push(() => (isStale() ? undefined : this.post(action ?? source.getAttribute("action") ?? "", source, extra)));
    if (this.isIdle) this.run();
  }

  /** Does something as soon as the actions so far have succeeded. @param {() => void} step */
  afterwards(step) {
    if (this.isIdle) return step();
    this.queue.push(() => {
      // What the step submits goes before the later steps.
      const later = this.queue.splice(0);
      step();
      this.queue.push(...later);
    });
  }

  async run() {
    this.isIdle = false;
    this.form.setAttribute("aria-busy", "true");
    for (let step = this.queue.shift(); step; step = this.queue.shift()) await step();
    this.isIdle = true;
    this.form.removeAttribute("aria-busy");
    this.onIdle();
  }

  /** @param {string} url @param {HTMLFormElement} source @param {Record<string, string>} extra */
  async post(url, source, extra) {
    const sent = this.values();
    const body = new URLSearchParams([.../** @type {Iterable<string[]>} */ (new FormData(source)), ...Object.entries(extra)]);
    const abort = new AbortController();
    const timer = setTimeout(() => abort.abort(), TIMEOUT);
    try {
      const response = await fetch(url, { method: "POST", body, headers: { accept: "text/html" }, signal: abort.signal });
      // The address has the basket, so the clerk can go on after signing in again.
      if (response.status === 401) return location.reload();
      const page = new DOMParser().parseFromString(await response.text(), "text/html");
      if (!one("#basket", page)) {
        // The server has answered with an error page, whose heading names the reason.
        const reason = one("main h1", page)?.textContent;
        if (!reason || response.status >= 500) throw new Error(`no basket in the response with status ${response.status}`);
        this.queue.length = 0;
        return showError(reason);
      }
      this.show(page, sent, response.redirected);
      if (!response.ok) this.queue.length = 0;
      this.onResponse(response.redirected); // only a completed order redirects
    } catch {
      // The form keeps its key, so pressing the same button again repeats this request.
      this.queue.length = 0;
      showError(text("offline"));
    } finally {
      clearTimeout(timer);
    }
  }

  /** What the clerk has entered, by the id of the field. */
  values() {
    const fields = /** @type {Field[]} */ (all("input[id], select[id]", this.form));
    return new Map(fields.map((field) => [field.id, isChoice(field) ? field.checked : field.value]));
  }

  /**
   * Replaces the parts, but keeps the focus, the scroll position and what was entered since the request was sent.
   * @param {Document} page
   * @param {Map<string, string | boolean>} sent
   * @param {boolean} isCompleted
   */
  show(page, sent, isCompleted) {
    const entered = [...this.values()].filter(([id, value]) => value !== sent.get(id));
    const focused = document.activeElement;
    const [open, scrolled] = [all("details[open]", this.form).map((it) => it.id), one("#lines")?.scrollTop ?? 0];
    this.isReplacing = true;
    for (const part of all("[data-part]")) part.replaceWith(one(`[data-part=${part.dataset.part}]`, page) ?? part);
    this.isReplacing = false;
    for (const [id, value] of entered) {
      const field = /** @type {Field | null} */ (document.getElementById(id));
      if (field) Object.assign(field, typeof value === "boolean" ? { checked: value } : { value });
    }
    for (const id of open) document.getElementById(id)?.setAttribute("open", "");
    one("#lines")?.scrollTo(0, isCompleted ? 0 : scrolled);
    history.replaceState(null, "", one("#basket")?.dataset.url);

    const same = focused?.isConnected ? focused : document.getElementById(focused?.id ?? "");
    const kept = same instanceof HTMLElement && same !== document.body ? same : one("#basket");
    const next = one("[autofocus]", this.form) ?? (isCompleted ? one("[data-first]") : null) ?? kept;
    next?.focus({ preventScroll: next === kept });
    if (next instanceof HTMLInputElement && next.type === "text") next.setSelectionRange(next === kept ? next.value.length : 0, next.value.length);
    if (!one("[autofocus]", this.form)) one(".notice[role=alert]", this.form)?.scrollIntoView({ block: "nearest" });
  }
}

/** @param {Field} field @returns {field is HTMLInputElement} */
function isChoice(field) {
  return field.type === "checkbox" || field.type === "radio";
}
