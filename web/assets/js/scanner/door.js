// Decides scans: by the server while it answers in time, and otherwise on the device. Offline scans are stored and later
// synced under their original nonces, so a scan whose answer was lost is not counted twice.

import { isSuperseded, newMark, upgradeMarks, visitOf, withRefusal, withVerdict, withVisit } from "./marks.js";
import { identify, identifyById, OfflineList } from "./offline-list.js";
import { PRIVATE_SETTINGS } from "./store.js";

/** @typedef {{door: string, nonce: string, action: "in" | "out" | "undo", code?: string, passId?: string, undoNonce?: string, offlineAt?: string}} Scan */
/** @typedef {{result: string, pass?: {passId: string, seat: string, category: string, ticketTypeName?: string | null, condition?: string | null} | null, ticketType?: import("./offline-list.js").TicketType, firstDoor?: string | null, firstAt?: string | null, leadBooker?: string}} Result */
/** @typedef {Result & {nonce: string, door: string, at: string}} Conflict */
/** @typedef {import("./marks.js").Mark} Mark */

const SCAN_TIMEOUT_MS = 2500;
const SYNC_TIMEOUT_MS = 20_000;
const LIST_REFRESH_MS = 60_000;
/** A list that was requested this long after a scan was synced includes that scan, despite the gateway's cache. */
const LIST_LAG_MS = 30_000;
const BATCH_LENGTH = 100;

const newNonce = () => [...crypto.getRandomValues(new Uint32Array(4))].map((part) => part.toString(36)).join("-");

/** @param {IDBObjectStore} marks @param {string} pass @param {(mark: Mark) => Mark} change */
function updateMark(marks, pass, change) {
  const stored = marks.get(pass);
  stored.onsuccess = () => marks.put(change(stored.result ?? newMark(pass)));
}

export class Door {
  /** @param {string} showtime @param {import("./store.js").Store} store @param {() => void} onChange */
  constructor(showtime, store, onChange) {
    this.base = `/api/v1/showtimes/${showtime}`;
    this.store = store;
    this.onChange = onChange;
    /** The API key of a paired device. Without one, requests rely on a staff member's cookie. */
    this.key = "";
    this.name = "";
    /** @type {"connecting" | "online" | "offline" | "denied"} */
    this.state = "connecting";
    /** @type {OfflineList | null} */
    this.list = null;
    this.listTag = "";
    this.listAt = 0;
    /** How far the server's clock is ahead of this device's. Offline scans of all doors are ordered by their times. */
    this.clockOffsetMs = 0;
    this.pending = 0;
    /** The server's reason for rejecting the queue, if it did. */
    this.syncError = "";
    /** @type {Conflict[]} */
    this.conflicts = [];
    /** @type {{sold: number, inside: number} | null} */
    this.counts = null;
    this.isSyncing = false;
    /** The stored settings as this tab last saw them. */
    this.stored = { key: "", signOut: 0 };
    /** The previous scan, if it got no verdict. The server may have recorded it all the same. @type {Scan | null} */
    this.unanswered = null;
  }

  /** Restores the stored state. */
  async load() {
    this.name = await this.store.get("settings", "door") ?? "";
    this.clockOffsetMs = await this.store.get("settings", "clockOffsetMs") ?? 0;
    this.stored.signOut = await this.store.get("settings", "signOut") ?? 0;
    await this.followStore();
    await this.store.write((table) => upgradeMarks(table("marks")));
    await this.refreshStatus();
  }

  /** Adopts what another tab has stored: a sign-out, a key, or a list that has replaced marks. */
  async followStore() {
    const [key = "", signOut = 0, listAt = 0] = await Promise.all(["key", "signOut", "listAt"].map((name) => this.store.get("settings", name)));
    if (signOut !== this.stored.signOut) this.forgetAccess();
    if (key !== this.stored.key || signOut !== this.stored.signOut) this.key = key;
    this.stored = { key, signOut };
    if (listAt === this.listAt) return;
    const [body, tag = ""] = await Promise.all(["list", "listTag"].map((name) => this.store.get("settings", name)));
    this.list = body ? await OfflineList.load(body) : null;
    this.listTag = tag;
    this.listAt = listAt;
  }

  /**
   * Pairs the device. One that can already scan first checks the key, so that a wrong link cannot stop it.
   * @param {string} name
   * @param {string} key
   * @returns {Promise<"paired" | "refused" | "offline">}
   */
  async pair(name, key) {
    if (this.hasAccess() && key !== this.key) {
      const { status, ok } = await this.request("/arrivals", null, SYNC_TIMEOUT_MS, { authorization: `Bearer ${key}` });
      if (!ok) return [401, 403, 404].includes(status) ? "refused" : "offline";
      // The server names a scan after the door of the key that syncs it.
      await this.sendQueue(SCAN_TIMEOUT_MS).catch(console.warn);
    }
    await this.configure(name, key);
    return "paired";
  }

