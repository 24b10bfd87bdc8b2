// The keyboard shortcuts of the box office. A key presses or focuses the control that names it in `aria-keyshortcuts`.

import { one } from "../dom.js";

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
      // Leaves the field, so that keys are shortcuts again. A changed promo code is applied on the way.
      one("#basket")?.focus({ preventScroll: true });
      if (button) button.click();
      else target.closest("details")?.removeAttribute("open");
      return true;
    }
    if (isTyping() || !/^[a-z0-9]$/i.test(key) || !form.classList.contains("has-shortcuts")) return false;
    press(key.toUpperCase());
    return true;
  };

  /** Repeats a key that was pressed while the server was busy. By now it may be meant for a field. @param {string} key */
  const replay = (key) => {
    const target = document.activeElement;
    if (handle(key) || !(target instanceof HTMLInputElement) || !isTyping()) return;
    target.value = key === "Backspace" ? target.value.slice(0, -1) : target.value + (key.length === 1 ? key : "");
    target.dispatchEvent(new Event("input", { bubbles: true }));
  };

  document.addEventListener("keydown", (event) => {
    const { key } = event;
    if (event.ctrlKey || event.metaKey || event.altKey || event.isComposing || event.repeat && !isTyping()) return;
    const mustWait = !submitter.isIdle && !isTyping() && form.classList.contains("has-shortcuts") && /^(.|Enter|Escape|Backspace)$/u.test(key);
    if (mustWait) submitter.afterwards(() => replay(key));
    if (mustWait || handle(key)) event.preventDefault();
  });
}

function isTyping() {
  return Boolean(document.activeElement?.matches("select, input:not([type=radio], [type=checkbox])"));
}
