// Decides scans: by the server while it answers in time, and otherwise on the device. Offline scans are stored and later
// synced under their original nonces, so a scan whose answer was lost is not counted twice.

import { decodeCode, identify, OfflineList } from "./offline-list.js";

/** @typedef {{door: string, nonce: string, action: "in" | "out" | "undo", code?: string, passId?: string, undoNonce?: string, offlineAt?: string}} Scan */
/** @typedef {{result: string, pass?: {passId: string, seat: string, category: string, ticketTypeName?: string | null, condition?: string | null} | null, ticketType?: import("./offline-list.js").TicketType, firstDoor?: string | null, firstAt?: string | null, leadBooker?: string}} Result */
/** @typedef {Result & {nonce: string, door: string, at: string}} Conflict */
/** @typedef {{pass: string, generation: number, code: string, nonce: string, isInside?: boolean, isVoid?: boolean, door?: string | null, at?: string | null, syncedAt: number | null}} Mark */

const SCAN_TIMEOUT_MS = 2500;
const SYNC_TIMEOUT_MS = 20_000;
const LIST_REFRESH_MS = 60_000;
/** A list that was requested this long after a scan was synced includes that scan, despite the gateway's cache. */
const LIST_LAG_MS = 30_000;
const BATCH_LENGTH = 100;