  hasAccess() {
    return Boolean(this.key || this.list || this.state === "online");
  }

  /** Sets the door's name and, when pairing, the API key. @param {string} name @param {string} [key] */
  async configure(name, key = this.key) {
    await this.store.write((table) => {
      table("settings").put(name, "door");
      table("settings").put(key, "key");
    }).catch(console.warn);
    if (key !== this.key) this.state = "connecting";
    [this.name, this.key] = [name, key];
    this.onChange();
  }

  async refreshStatus() {
    const stored = await Promise.all([this.store.count("queue"), this.store.all("conflicts")]).catch(() => null);
    if (stored) [this.pending, this.conflicts] = stored;
    this.onChange();
  }

  /**
   * Sends a request. The status is 0 without an answer.
   * @param {string} path
   * @param {object | null} body
   * @param {number} timeoutMs
   * @param {Record<string, string>} more headers
   * @returns {Promise<{status: number, ok: boolean, body: any, tag: string, date: number}>}
   */
  async request(path, body, timeoutMs, more) {
    const controller = new AbortController();
    const deadline = setTimeout(() => controller.abort(), timeoutMs);
    const headers = { accept: "application/json", "content-type": "application/json", ...more };
    try {
      // A sign-out cannot clear the browser's HTTP cache, so the list must not enter it.
      const response = await fetch(this.base + path, { method: body ? "POST" : "GET", headers, body: body && JSON.stringify(body), cache: "no-store", signal: controller.signal });
      const { status, ok } = response;
      // A captive portal or a proxy does not answer in JSON, which counts as offline.
      return { status, ok, body: status === 304 ? null : await response.json(), tag: response.headers.get("etag") ?? "", date: Date.parse(response.headers.get("date") ?? "") };
    } catch {
      return { status: 0, ok: false, body: null, tag: "", date: Number.NaN };
    } finally {
      clearTimeout(deadline);
    }
  }

  /**
   * Calls the API. Returns null, and changes the state, if the server is unavailable or denies access.
   * @param {string} path
   * @param {object | null} body
   * @param {number} timeoutMs
   * @param {Record<string, string>} [headers]
   */
  async call(path, body, timeoutMs, headers = {}) {
    const { key } = this;
    const answer = await this.request(path, body, timeoutMs, key ? { ...headers, authorization: `Bearer ${key}` } : headers);
    if (answer.status < 500 && ![0, 401, 403, 408, 429].includes(answer.status)) return answer;
    // The device may have been paired while the request was in flight.
    await this.followStore().catch(console.warn);
    if (key !== this.key) return null;
    if (answer.status === 401 || answer.status === 403) await this.deny();
    else if (this.state !== "denied") this.state = "offline";
    this.onChange();
    return null;
  }

  forgetAccess() {
    this.state = "denied";
    this.key = "";
    this.list = null;
    this.listTag = "";
    this.listAt = 0;
    this.counts = null;
  }

  /** Stops scanning after a key was revoked or a session ended. The queue stays until the device has access again. */
  async deny() {
    this.forgetAccess();
    await this.store.write((table) => PRIVATE_SETTINGS.forEach((name) => table("settings").delete(name))).catch(console.warn);
  }

  /**
   * Decides and records a scan.
   * @param {Omit<Scan, "door" | "nonce">} wish
   * @returns {Promise<{scan: Scan, result: Result, isOffline: boolean}>}
   */
  scan(wish) {
    return this.store.exclusively(async () => {
      await this.followStore().catch(console.warn);
      const previous = this.unanswered;
      // With a new nonce, a retry would be refused as the duplicate of its own first attempt.
      const isRetry = previous?.door === this.name && /** @type {const} */ (["action", "code", "passId", "undoNonce"]).every((field) => previous[field] === wish[field]);
      const scan = { ...wish, door: this.name, nonce: isRetry ? previous.nonce : newNonce() };
      const { result, isOffline } = await this.decide(scan);
      this.unanswered = isOffline && result.result !== "valid" ? scan : null;
      await this.refreshStatus();
      return { scan, result, isOffline };
    });
  }

  /** Returns null if the storage has failed. Only the server can then decide. @param {string} pass @returns {Promise<Mark | null>} */
  readMark(pass) {
    return this.store.get("marks", pass).then((mark) => mark ?? newMark(pass), () => null);
  }

