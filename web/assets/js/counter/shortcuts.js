// The keyboard shortcuts of the box office. A key presses or focuses the control that names it in `aria-keyshortcuts`.

import { all, one } from "../dom.js";

/** @param {HTMLFormElement} form @param {import("./submitter.js").Submitter} submitter */
export function listenForShortcuts(form, submitter) {
  /** @param {string} key */
  const press = (key) => {
    const control = one(`[aria-keyshortcuts="${key}"]`, form);
    if (!control) return;
    if (!control.matches("button, a")) control.focus();
    if (control.matches("input, select")) return;
    control.click();
    // The `toggle` event would come too late for a fast typist.
    if (control.matches("details[open] > summary")) one("input, button", control.parentElement ?? form)?.focus();
  };

  /** Handles a key that has a meaning of its own here. @param {string} key @returns {boolean} whether it has one */
  const handle = (key) => {
    const target = /** @type {HTMLElement} */ (document.activeElement);
    const button = key === "Enter" && target.dataset.enter ? one(`#${target.dataset.enter}`) : null;
    if (button || key === "Escape" || key === "Enter" && target.matches("#customer input")) {
      // Leaves the field, so that keys are shortcuts again.
      one("#basket")?.focus({ preventScroll: true });
      if (button) button.click();
      else target.closest("details")?.removeAttribute("open");
      return true;
    }
    if (isTyping() || !/^[a-z0-9]$/i.test(key) || !form.classList.contains("has-shortcuts")) return false;
    press(key.toUpperCase());
    return true;
  };

  let waiting = 0; // keys that were pressed while the server was busy

  document.addEventListener("keydown", (event) => {
    const { key, shiftKey } = event;
    if (event.ctrlKey || event.metaKey || event.altKey || event.isComposing || event.repeat && !isTyping()) return;
    if (submitter.isIdle) waiting = 0;
    // A key's control may only come with the response. Once one key waits, all that follow must keep their order.
    const keys = waiting ? /^(.|Enter|Escape|Backspace|Tab|Arrow.*)$/u : /^[a-z0-9]$/i;
    const mustWait = !submitter.isIdle && (waiting || !isTyping()) && form.classList.contains("has-shortcuts") && keys.test(key);
    if (mustWait) {
      waiting += 1;
      submitter.afterwards(() => {
        waiting -= 1;
        if (!handle(key)) imitate(form, key, shiftKey);
      });
    }
    if (mustWait || handle(key)) event.preventDefault();
  });
}

/** Does what the browser would have done for a key. @param {HTMLElement} form @param {string} key @param {boolean} isBack */
function imitate(form, key, isBack) {
  const target = /** @type {HTMLElement} */ (document.activeElement);
  const step = /Left|Up/.test(key) || key === "Tab" && isBack ? -1 : 1;
  if (key === "Tab") {
    const stops = all("a, button, summary, select, input:not([type=radio]), :checked", form).filter((it) => it.offsetParent);
    stops[stops.indexOf(target) + step]?.focus();
  } else if (key.startsWith("Arrow") && target.matches("[type=radio]")) {
    const choices = all(`[name="${target.getAttribute("name")}"]`, form);
    const next = choices.at((choices.indexOf(target) + step) % choices.length);
    next?.focus();
    next?.click();
  } else if (key === "Enter" && target.matches("button, a")) {
    target.click();
  } else if (target instanceof HTMLInputElement && isTyping()) {
    target.value = key === "Backspace" ? target.value.slice(0, -1) : target.value + (key.length === 1 ? key : "");
    target.dispatchEvent(new Event("input", { bubbles: true }));
  }
}

function isTyping() {
  return Boolean(document.activeElement?.matches("select, input:not([type=radio], [type=checkbox])"));
}
