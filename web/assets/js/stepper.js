// The plus and minus buttons of a ticket quantity. Exceeding the maximum shows the limit message.

import { showError } from "./notices.js";
import { text } from "./texts.js";

document.addEventListener("click", (event) => {
  const button = event.target instanceof Element ? event.target.closest("[data-step]") : null;
  const input = button?.parentElement?.querySelector("input");
  if (!(button instanceof HTMLElement) || !input) return;
  const [next, most] = [Number(input.value) + Number(button.dataset.step), Number(input.max || Infinity)];
  input.value = String(Math.min(most, Math.max(Number(input.min || 1), next)));
  showError(next > most ? text("limit") : "");
});
