// The wheelchair switch, and the confirmation prompt for choosing an accessible seat while the switch is off.

import { one } from "./dom.js";

export class AccessibilityPrompt {
  constructor() {
    this.switch = /** @type {HTMLInputElement | null} */ (one("#seats [name=accessible]"));
    this.question = /** @type {HTMLElement} */ (one("#need"));
    /** Called when the switch has changed. */
    this.onChange = () => {};
    /** @type {(isNeeded: boolean) => void} */
    this.onAnswer = () => {};
    /** @type {HTMLElement | null} */
    this.asker = null; // gets the focus back
    this.switch?.addEventListener("change", () => this.onChange());
    this.question.addEventListener("click", ({ target }) => target instanceof HTMLButtonElement && this.answer(target.value === "yes"));
  }

  get isOn() {
    return this.switch?.checked ?? false;
  }

  /** Whether accessible seats are reserved, and the buyer has not confirmed the need. */
  get isRequired() {
    return !this.isOn && this.switch?.dataset.needed !== undefined;
  }

  /**
   * Returns the prompt for the caller to insert, or null if none is needed.
   * @param {(isNeeded: boolean) => void} onAnswer
   */
  ask(onAnswer) {
    if (!this.isRequired) return null;
    [this.onAnswer, this.asker] = [onAnswer, null];
    this.question.hidden = false;
    return this.question;
  }

  /** Places the question below the row of a box in the list. @param {HTMLElement} box */
  showAfter(box) {
    this.asker = box;
    box.closest(".seats")?.after(this.question);
    one("button", this.question)?.focus();
  }

  /** @param {boolean} isNeeded */
  answer(isNeeded) {
    this.question.hidden = true;
    if (this.switch && isNeeded) this.switch.checked = true;
    this.asker?.focus();
    this.onAnswer(isNeeded);
  }
}
