// Live feeds: seat states over WebSocket, and queue status over server-sent events. Feeds reconnect with exponential
// backoff and jitter to avoid a thundering herd. If streaming does not work they fall back to polling, and server
// errors never make them poll faster.

import { poll, pollPublic } from "./api.js";
import { backoffDelay, jitterWindow } from "./backoff.js";

const BASE = "/api/v1";
const FIRST_MESSAGE_TIMEOUT = 5; // seconds after which a new connection counts as buffered by a proxy
const IDLE_TIMEOUT = 30; // seconds without a message; the server sends one every 20
const REFUSALS_MAX = 2; // in a row, after which the feed polls
const POLL_SEATS = 5; // seconds between two polls
const POLL_FOR = 60; // seconds of polling before the connection is tried again, and longer in a long queue
const STREAMS_MAX = 3; // across all tabs: HTTP/1.1 browsers allow six connections per site, and forms need some

/** Base class of both feeds: reconnection, polling fallback and shutdown. */
class Feed {
  /** @param {(connected: boolean) => void} onState called when the page becomes up to date, or out of date */
  constructor(onState) {
    this.onState = onState;
    this.failed = 0; // failed attempts in a row
    this.isStale = false; // whether `onState` was called with false
    this.refused = 0; // connections in a row that never opened
    this.pollUntil = 0;
    this.pollInterval = POLL_SEATS; // seconds between two polls
    this.stopped = false;
    this.wake = () => document.hidden || this.scheduleReconnect(Math.random() * (1 + this.spread));
    // A phone that has slept without a network must not sit out its backoff.
    this.retry = () => this.failed > 0 && this.wake();
    addEventListener("online", this.wake);
    document.addEventListener("visibilitychange", this.retry);
    // A page in the browser's back cache must close its connection, and reconnects when it is shown again.
    addEventListener("pagehide", () => this.close());
    addEventListener("pageshow", (event) => event.persisted && this.wake());
  }

  stop() {
    this.stopped = true;
    clearTimeout(this.timer);
    removeEventListener("online", this.wake);
    document.removeEventListener("visibilitychange", this.retry);
    this.close();
  }

  /** Records that the connection works. */
  markConnected() {
    this.failed = 0;
    if (this.isStale) this.onState(true);
    this.isStale = false;
  }

  /** Schedules a retry after a failed connection or poll. @param {number} [least] seconds before the next try at least */
  handleFailure(least) {
    this.close();
    if (this.stopped) return;
    this.failed += 1;
    // A single failure is not reported.
    if (this.failed > 1 && !this.isStale) this.onState(false);
    this.isStale = this.failed > 1;
    this.scheduleReconnect(backoffDelay(this.failed, least));
  }

  /**
   * Restarts the timeout after which a silent connection is replaced by polling. Neither a proxy that buffers nor a phone
   * that changes networks causes an error.
   * @param {number} [seconds]
   */
  resetIdleTimer(seconds = IDLE_TIMEOUT) {
    clearTimeout(this.idleTimer);
    this.idleTimer = setTimeout(() => this.switchToPolling(), seconds * 1000);
  }

  switchToPolling() {
    this.close();
    this.refused = REFUSALS_MAX;
    this.scheduleReconnect(this.spread * Math.random());
  }

  /** @param {number} seconds */
  scheduleReconnect(seconds) {
    clearTimeout(this.timer);
    if (!this.stopped) this.timer = setTimeout(() => this.begin(), seconds * 1000);
  }

  begin() {
    this.close();
    if (this.refused < REFUSALS_MAX) return this.connect();
    if (!this.pollUntil) this.pollUntil = performance.now() + POLL_FOR * Math.max(1, this.spread / POLL_SEATS) * 1000;
    return this.poll();
  }

  /** Polls once, and again after a pause; from time to time it tries a connection instead. */
  async poll() {
    const response = await this.fetchState();
    if (this.stopped) return;
    if (!response.ok) return this.handleFailure(Math.max(this.pollInterval, response.body.retryAfter ?? 0));
    this.applyUpdate(response.body);
    this.pollInterval = this.pollAfter(response.body);
    if (performance.now() > this.pollUntil) this.refused = REFUSALS_MAX - 1;
    if (this.refused < REFUSALS_MAX) this.pollUntil = 0;
    this.scheduleReconnect(this.pollInterval * (0.8 + Math.random() * 0.4));
  }

  // Implemented by each feed:

  /** The jitter window in seconds for reconnecting after an outage that affects all clients. */
  get spread() {
    return 0;
  }

  connect() {}

  close() {}

  /** @returns {Promise<import("./api.js").ApiResponse>} */
  fetchState() {
    throw new Error("subclasses must implement this method");
  }

