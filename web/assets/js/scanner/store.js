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
    this.name = `scanner:${showtime}`;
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
        this.database?.close();
        [this.database, this.isBroken] = [undefined, isRetry];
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
      change((name) => transaction.objectStore(name));
    }));
  }
}
