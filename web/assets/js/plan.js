// The planner: shows the revenue while prices are typed, and preselects the time zone of this device if none is set.
// The pages work without this.

import { all, one } from "./dom.js";
import { money } from "./texts.js";

// A page from the browser's back cache may show old values.
addEventListener("pageshow", (event) => event.persisted && location.reload());

const zone = /** @type {HTMLSelectElement | null} */ (one("select#zone"));
if (zone && !zone.value) {
  const here = Intl.DateTimeFormat().resolvedOptions().timeZone;
  if ([...zone.options].some((option) => option.value === here)) zone.value = here;
}

// Choosing a file or entering a number of seats selects that option.
for (const [field, source] of [["#file", "file"], ["#seats", "made"], ["#rows", "made"]]) {
  one(`form[enctype] ${field}`)?.addEventListener("input", () => {
    const choice = /** @type {HTMLInputElement | null} */ (one(`[name=house][value=${source}]`));
    if (choice) choice.checked = true;
  });
}

// Adds a date field without a request.
one("button[name=add]")?.addEventListener("click", (event) => {
  const fields = all("[data-date]");
  const last = fields.at(-1);
  const field = /** @type {HTMLElement | undefined} */ (last?.cloneNode(true));
  const [label, input] = [field?.querySelector("label"), field?.querySelector("input")];
  if (!last || !field || !label || !input) return;
  event.preventDefault();
  label.htmlFor = input.id = `date-${fields.length + 1}`;
  input.value = "";
  for (const box of /** @type {NodeListOf<HTMLInputElement>} */ (field.querySelectorAll(".weekdays input"))) {
    box.name = box.name.replace(/^(weekday-\d).*/, `$1-${fields.length}`);
    box.checked = false;
  }
  (fields.length === 1 && one("#ends")?.parentElement || last).after(field);
  input.focus();
});

const currency = /** @type {HTMLSelectElement | null} */ (one("select#currency"));
const prices = /** @type {HTMLInputElement[]} */ (all("input[data-seats]"));

/** An amount in minor units; undefined if the text is not a price. @param {string} typed */
function amountOf(typed) {
  const unit = Number(currency?.selectedOptions[0]?.dataset.unit ?? 100);
  // It may contain a currency sign: the server checks whether it fits.
  const digits = typed.match(/^[^\d-]*(\d+(?:[.,]\d+)?)[^\d]*$/)?.[1];
  return digits ? Math.round(Number(digits.replace(",", ".")) * unit) : undefined;
}

/** Shows the revenue of each price category, and the total. */
function updateRevenue() {
  let total = /** @type {number | undefined} */ (0);
  for (const input of prices) {
    const amount = amountOf(input.value);
    const revenue = amount === undefined ? undefined : amount * Number(input.dataset.seats);
    const output = input.closest("tr")?.querySelector("output");
    if (output) output.textContent = revenue === undefined ? "–" : money(revenue, currency?.value || "EUR");
    total = total === undefined || revenue === undefined ? undefined : total + revenue;
  }
  const output = one("output[data-total]");
  if (output) output.textContent = total === undefined ? "–" : money(total, currency?.value || "EUR");
}

for (const field of [currency, ...prices]) field?.addEventListener("input", updateRevenue);
