// The box office page. The form works without this script, which adds the seat map, the keyboard shortcuts and the
// change calculation, and submits the form without leaving the page.

import { all, one } from "../dom.js";
import { announce } from "../notices.js";
import { money, text } from "../texts.js";
import { CounterMap } from "./map.js";
import { listenForShortcuts } from "./shortcuts.js";
import { Submitter } from "./submitter.js";

const form = /** @type {HTMLFormElement} */ (one("#counter"));
const submitter = new Submitter(form, showResponse, selectOnMap);
const mapElement = one(".map");
const map = mapElement && new CounterMap(mapElement, (verb, seats) => submitter.send({ do: `${verb}:${seats.join(",")}` }));

/** The checkbox of a setting that this device remembers. @param {string} name */
function setting(name) {
  return /** @type {HTMLInputElement} */ (one(`[data-setting=${name}]`));
}

/** @param {boolean} isCompleted whether a sale, void or exchange has just been completed */
function showResponse(isCompleted) {
  showChange();
  const summary = [one("#counter .notice[role=alert]"), one("[data-result]") ?? one("#basket-heading"), one("[data-total]")];
  announce(summary.map((part) => part?.textContent ?? "").join(" "));
  if (isCompleted && setting("print").checked && one("#print")) print();
}

function selectOnMap() {
  map?.select(all("[data-spot]").map((line) => Number(line.dataset.spot)));
}

/** Shows the change for the amount that is being typed. The server computes the change that the result shows. */
function showChange() {
  const [field, output, total] = [one("#tendered"), one("#change"), one("[data-total]")];
  if (!(field instanceof HTMLInputElement) || !output || !total) return;
  const [, whole, decimals = ""] = field.value.trim().match(/^(\d{1,9})(?:[.,](\d*))?$/) ?? [];
  const digits = (total.dataset.unit ?? "").length - 1;
  const change = Number(whole + decimals.padEnd(digits, "0")) - Number(total.dataset.cash);
  const amount = money(Math.abs(change), total.dataset.currency ?? "", true);
  output.textContent = whole && decimals.length <= digits ? text(change < 0 ? "short" : "change", { amount }) : "";
}

document.addEventListener("submit", (event) => {
  const { target, submitter: button } = /** @type {SubmitEvent} */ (event);
  if (!(button instanceof HTMLButtonElement) || !form.contains(button)) return;
  event.preventDefault();
  const source = /** @type {HTMLFormElement} */ (target);
  submitter.send(button.name ? { [button.name]: button.value } : {}, button.getAttribute("formaction"), source);
});

form.addEventListener("change", ({ target }) => {
  if (target instanceof HTMLElement && "update" in target.dataset) submitter.send({ do: "update" });
});
// Not on `change`, which a field does not fire for keys that had to wait.
form.addEventListener("focusout", ({ target }) => {
  if (target instanceof HTMLInputElement && target.id === "promo" && target.value !== target.defaultValue && !submitter.isReplacing) submitter.send({ do: "update" });
});
form.addEventListener("input", showChange);
form.addEventListener("click", ({ target }) => target instanceof Element && target.closest("#print") && print());
// Opening a section moves on to its first control.
form.addEventListener("toggle", ({ target }) => {
  if (target instanceof HTMLDetailsElement && target.open && document.activeElement === one("summary", target)) one("input, button", target)?.focus();
}, { capture: true });

for (const box of /** @type {HTMLInputElement[]} */ (all("[data-setting]"))) {
  const name = `counter-${box.dataset.setting}`;
  box.checked = (localStorage.getItem(name) ?? String(box.checked)) === "true";
  box.addEventListener("change", () => {
    localStorage.setItem(name, String(box.checked));
    form.classList.toggle("has-shortcuts", setting("shortcuts").checked);
  });
}
form.classList.toggle("has-shortcuts", setting("shortcuts").checked);
listenForShortcuts(form, submitter);
selectOnMap();
(one("[autofocus]") ?? one("[data-first]") ?? one("#basket"))?.focus({ preventScroll: true });