  /** @param {Scan} scan @returns {Promise<{result: Result, isOffline: boolean}>} */
  async decide(scan) {
    const id = scan.passId ? identifyById(scan.passId) : identify(scan.code);
    let mark = await this.readMark(id?.pass ?? "");
    const offline = async () => ({ result: mark ? await this.scanOffline(scan, mark) : { result: "unchecked" }, isOffline: true });
    if (mark && scan.code && this.list?.keys && (this.state === "offline" || mark.syncedAt === null)) return offline();
    // A scan must not overtake an unsynced scan of the same pass, of which the server knows nothing.
    if (mark?.syncedAt === null) {
      await this.sendQueue(SCAN_TIMEOUT_MS);
      mark = await this.readMark(mark.pass);
      if (!mark || mark.syncedAt === null) return offline();
    }
    const answer = await this.call("/checkins", scan, SCAN_TIMEOUT_MS);
    if (!answer) return offline();
    /** @type {Result} */
    const result = answer.ok ? answer.body : { result: "failed" };
    if (id && ["valid", "alreadyUsed", "replaced", "void"].includes(result.result)) {
      const visit = { isInside: scan.action === "in", door: result.firstDoor ?? scan.door, at: result.firstAt ?? new Date(Date.now() + this.clockOffsetMs).toISOString() };
      const learned = withVerdict(mark ?? newMark(id.pass), id.generation, result.result, visit);
      // The server has recorded the scan, so a storage failure must not hide its verdict.
      await this.store.write((table) => {
        table("marks").put({ ...learned, syncedAt: Date.now() });
        if (scan.undoNonce) table("conflicts").delete(scan.undoNonce);
      }).catch(console.warn);
    }
    return { result, isOffline: false };
  }

  /** @param {Scan} scan @param {Mark} mark @returns {Promise<Result>} */
  async scanOffline(scan, mark) {
    const { code, nonce, action, door } = scan;
    const { list } = this;
    if (!code || !list) return { result: "unchecked" };
    const { result, isInside, ticketType, leadBooker, isNameUnknown } = await list.check(code);
    // The holder of a pass that became void inside the venue can still leave.
    if (result !== "valid" && (action === "in" || !["void", "unpaid", "canceled"].includes(result))) return { result };
    const { generation } = /** @type {NonNullable<ReturnType<typeof identify>>} */ (identify(code));
    if (generation < mark.generation) return { result: "replaced" };
    if (action === "in" && mark.isVoid) return { result: "void" };
    const now = Date.now() + this.clockOffsetMs;
    const windows = list.windowsOf(code);
    const isOpen = !windows.length || windows.some(({ from, until }) => Date.parse(from) <= now && now < Date.parse(until));
    if (action === "in" && !isOpen) return { result: "wrongTime" };
    const latest = visitOf(mark, generation);
    const visit = list.hasWindowEnded(now, latest?.at) ? undefined : latest;
    const isUsed = visit?.isInside ?? (isInside && !list.hasWindowEnded(now));
    if (action === "in" && isUsed) return { result: "alreadyUsed", firstDoor: visit?.door, firstAt: visit?.at };
    if (action === "in" && isNameUnknown) return { result: "nameUnknown" };
    const at = new Date(now).toISOString();
    await this.store.write((table) => {
      table("queue").add({ scan: { ...scan, offlineAt: at } });
      updateMark(table("marks"), mark.pass, (stored) => ({ ...withVisit(stored, generation, { isInside: action === "in", door, at }), nonce, syncedAt: null }));
    });
    return { result: "valid", ticketType, leadBooker };
  }

  /** Checks the connection, sends the queue and refreshes the list. */
  async sync() {
    if (this.isSyncing) return;
    this.isSyncing = true;
    try {
      await this.followStore().catch(console.warn);
      // A slow connection is enough to sync, but only a quick answer ends offline mode.
      const began = performance.now();
      const arrivals = await this.call("/arrivals", null, SYNC_TIMEOUT_MS);
      if (!arrivals) return;
      this.state = arrivals.ok && performance.now() - began < SCAN_TIMEOUT_MS ? "online" : "offline";
      if (arrivals.ok) this.counts = arrivals.body;
      if (this.state === "online") await this.adjustClock(arrivals.date);
      await this.sendQueue(SYNC_TIMEOUT_MS);
      if (Math.abs(Date.now() - this.listAt) > LIST_REFRESH_MS) await this.refreshList();
    } catch (error) {
      console.warn("the scans were not synced", error);
    } finally {
      this.isSyncing = false;
      await this.refreshStatus();
    }
  }

