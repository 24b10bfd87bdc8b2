// The pages between a room's site and its queue. The fragment of the site's URL reaches no server: browsers keep it through
// redirects, and this script adds it to the forms and links on the way back.

import { one } from "./dom.js";

const fragment = location.hash;

/** Goes to the site if the page says that the visitor is admitted. @param {Document} page */
export function leaveIfAdmitted(page) {
  const target = one("main[data-stand=admitted] a", page)?.getAttribute("href");
  if (target) location.replace(target.includes("#") ? target : target + fragment);
}

/** @param {string} type @param {string} attribute */
function keepFragment(type, attribute) {
  document.addEventListener(type, ({ target }) => {
    const element = target instanceof Element ? target.closest(`[${attribute}]`) : null;
    const url = element?.getAttribute(attribute);
    if (url && !url.includes("#")) element?.setAttribute(attribute, url + fragment);
  }, true);
}

if (fragment && one("main[data-room]")) {
  keepFragment("submit", "action");
  keepFragment("click", "href");
  // This comes before the page's `Refresh` header, which would lose the fragment.
  leaveIfAdmitted(document);
}
