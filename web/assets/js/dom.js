// Shorthands for DOM queries.

/** The first element that matches. @param {string} selector @param {ParentNode} [inside] */
export function one(selector, inside = document) {
  return /** @type {HTMLElement | null} */ (inside.querySelector(selector));
}

/** All elements that match. @param {string} selector @param {ParentNode} [inside] */
export function all(selector, inside = document) {
  return /** @type {HTMLElement[]} */ ([...inside.querySelectorAll(selector)]);
}
