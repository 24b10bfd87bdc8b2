// The scanner's durable state, in one IndexedDB database per showtime. It contains no names.
//
// - `settings`: the API key, the door's name and the offline list, by name.
// - `queue`: scans that are not synced yet, oldest first.
// - `marks`: what this device knows about each pass that it has scanned.
// - `conflicts`: synced check-ins that the server would have refused, by nonce.

/** @typedef {"settings" | "queue" | "marks" | "conflicts"} Table */

/** @template T @param {IDBRequest<T>} request @returns {Promise<T>} */
function settled(request) {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

export class Store {
  /** @param {string} showtime */
  static async open(showtime) {
    const request = indexedDB.open(`scanner:${showtime}`, 1);
    request.onupgradeneeded = () => {
      request.result.createObjectStore("settings");
      request.result.createObjectStore("queue", { keyPath: "position", autoIncrement: true });
      request.result.createObjectStore("marks", { keyPath: "pass" });
      request.result.createObjectStore("conflicts", { keyPath: "nonce" });
    };
    return new Store(await settled(request));
  }

  /** @param {IDBDatabase} database */
  constructor(database) {
    this.database = database;
  }

  /** @param {Table} table @param {string} key */
  get(table, key) {
    return settled(this.database.transaction(table).objectStore(table).get(key));
  }

  /** @param {Table} table @param {number} [limit] */
  all(table, limit) {
    return settled(this.database.transaction(table).objectStore(table).getAll(null, limit));
  }

  /** @param {Table} table */
  count(table) {
    return settled(this.database.transaction(table).objectStore(table).count());
  }

  /**
   * Makes changes in one transaction, and resolves once they are on disk.
   * @param {(table: (name: Table) => IDBObjectStore) => void} change
   * @returns {Promise<void>}
   */
  write(change) {
    return new Promise((resolve, reject) => {
      const transaction = this.database.transaction([...this.database.objectStoreNames], "readwrite", { durability: "strict" });
      transaction.oncomplete = () => resolve();
      transaction.onabort = () => reject(transaction.error);
      change((name) => transaction.objectStore(name));
    });
  }
}
