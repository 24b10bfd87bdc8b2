// The scanner's durable state, in one IndexedDB database per showtime.
//
// - `settings`: the API key, the door's name and the offline list, which may contain lead bookers' names.
// - `queue`: scans that are not synced yet, oldest first.
// - `marks`: what this device knows about each pass that it has scanned.
// - `conflicts`: synced check-ins that the server would have refused, by nonce.

import { upgradeMarks } from "./marks.js";

export const DATABASE_PREFIX = "scanner:";
/** The settings that only a device with access may have. */
export const PRIVATE_SETTINGS = ["key", "list", "listTag", "listAt"];
/** A tab that holds the lock for longer than this was suspended. */
const LOCK_TIMEOUT_MS = 10_000;

/** @typedef {"settings" | "queue" | "marks" | "conflicts"} Table */

/** @template T @param {IDBRequest<T>} request @returns {Promise<T>} */
function settled(request) {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

export class Store {
  /** @param {string} showtime @param {string[]} [former] its ids before it was relocated, under which this device may be paired */
  static async open(showtime, former = []) {
    for (const id of [showtime, ...former].filter(Boolean)) {
      const store = new Store(id);
      if (await store.get("settings", "door").catch(() => "")) return store;
    }
    return new Store(showtime);
  }

  /** @param {string} showtime */
  constructor(showtime) {
    this.name = DATABASE_PREFIX + showtime;
    /** @type {IDBDatabase | undefined} */
    this.database = undefined;
    this.isBroken = false;
  }

  async connect() {
    const request = indexedDB.open(this.name, 1);
    request.onupgradeneeded = () => {
      request.result.createObjectStore("settings");
      request.result.createObjectStore("queue", { keyPath: "position", autoIncrement: true });
      request.result.createObjectStore("marks", { keyPath: "pass" });
      request.result.createObjectStore("conflicts", { keyPath: "nonce" });
    };
    return this.database = await settled(request);
  }

  close() {
    this.database?.close();
    this.database = undefined;
  }

  /**
   * Runs `work` while no other tab does, so that two tabs cannot both admit a code.
   * @template T
   * @param {() => Promise<T>} work
   * @returns {Promise<T>}
   */
  async exclusively(work) {
    // Without HTTPS there are no locks, but no offline decisions either.
    if (!navigator.locks) return work();
    let hasStarted = false;
    const start = () => {
      hasStarted = true;
      return work();
    };
    try {
      return await navigator.locks.request(this.name, { signal: AbortSignal.timeout(LOCK_TIMEOUT_MS) }, start);
    } catch (error) {
      if (hasStarted) throw error;
      // A browser that blocks storage also refuses locks.
      return error instanceof DOMException && error.name === "SecurityError" ? work() : navigator.locks.request(this.name, { steal: true }, work);
    }
  }

  /** Removes the key, the list and the conflicts. Unsynced scans and marks stay. */
  signOut() {
    return this.write((table) => {
      for (const name of PRIVATE_SETTINGS) table("settings").delete(name);
      table("settings").put(Math.random(), "signOut");
      table("conflicts").clear();
      upgradeMarks(table("marks"));
    });
  }

  /**
   * Runs a transaction, on a new connection if the first attempt fails: iOS closes those of pages in the background.
   * @template T
   * @param {(database: IDBDatabase) => Promise<T>} transaction
   */
  async run(transaction) {
    for (let isRetry = false; ; isRetry = true) {
      try {
        const result = await transaction(this.database ?? await this.connect());
        this.isBroken = false;
        return result;
      } catch (error) {
        this.close();
        this.isBroken = isRetry;
        if (isRetry) throw error;
      }
    }
  }

  /** @param {Table} table @param {string} key */
  get(table, key) {
    return this.run((database) => settled(database.transaction(table).objectStore(table).get(key)));
  }

  /** @param {Table} table @param {number} [limit] */
  all(table, limit) {
    return this.run((database) => settled(database.transaction(table).objectStore(table).getAll(null, limit)));
  }

  /** @param {Table} table */
  count(table) {
    return this.run((database) => settled(database.transaction(table).objectStore(table).count()));
  }

  /**
   * Makes changes in one transaction, and resolves once they are on disk.
   * @param {(table: (name: Table) => IDBObjectStore) => void} change
   * @returns {Promise<void>}
   */
  write(change) {
    return this.run((database) => new Promise((resolve, reject) => {
      const transaction = database.transaction([...database.objectStoreNames], "readwrite", { durability: "strict" });
      transaction.oncomplete = () => resolve(undefined);
      transaction.onabort = () => reject(transaction.error);
      try {
        change((name) => transaction.objectStore(name));
      } catch (error) {
        reject(error);
        transaction.abort();
      }
    }));
  }
}
