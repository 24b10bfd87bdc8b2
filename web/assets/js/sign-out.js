// Clears the browser's storage after a sign-out. Most browsers get `Clear-Site-Data` for that. One that has opened the
// scanner gets the cookie `signed-out` instead, because the header would also delete its unsynced scans.

import { DATABASE_PREFIX, Store } from "./scanner/store.js";

/** The stored scanner page is the same for everybody, and is needed to sync. */
const SCANNER_PAGES = "page:/door/";

/** @type {Promise<string[]> | undefined} */
let clearing;

/** Returns null if nobody has signed out, and otherwise the showtimes that have unsynced scans. */
export async function clearAfterSignOut() {
  const name = /(?:^|; )((?:__Host-)?signed-out)=1/.exec(document.cookie)?.[1];
  if (!name) return null;
  clearing ??= clear(name).finally(() => {
    clearing = undefined;
  });
  return clearing;
}

/** The cookie stays if a step fails, so that the next page tries again. @param {string} cookie */
async function clear(cookie) {
  const [unsynced] = await Promise.all([clearDatabases(), clearPages(), clearWebStorage()]);
  // biome-ignore lint/suspicious/noDocumentCookie: the Cookie Store API needs HTTPS, and iOS 18.4.
  document.cookie = `${cookie}=; Max-Age=0; Path=/${cookie.startsWith("__Host-") ? "; Secure" : ""}`;
  return unsynced;
}

async function clearWebStorage() {
  sessionStorage.clear();
  // Other tabs clear their session storage when this is removed: see page.js.
  localStorage.setItem("signed-out", "1");
  localStorage.clear();
}

async function clearPages() {
  if (!("caches" in window)) return;
  const names = (await caches.keys()).filter((name) => !name.startsWith(SCANNER_PAGES));
  await Promise.all(names.map((name) => caches.delete(name)));
}

async function clearDatabases() {
  const unsynced = [];
  for (const { name = "" } of await indexedDB.databases()) {
    if (!name.startsWith(DATABASE_PREFIX)) {
      indexedDB.deleteDatabase(name);
      continue;
    }
    const showtime = name.slice(DATABASE_PREFIX.length);
    const store = new Store(showtime);
    await store.signOut();
    if (await store.count("queue")) unsynced.push(showtime);
    store.close();
  }
  return unsynced;
}

/** Clears the storage and, on the page that follows a sign-out, opens a scanner that still has scans to sync. */
export async function finishSignOut() {
  const [showtime] = (await clearAfterSignOut()) ?? [];
  const isLandingPage = location.pathname === "/" || location.search === "?done=signed-out";
  if (showtime && isLandingPage) location.assign(`/door/${showtime}`);
}
