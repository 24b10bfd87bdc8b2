// Shares one queue feed between all tabs, with leader election by Web Lock. The leader keeps the connection and
// broadcasts updates. When it closes, the next tab gets the lock; when it is frozen, as on phones, another tab steals
// the lock.

import { QueueFeed } from "./live.js";

const CHECK_EVERY = 20; // seconds between liveness checks of the leader tab
const TIMEOUT_SECONDS = 3; // seconds

/** A `QueueFeed` that the tabs of this browser share. */
export class SharedFeed {
  /**
   * @param {string} showtime
   * @param {(status: any) => void} onStatus
   * @param {(connected: boolean) => void} onState
   * @param {() => boolean} [wantsStream] whether to try a stream now, or else to poll
   */
  constructor(showtime, onStatus, onState, wantsStream = () => true) {
    this.showtime = showtime;
    this.onStatus = onStatus;
    this.wantsStream = wantsStream;
    this.onState = onState;
    this.stopped = false;
    this.isStreamingElsewhere = false;
    /** @type {any} */
    this.known = undefined;
    this.wake = () => document.hidden || this.check();
    // Without https there are no locks, and each tab has its own feed.
    if (!navigator.locks) {
      this.lead();
      return;
    }
    this.tabs = new BroadcastChannel(`queue ${showtime}`);
    this.tabs.onmessage = ({ data }) => this.handleMessage(data);
    document.addEventListener("visibilitychange", this.wake);
    this.requestLock(false);
    this.check();
  }

  /** Whether a live connection is open, here or in another tab. */
  get flows() {
    return this.feed ? this.feed.flows : this.isStreamingElsewhere;
  }

  stop() {
    this.stopped = true;
    clearTimeout(this.timer);
    document.removeEventListener("visibilitychange", this.wake);
    this.resign();
    this.tabs?.close();
  }

  /**
   * Requests the lock, and becomes the leader once it is granted.
   * @param {boolean} steal whether to take it from its holder
   */
  requestLock(steal) {
    this.resign();
    const lockRequest = new AbortController();
    this.lockRequest = lockRequest;
    const { signal } = lockRequest;
    const hold = () => new Promise((release) => {
      if (signal.aborted) return release(undefined);
      signal.addEventListener("abort", release);
      this.lead();
    });
    navigator.locks.request(`queue ${this.showtime}`, steal ? { steal } : { signal }, hold).catch((error) => {
      if (signal.aborted) return;
      // Another tab stole the lock, or this page is not allowed to use locks.
      if (error.name === "AbortError") this.requestLock(false);
      else this.lead();
    });
  }

  lead() {
    const onStatus = (/** @type {any} */ status) => {
      this.known = status;
      this.tabs?.postMessage({ status, flows: this.flows });
      this.onStatus(status);
    };
    /** @type {QueueFeed | undefined} */
    this.feed = new QueueFeed(this.showtime, onStatus, (connected) => {
      this.tabs?.postMessage({ connected, flows: this.flows });
      this.onState(connected);
    }, this.wantsStream);
  }

  resign() {
    this.lockRequest?.abort();
    this.feed?.stop();
    this.feed = undefined;
  }

  /** Pings the leader tab for the status, and takes over if there is no reply. */
  check() {
    clearTimeout(this.timer);
    if (this.stopped) return;
    this.isAnswered = false;
    if (!this.feed) this.tabs?.postMessage({ asks: true });
    this.timer = setTimeout(() => {
      if (!this.isAnswered && !this.feed) this.requestLock(true);
      this.timer = setTimeout(() => this.check(), CHECK_EVERY * 1000);
    }, TIMEOUT_SECONDS * 1000);
  }

  /** @param {{asks?: true, status?: any, connected?: boolean, flows?: boolean}} message from another tab */
  handleMessage({ asks, status, connected, flows }) {
    if (this.feed) return asks && this.tabs?.postMessage({ status: this.known, flows: this.flows });
    if (asks) return;
    this.isAnswered = true;
    this.isStreamingElsewhere = Boolean(flows);
    if (connected !== undefined) this.onState(connected);
    if (!status || JSON.stringify(status) === JSON.stringify(this.known)) return;
    this.known = status;
    this.onStatus(status);
  }
}