  /** @param {any} _message */
  applyUpdate(_message) {}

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
      this.applyUpdate(JSON.parse(event.data));
      this.resetIdleTimer();
    };
    socket.onclose = (event) => {
      if (!opened) this.refused += 1;
      this.handleFailure();
      // 1012: the gateway is shutting down; the reason gives the window in seconds for reconnecting to another one.
      // 4408: this client was too slow, and may reconnect immediately.
      if (event.code === 1012) this.scheduleReconnect(Math.random() * Number(/\d+/.exec(event.reason)?.[0] ?? 5));
      else if (event.code === 4408) this.scheduleReconnect(Math.random());
    };
    this.resetIdleTimer(FIRST_MESSAGE_TIMEOUT);
  }

  /** @override */
  fetchState() {
    const query = this.since ? `?since=${encodeURIComponent(this.since)}` : "";
    return poll(`${this.path}/seats${query}`, SEATS_COMPACT);
  }

  /** @override @param {any} message */
  applyUpdate(message) {
    this.markConnected();
    this.since = cursorOf(message);
    this.onMessage(message);
  }

  /** @override */
  close() {
    clearTimeout(this.idleTimer);
    if (!this.socket) return;
    this.socket.onopen = this.socket.onmessage = this.socket.onclose = null;
    this.socket.close();
    this.socket = undefined;
  }
}

/** The `Accept` header that asks for the compact form of the states. */
export const SEATS_COMPACT = "application/vnd.vestibule.seats.compact+json, application/json;q=0.5";

/** Returns the cursor from which a feed resumes. @param {{history?: string, sequence: number}} message */
export function cursorOf({ history, sequence }) {
  return history ? `${history}-${sequence}` : String(sequence);
}

/**
 * Tries to acquire one of the browser's streaming slots. Tabs without a slot poll.
 * @returns {Promise<(() => void) | undefined>} a function that releases the slot, if one was free
 */
async function acquireStreamSlot() {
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

/** Whether a queue's status has no available tickets. @param {any} status */
export function hasNoTickets(status) {
  return status?.availability?.length > 0 && status.availability.every((/** @type {any} */ { available }) => !available);
}

/** The public status of a queue, as it changes, in the format of `GET /showtimes/{id}/queue`. */
export class QueueFeed extends Feed {
  /**
   * @param {string} showtime
   * @param {(status: any) => void} onStatus
   * @param {(connected: boolean) => void} onState
   * @param {() => boolean} [wantsStream] whether to try a stream now, or else to poll
   */
  constructor(showtime, onStatus, onState, wantsStream = () => true) {
    super(onState);
    this.path = `/showtimes/${showtime}/queue`;
    this.onStatus = onStatus;
    this.wantsStream = wantsStream;
    this.begin();
  }

  /** @override */
  get spread() {
    return jitterWindow(this.known);
  }

  /** Whether the live connection is open, and has delivered something. */
  get flows() {
    return Boolean(this.hasMessage) && this.source?.readyState === EventSource.OPEN;
  }

  /** @override */
  async connect() {
    const releaseSlot = this.wantsStream() ? await acquireStreamSlot() : undefined;
    this.close();
    if (this.stopped) return releaseSlot?.();
    if (!releaseSlot) return this.poll();
    this.releaseSlot = releaseSlot;
    const source = new EventSource(`${BASE}${this.path}/live`);
    this.source = source;
    this.resetIdleTimer(FIRST_MESSAGE_TIMEOUT);
    const onMessage = () => {
      this.resetIdleTimer();
      this.hasMessage = true;
      this.refused = 0;
      this.markConnected();
    };
    source.addEventListener("alive", onMessage);
    source.addEventListener("status", (event) => {
      onMessage();
      this.applyUpdate(JSON.parse(event.data));
    });
    source.onerror = () => {
      this.hasMessage = false;
      const refused = source.readyState === EventSource.CLOSED;
      if (refused) this.refused += 1;
      // A proxy that refuses streams is no outage, unless the polls fail too.
      if (refused && this.refused >= REFUSALS_MAX) return this.switchToPolling();
      // After the first failure the browser reconnects by itself: it sends the id of the last event, and the server
      // continues from there.
      if (refused || this.failed > 0) this.handleFailure(this.spread * Math.random());
      else this.failed = 1;
    };
  }

  /** @override */
  fetchState() {
    return pollPublic(this.path);
  }

  /** @override @param {any} status */
  applyUpdate(status) {
    this.markConnected();
    this.known = status;
    this.onStatus(status);
  }

  /** @override @param {any} status */
  pollAfter(status) {
    return status.refreshIntervalSeconds ?? 5;
  }

  /** @override */
  close() {
    clearTimeout(this.idleTimer);
    this.source?.close();
    this.releaseSlot?.();
    this.source = undefined;
    this.hasMessage = false;
  }
}
