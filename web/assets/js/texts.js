// The texts of a page. The server writes them into <template id="texts">, in the language of the page. Scripts only
// fill in names and numbers.

const language = document.documentElement.lang || "en";

/**
 * The text with this name, with its `{placeholders}` filled in. A text that is not on the page is empty.
 * @param {string} name
 * @param {Record<string, string | number>} [values]
 */
export function text(name, values = {}) {
  return fill(find(name)?.textContent ?? "", values);
}

/** @param {string} words @param {Record<string, string | number>} values */
export function fill(words, values) {
  return words.trim().replace(/\{(\w+)\}/g, (place, key) => String(values[key] ?? place));
}

/**
 * "1 seat", "2 seats": the server writes one text for each count, so scripts need no plural rules.
 * @param {string} name
 * @param {number} count
 * @param {Record<string, string | number>} [values]
 */
export function counted(name, count, values = {}) {
  return fill(find(name)?.children[count]?.textContent ?? number(count), values);
}

/**
 * A seat's name, as the server writes it.
 * @param {{section: string, row: string, seat: string}} name
 */
export function seatName(name) {
  return text("seat", { ...name, section: /^\d+$/.test(name.section) ? text("section", name) : name.section });
}

/** @param {number} value */
export function number(value) {
  return new Intl.NumberFormat(language).format(value);
}

/**
 * Money in the format of the language, without decimals if they are zero.
 * @param {number} amount in minor units
 * @param {string} currency
 * @param {boolean} [isColumn] whether to keep zero decimals
 */
export function money(amount, currency, isColumn = false) {
  // Browsers disagree about the decimals of some currencies. The server's `data-unit` says how many minor units make
  // one unit.
  const priced = /** @type {HTMLElement | null} */ (document.querySelector(`[data-currency="${currency}"][data-unit]`));
  const unit = Number(priced?.dataset.unit ?? 100);
  const digits = isColumn || amount % unit ? Math.round(Math.log10(unit)) : 0;
  const options = { style: /** @type {const} */ ("currency"), currency, minimumFractionDigits: digits, maximumFractionDigits: digits };
  return new Intl.NumberFormat(language, options).format(amount / unit);
}

/** "A, B and C". @param {string[]} names */
export function list(names) {
  return new Intl.ListFormat(language, { type: "conjunction" }).format(names);
}

/** @param {string} name */
function find(name) {
  const template = document.getElementById("texts");
  return template instanceof HTMLTemplateElement ? template.content.querySelector(`[data-text="${name}"]`) : null;
}