const newNonce = () => [...crypto.getRandomValues(new Uint32Array(4))].map((part) => part.toString(36)).join("-");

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
  }

  /** Restores the stored state. */
  async load() {
    this.key = await this.store.get("settings", "key") ?? "";
    this.name = await this.store.get("settings", "door") ?? "";
    const body = await this.store.get("settings", "list");
    this.list = body ? await OfflineList.load(body) : null;
    this.listAt = await this.store.get("settings", "listAt") ?? 0;
    this.clockOffsetMs = await this.store.get("settings", "clockOffsetMs") ?? 0;
    await this.refreshStatus();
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
   * Calls the API. Returns null, and changes the state, if the server is unavailable or denies access.
   * @param {string} path
   * @param {object | null} body
   * @param {number} timeoutMs
   * @returns {Promise<{ok: boolean, body: any, tag: string, date: number} | null>}
   */
  async call(path, body, timeoutMs) {
    const [key, controller] = [this.key, new AbortController()];
    const deadline = setTimeout(() => controller.abort(), timeoutMs);
    const headers = new Headers({ accept: "application/json", "content-type": "application/json" });
    let status = 0;
    try {
      if (key) headers.set("authorization", `Bearer ${key}`);
      const response = await fetch(this.base + path, { method: body ? "POST" : "GET", headers, body: body && JSON.stringify(body), signal: controller.signal });
      // A captive portal or a proxy does not answer in JSON, which counts as offline.
      const answer = { ok: response.ok, body: await response.json(), tag: response.headers.get("etag") ?? "", date: Date.parse(response.headers.get("date") ?? "") };
      status = response.status;
      if (status < 500 && ![401, 403, 408, 429].includes(status)) return answer;
    } catch {
      // The request failed or timed out.
    } finally {
      clearTimeout(deadline);
    }
    // The device may have been paired while the request was in flight.
    if (key !== this.key) return null;
    if (status === 401 || status === 403) await this.deny();
    else if (this.state !== "denied") this.state = "offline";
    this.onChange();
    return null;
  }

  /** Stops scanning after a key was revoked or a session ended. The queue stays until the device has access again. */
  async deny() {
    [this.state, this.key, this.list, this.listTag, this.listAt, this.counts] = ["denied", "", null, "", 0, null];
    await this.store.write((table) => ["key", "list", "listAt"].forEach((name) => table("settings").delete(name))).catch(console.warn);
  }

  /**
   * Decides and records a scan.
   * @param {Omit<Scan, "door" | "nonce">} wish
   * @returns {Promise<{scan: Scan, result: Result, isOffline: boolean}>}
   */
  async scan(wish) {
    const scan = { ...wish, door: this.name, nonce: newNonce() };
    const id = identify(scan.code);
    /** Null if the storage has failed. Only the server can then decide. @type {Mark | undefined | null} */
    const mark = id ? await this.store.get("marks", id.pass).catch(() => null) : undefined;
    // A scan must not overtake an unsynced scan of the same pass.
    const isOfflineFirst = mark !== null && scan.code && this.list?.keys && (this.state === "offline" || mark?.syncedAt === null);
    const answer = isOfflineFirst ? null : await this.call("/checkins", scan, SCAN_TIMEOUT_MS);
    if (!answer) return { scan, result: mark === null ? { result: "unchecked" } : await this.scanOffline(scan, mark), isOffline: true };
    /** @type {Result} */
    const result = answer.ok ? answer.body : { result: "failed" };
    if (id && ["valid", "alreadyUsed", "replaced", "void"].includes(result.result)) {
      const visit = { isInside: scan.action === "in", door: result.firstDoor ?? scan.door, at: result.firstAt ?? new Date(Date.now() + this.clockOffsetMs).toISOString() };
      const learned = { void: { isVoid: true }, replaced: { generation: Math.max(id.generation + 1, mark?.generation ?? 0) } }[result.result] ?? { ...id, ...visit };
      const known = { ...id, ...mark, ...learned, code: scan.code, nonce: scan.nonce, syncedAt: Date.now() };
      // The server has recorded the scan, so a storage failure must not hide its verdict.
      await this.store.write((table) => {
        table("marks").put(known);
        if (scan.undoNonce) table("conflicts").delete(scan.undoNonce);
      }).catch(console.warn);
    }
    await this.refreshStatus();
    return { scan, result, isOffline: false };
  }

  /** @param {Scan} scan @param {Mark | undefined} mark @returns {Promise<Result>} */
  async scanOffline(scan, mark) {
    const { code, nonce, action, door } = scan;
    if (!code || !this.list) return { result: "unchecked" };
    const { result, isInside, ticketType, leadBooker, isNameUnknown } = await this.list.check(code);
    // The holder of a pass that became void inside the venue can still leave.
    if (result !== "valid" && (action === "in" || !["void", "unpaid", "canceled"].includes(result))) return { result };
    const id = /** @type {NonNullable<ReturnType<typeof identify>>} */ (identify(code));
    if (mark && id.generation < mark.generation) return { result: "replaced" };
    if (action === "in" && mark?.isVoid) return { result: "void" };
    const [now, windows] = [Date.now() + this.clockOffsetMs, this.list.windowsOf(code)];
    const isOpen = !windows.length || windows.some(({ from, until }) => Date.parse(from) <= now && now < Date.parse(until));
    if (action === "in" && !isOpen) return { result: "wrongTime" };
    const visit = this.list.hasWindowEnded(now, mark?.at) ? undefined : mark;
    const isUsed = visit?.isInside ?? (isInside && !this.list.hasWindowEnded(now));
    if (action === "in" && isUsed) return { result: "alreadyUsed", firstDoor: visit?.door, firstAt: visit?.at };
    if (action === "in" && isNameUnknown) return { result: "nameUnknown" };
    const at = new Date(now).toISOString();
    await this.store.write((table) => {
      table("queue").add({ scan: { ...scan, offlineAt: at } });
      table("marks").put({ ...mark, ...id, code, nonce, isInside: action === "in", door, at, syncedAt: null });
    });
    await this.refreshStatus();
    return { result: "valid", ticketType, leadBooker };
  }

  /** Checks the connection, sends the queue and refreshes the list. */
  async sync() {
    if (this.isSyncing) return;
    this.isSyncing = true;
    try {
      // A slow connection is enough to sync, but only a quick answer ends offline mode.
      const began = performance.now();
      const arrivals = await this.call("/arrivals", null, SYNC_TIMEOUT_MS);
      if (!arrivals) return;
      this.state = arrivals.ok && performance.now() - began < SCAN_TIMEOUT_MS ? "online" : "offline";
      if (arrivals.ok) this.counts = arrivals.body;
      if (this.state === "online") await this.adjustClock(arrivals.date);
      while (await this.sendBatch());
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

  /** Sends the oldest queued scans of one door. Returns whether any were synced. */
  async sendBatch() {
    /** @type {{position: number, scan: Scan & {code: string, offlineAt: string}}[]} */
    const oldest = await this.store.all("queue", BATCH_LENGTH);
    const end = oldest.findIndex(({ scan }) => scan.door !== oldest[0].scan.door);
    const batch = end < 0 ? oldest : oldest.slice(0, end);
    const answer = batch.length ? await this.call("/checkins/batch", { scans: batch.map(({ scan }) => scan) }, SYNC_TIMEOUT_MS) : null;
    this.syncError = answer && !answer.ok ? answer.body.detail : "";
    if (!answer?.ok) return false;
    await this.store.write((table) => batch.forEach(({ position, scan }, index) => {
      /** @type {Result} */
      const result = answer.body.items[index];
      table("queue").delete(position);
      if (scan.action === "in" && result.result !== "valid") table("conflicts").put({ ...result, nonce: scan.nonce, door: scan.door, at: scan.offlineAt });
      if (scan.undoNonce) table("conflicts").delete(scan.undoNonce);
      const mark = table("marks").get(identify(scan.code)?.pass ?? "");
      mark.onsuccess = () => mark.result?.nonce === scan.nonce && table("marks").put({ ...mark.result, syncedAt: Date.now() });
    }));
    return true;
  }

  async refreshList() {
    const began = Date.now();
    // The browser revalidates its copy with the ETag.
    const answer = await this.call("/door", null, SYNC_TIMEOUT_MS);
    if (!answer?.ok) return;
    const known = answer.tag && answer.tag === this.listTag ? this.list : null;
    const list = known ?? await OfflineList.load(answer.body);
    await this.store.write((table) => {
      if (!known) table("settings").put(answer.body, "list");
      table("settings").put(began, "listAt");
      // The list replaces older marks. Those of guests who are still inside stay, because they have the door and the time.
      const marks = table("marks").getAll();
      marks.onsuccess = () => marks.result.forEach((/** @type {Mark} */ mark) => {
        const bytes = mark.syncedAt !== null && mark.syncedAt < began - LIST_LAG_MS && decodeCode(mark.code);
        if (bytes && !(mark.isInside && list.find(bytes).isInside)) table("marks").delete(mark.pass);
      });
    });
    [this.list, this.listTag, this.listAt] = [list, answer.tag, began];
  }

  /** Searches by name, number or seat, which needs a connection and a staff member's session. @param {string} text */
  async search(text) {
    const answer = await this.call(`/passes?q=${encodeURIComponent(text)}`, null, SYNC_TIMEOUT_MS);
    return answer?.ok ? /** @type {{pass: NonNullable<Result["pass"]>, name: string | null, email: string, transferred: boolean, inside: boolean}[]} */ (answer.body.items) : null;
  }
}
