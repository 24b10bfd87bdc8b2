// Live feeds: seat states over WebSocket, and queue status over server-sent events. Feeds reconnect with exponential
// backoff and jitter to avoid a thundering herd. If streaming does not work they fall back to polling, and server
// errors never make them poll faster.

import { get } from "./api.js";
import { pauseAfter, spreadOf } from "./pause.js";

const BASE = "/api/v1";
const SILENCE_MAX = 45; // seconds without a message after which a connection counts as dead
const POLL_SEATS = 5; // seconds between two polls
const POLL_FOR = 60; // seconds of polling before the connection is tried again
const STREAMS_MAX = 3; // across all tabs: HTTP/1.1 browsers allow six connections per site, and forms need some

/** Base class of both feeds: reconnection, polling fallback and shutdown. */
class Feed {
  /** @param {(connected: boolean) => void} onState called when the page becomes up to date, or out of date */
  constructor(onState) {
    this.onState = onState;
    this.failed = 0; // failed attempts in a row
    this.isLate = false; // whether `onState` was called with false
    this.refused = 0; // connections in a row that never opened
    this.pollUntil = 0;
    this.pace = POLL_SEATS; // seconds between two polls
    this.stopped = false;
    this.wake = () => document.hidden || this.soon(Math.random() * (1 + this.spread));
    addEventListener("online", this.wake);
    // A page in the browser's back cache must close its connection, and reconnects when it is shown again.
    addEventListener("pagehide", () => this.close());
    addEventListener("pageshow", (event) => event.persisted && this.wake());
  }

  stop() {
    this.stopped = true;
    clearTimeout(this.timer);
    removeEventListener("online", this.wake);
    this.close();
  }

  /** Records that the connection works. */
  heard() {
    this.failed = 0;
    if (this.isLate) this.onState(true);
    this.isLate = false;
  }

  /** Schedules a retry after a failed connection or poll. @param {number} [least] seconds before the next try at least */
  broke(least) {
    this.close();
    if (this.stopped) return;
    this.failed += 1;
    // A single failure is not reported.
    if (this.failed > 1 && !this.isLate) this.onState(false);
    this.isLate = this.failed > 1;
    this.soon(pauseAfter(this.failed, least));
  }

  /** Restarts the idle timeout, which is needed because a phone that changes networks gets no error. */
  watch() {
    clearTimeout(this.silence);
    this.silence = setTimeout(() => this.broke(this.spread * Math.random()), SILENCE_MAX * 1000);
  }

  /** @param {number} seconds */
  soon(seconds) {
    clearTimeout(this.timer);
    if (!this.stopped) this.timer = setTimeout(() => this.begin(), seconds * 1000);
  }

  begin() {
    this.close();
    if (this.refused < 2) return this.connect();
    if (!this.pollUntil) this.pollUntil = performance.now() + POLL_FOR * 1000;
    return this.poll();
  }

  /** Polls once, and again after a pause; from time to time it tries a connection instead. */
  async poll() {
    const answer = await this.ask();
    if (this.stopped) return;
    if (!answer.ok) return this.broke(Math.max(this.pace, answer.body.retryAfter ?? 0));
    this.take(answer.body);
    this.pace = this.pollAfter(answer.body);
    if (performance.now() > this.pollUntil) this.refused = 1;
    if (this.refused < 2) this.pollUntil = 0;
    this.soon(this.pace * (0.8 + Math.random() * 0.4));
  }

  // Implemented by each feed:

  /** The jitter window in seconds for reconnecting after an outage that affects all clients. */
  get spread() {
    return 0;
  }

  connect() {}

  close() {}

  /** @returns {Promise<import("./api.js").Answer>} */
  ask() {
    throw new Error("subclasses must implement this method");
  }

  /** @param {any} _message */
  take(_message) {}

  /** @param {any} _answer */
  pollAfter(_answer) {
    return POLL_SEATS;
  }
}

/**
 * The states of a showtime's seats, as they change.
 *
 * A message is `{history, sequence, since, states | changes, areas, counts}`: `states` replaces all states, `changes`
 * updates some. If the server does not know what changed since our position, it sends all states, so nothing has to be
 * compared here.
 */
export class SeatFeed extends Feed {
  /**
   * @param {string} showtime
   * @param {string} since `{history}-{sequence}` of what the page has already, or empty
   * @param {(message: any) => void} onMessage
   * @param {(connected: boolean) => void} onState
   */
  constructor(showtime, since, onMessage, onState) {
    super(onState);
    this.path = `/showtimes/${showtime}`;
    this.since = since;
    this.onMessage = onMessage;
    this.begin();
  }

