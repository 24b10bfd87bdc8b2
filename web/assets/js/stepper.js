// The plus and minus buttons of a ticket quantity. Exceeding the maximum shows the limit message.

import { one } from "./dom.js";
import { showError } from "./notices.js";
import { counted, text } from "./texts.js";

/** The quantity of the search for the best seats. On a phone, the bottom bar has its buttons too. */
function bestQuantity() {
  return /** @type {HTMLInputElement | null} */ (one("#best [name=quantity]"));
}

function showBestQuantity() {
  one("[data-find]")?.replaceChildren(counted("find", Number(bestQuantity()?.value) || 1));
}

document.addEventListener("input", showBestQuantity);

document.addEventListener("click", (event) => {
  const button = event.target instanceof Element ? event.target.closest("[data-step]") : null;
  const input = button?.parentElement?.querySelector("input") ?? bestQuantity();
  if (!(button instanceof HTMLElement) || !input) return;
  const [next, most] = [Number(input.value) + Number(button.dataset.step), Number(input.max || Infinity)];
  input.value = String(Math.min(most, Math.max(Number(input.min || 1), next)));
  showError(next > most ? text("limit") : "");
  showBestQuantity();
});