  /** Follows the server's clock, if this device's is clearly wrong. @param {number} serverTime A fresh `Date` header. */
  async adjustClock(serverTime) {
    // The header is rounded down to a second.
    const offset = serverTime + 500 - Date.now();
    if (!(Math.abs(offset - this.clockOffsetMs) > 1000 + SCAN_TIMEOUT_MS)) return;
    this.clockOffsetMs = offset;
    await this.store.write((table) => table("settings").put(offset, "clockOffsetMs"));
  }

  /** @param {number} timeoutMs for each batch */
  async sendQueue(timeoutMs) {
    while (await this.sendBatch(timeoutMs));
  }

  /** Sends the oldest queued scans of one door. Returns whether any were synced. @param {number} timeoutMs */
  async sendBatch(timeoutMs) {
    /** @type {{position: number, scan: Scan & {code: string, offlineAt: string}}[]} */
    const oldest = await this.store.all("queue", BATCH_LENGTH);
    const end = oldest.findIndex(({ scan }) => scan.door !== oldest[0].scan.door);
    const batch = end < 0 ? oldest : oldest.slice(0, end);
    const answer = batch.length ? await this.call("/checkins/batch", { scans: batch.map(({ scan }) => scan) }, timeoutMs) : null;
    this.syncError = answer && !answer.ok ? answer.body.detail : "";
    if (!answer?.ok) return false;
    await this.store.write((table) => {
      // A pass may have several scans in the batch, and its mark is read only once.
      /** @type {Map<string, {generation: number, verdict: string, nonce: string}[]>} */
      const verdicts = new Map();
      batch.forEach(({ position, scan }, index) => {
        /** @type {Result} */
        const result = answer.body.items[index];
        const { pass, generation } = /** @type {NonNullable<ReturnType<typeof identify>>} */ (identify(scan.code));
        verdicts.set(pass, [...verdicts.get(pass) ?? [], { generation, verdict: result.result, nonce: scan.nonce }]);
        table("queue").delete(position);
        if (scan.action === "in" && result.result !== "valid") table("conflicts").put({ ...result, nonce: scan.nonce, door: scan.door, at: scan.offlineAt });
        if (scan.undoNonce) table("conflicts").delete(scan.undoNonce);
      });
      for (const [pass, scans] of verdicts) {
        updateMark(table("marks"), pass, (stored) => {
          const mark = scans.reduce((known, { generation, verdict }) => withRefusal(known, generation, verdict), stored);
          return scans.some(({ nonce }) => nonce === mark.nonce) ? { ...mark, syncedAt: Date.now() } : mark;
        });
      }
    });
    return true;
  }

  async refreshList() {
    const began = Date.now();
    const { list: known, listTag, listAt } = this;
    const { signOut } = this.stored;
    const answer = await this.call("/door", null, SYNC_TIMEOUT_MS, known && listTag ? { "if-none-match": listTag } : {});
    const list = answer?.ok ? await OfflineList.load(answer.body) : answer?.status === 304 && known;
    if (!answer || !list) return;
    await this.store.exclusively(async () => {
      let isStored = false;
      await this.store.write((table) => {
        const settings = table("settings");
        const storedAt = settings.get("listAt");
        const storedSignOut = settings.get("signOut");
        const marks = table("marks").getAll();
        marks.onsuccess = () => {
          // Somebody may have signed out during the request, or another tab may have stored a newer list.
          isStored = (storedSignOut.result ?? 0) === signOut && (storedAt.result ?? 0) === listAt;
          if (!isStored) return;
          if (answer.ok) settings.put(answer.body, "list");
          if (answer.ok) settings.put(answer.tag, "listTag");
          settings.put(began, "listAt");
          for (const mark of /** @type {Mark[]} */ (marks.result)) {
            const isListed = mark.syncedAt !== null && mark.syncedAt < began - LIST_LAG_MS;
            if (isListed && isSuperseded(mark, list.currentCode(mark.pass))) table("marks").delete(mark.pass);
          }
        };
      });
      if (!isStored) return;
      this.list = list;
      this.listTag = answer.ok ? answer.tag : listTag;
      this.listAt = began;
    });
  }

  /** Searches by name, number or seat, which needs a connection and a staff member's session. @param {string} text */
  async search(text) {
    const answer = await this.call(`/passes?q=${encodeURIComponent(text)}`, null, SYNC_TIMEOUT_MS);
    return answer?.ok ? /** @type {{pass: NonNullable<Result["pass"]>, name: string | null, email: string, transferred: boolean, inside: boolean}[]} */ (answer.body.items) : null;
  }
}