  /** @override */
  connect() {
    const url = new URL(BASE + this.path + "/live", location.href);
    url.protocol = url.protocol.replace("http", "ws");
    if (this.since) url.searchParams.set("since", this.since);
    const socket = new WebSocket(url);
    this.socket = socket;
    let opened = false;
    socket.onopen = () => { opened = true; };
    socket.onmessage = (event) => {
      this.refused = 0;
      this.take(JSON.parse(event.data));
      this.watch();
    };
    socket.onclose = (event) => {
      if (!opened) this.refused += 1;
      this.broke();
      // 1012: the gateway is shutting down; the reason gives the window in seconds for reconnecting to another one.
      // 4408: this client was too slow, and may reconnect immediately.
      if (event.code === 1012) this.soon(Math.random() * Number(/\d+/.exec(event.reason)?.[0] ?? 5));
      else if (event.code === 4408) this.soon(Math.random());
    };
    this.watch();
  }

  /** @override */
  ask() {
    const query = this.since ? `?since=${encodeURIComponent(this.since)}` : "";
    return get(`${this.path}/seats${query}`, SEATS_COMPACT);
  }

  /** @override @param {any} message */
  take(message) {
    this.heard();
    this.since = markOf(message);
    this.onMessage(message);
  }

  /** @override */
  close() {
    clearTimeout(this.silence);
    if (!this.socket) return;
    this.socket.onopen = this.socket.onmessage = this.socket.onclose = null;
    this.socket.close();
    this.socket = undefined;
  }
}

/** The `Accept` header that asks for the compact form of the states. */
export const SEATS_COMPACT = "application/vnd.vestibule.seats.compact+json, application/json;q=0.5";

/** Returns the cursor from which a feed resumes. @param {{history?: string, sequence: number}} message */
export function markOf({ history, sequence }) {
  return history ? `${history}-${sequence}` : String(sequence);
}

/**
 * Tries to acquire one of the browser's streaming slots. Tabs without a slot poll.
 * @returns {Promise<(() => void) | undefined>} a function that releases the slot, if one was free
 */
async function takeTurn() {
  const nothing = () => {};
  // Without https there are no locks.
  if (!navigator.locks) return nothing;
  for (let turn = 0; turn < STREAMS_MAX; turn++) {
    const end = await new Promise((resolve) => {
      const keep = (/** @type {Lock | null} */ lock) => (lock ? new Promise(resolve) : resolve(undefined));
      navigator.locks.request(`stream-${turn}`, { ifAvailable: true }, keep).catch(() => resolve(nothing));
    });
    if (end) return end;
  }
  return undefined;
}

/** The public status of a queue, as it changes, in the format of `GET /showtimes/{id}/queue`. */
export class LineFeed extends Feed {
  /**
   * @param {string} showtime
   * @param {(status: any) => void} onStatus
   * @param {(connected: boolean) => void} onState
   */
  constructor(showtime, onStatus, onState) {
    super(onState);
    this.path = `/showtimes/${showtime}/queue`;
    this.onStatus = onStatus;
    this.begin();
  }

  /** @override */
  get spread() {
    return spreadOf(this.known);
  }

  /** Whether the live connection is open. */
  get flows() {
    return this.source?.readyState === EventSource.OPEN;
  }

  /** @override */
  async connect() {
    const endTurn = await takeTurn();
    this.close();
    if (this.stopped) return endTurn?.();
    if (!endTurn) return this.poll();
    this.endTurn = endTurn;
    const source = new EventSource(`${BASE}${this.path}/live`);
    this.source = source;
    this.watch();
    source.onopen = () => this.heard();
    source.addEventListener("alive", () => this.watch());
    source.addEventListener("status", (event) => {
      this.watch();
      this.refused = 0;
      this.take(JSON.parse(event.data));
    });
    source.onerror = () => {
      clearTimeout(this.silence);
      const refused = source.readyState === EventSource.CLOSED;
      if (refused) this.refused += 1;
      // After the first failure the browser reconnects by itself: it sends the id of the last event, and the server
      // continues from there.
      if (refused || this.failed > 0) this.broke(this.spread * Math.random());
      else this.failed = 1;
    };
  }

  /** @override */
  ask() {
    return get(this.path);
  }

  /** @override @param {any} status */
  take(status) {
    this.heard();
    this.known = status;
    this.onStatus(status);
  }

  /** @override @param {any} status */
  pollAfter(status) {
    return status.refreshIntervalSeconds ?? 5;
  }

  /** @override */
  close() {
    clearTimeout(this.silence);
    this.source?.close();
    this.endTurn?.();
    this.source = undefined;
  }
}
