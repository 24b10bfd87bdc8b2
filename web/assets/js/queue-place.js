// Follows the place of a queued visitor from the public status alone, so that waiting and the draw need no page requests.
//
//   <main data-version="…" data-sequence="…" data-stand="before" data-number="7" data-opens-at="…" data-opens-in="600">
//   <main data-version="…" data-sequence="…" data-stand="waiting" data-place="842" data-cursor="40" data-ahead-at-load="790">

import { jitterWindow } from "./backoff.js";
import { drawnPlace } from "./draw.js";
import { PeopleAhead } from "./queue-ahead.js";
import { showCard, showCountdown, showMessage, showPosition, showPrequeue, waitSeconds } from "./queue-view.js";
import { showTerms } from "./sale-terms.js";

const COUNTDOWN_FROM = 3600; // seconds
const STREAM_POSITIONS = 100_000; // visitors further back poll, which a CDN can answer
const RELOADS_PER_SECOND = 2000; // across all visitors, when their pages are out of date
const DRAW_POLLS_PER_SECOND = 40_000; // across all visitors
const STATUS_AGE_MAX = 1.3; // seconds in the caches of a gateway and a CDN
const LATE_OPENING = 60; // seconds for which a draw may wait for its public random number

/** The visitor's place on one rendered page. */
export class QueuePlace {
  /** @param {HTMLElement} main */
  constructor(main) {
    this.data = main.dataset;
    this.isReplaced = false; // whether a newer page is shown
    // Unlike timers, the wall clock keeps running while a phone sleeps. Only its differences are used.
    this.opensAt = Date.now() + Number(this.data.opensIn) * 1000;
    /** @type {any} */
    this.status = undefined;
    /** @type {PeopleAhead | undefined} */
    this.people = undefined;
    /** @type {number | undefined} */
    this.counted = undefined;
  }

  /** Before the draw, the ticket's number stands in for the place. */
  get ahead() {
    const { place, number, aheadAtLoad, cursor = 0 } = this.data;
    return this.counted ?? Number(aheadAtLoad ?? Math.max(0, Number(place ?? number) - Number(cursor) - 1));
  }

  get wantsStream() {
    return this.ahead < STREAM_POSITIONS;
  }

  /** Whether only a new page can show the status. */
  get isOutdated() {
    const { status, data } = this;
    if (!status) return false;
    if (status.detailsVersion !== data.version) return true;
    if (data.stand !== "before") return !["open", "paused"].includes(status.state);
    return !["scheduled", "prequeue"].includes(status.state) || Date.parse(status.opensAt ?? "").toString() !== (data.opensAt ?? "NaN");
  }

  /** The seconds after which an outdated page is loaded again. The front of the queue goes first. */
  get reloadDelay() {
    // A visitor whose place could not be computed may be the first.
    if (!this.data.place && this.status?.state === "open") return Math.random() * jitterWindow(this.status);
    return this.ahead / RELOADS_PER_SECOND + Math.random();
  }

  /** Without a stream, the seconds until the next status matters: at the opening, and as the turn comes closer. */
  get pollDelay() {
    if (!this.status) return Infinity;
    // The first in the queue are called as soon as anybody leaves, which can be long before the estimate.
    if (this.data.stand !== "before") return Math.max(3, Math.min(this.ahead / 2, this.status.pace ? waitSeconds(this.ahead, this.status) / 4 : Infinity));
    const left = (this.opensAt - Date.now()) / 1000;
    return left > -LATE_OPENING ? Math.max(0, left) + STATUS_AGE_MAX + Math.random() * this.status.joined / DRAW_POLLS_PER_SECOND : Infinity;
  }

  /** Shows the countdown in the last hour. */
  updateCountdown() {
    const left = (this.opensAt - Date.now()) / 1000;
    if (this.data.stand === "before" && left < COUNTDOWN_FROM) showCountdown(left);
  }

  /** Shows a status, unless the page is newer. @param {any} status */
  async show(status) {
    const { data } = this;
    if (status.history === data.history && status.sequence < Number(data.sequence)) return;
    this.status = status;
    // A restore may have lost the ticket. During an upgrade, an older gateway's status lacks the seed and the pace.
    if (status.history !== data.history || !status.detailsVersion) return;
    const isOpen = ["open", "paused"].includes(status.state);
    if (!data.place && status.drawSeed) {
      // Without HTTPS, browsers offer no SHA-256, and the page is loaded again.
      const place = crypto.subtle && await drawnPlace(Number(data.number), status.entrants, status.drawSeed);
      if (!place || this.isReplaced) return;
      data.place = String(place);
    } else if (!data.place && isOpen) {
      data.place = data.number;
    }
    const phase = status.state === "paused" ? "paused" : "waiting";
    if (isOpen && data.place && data.stand !== phase && data.stand !== "returns") {
      data.stand = phase;
      showCard(phase);
    }
    if (data.stand === "before") {
      showPrequeue(Number(data.place ?? 0), status);
    } else {
      this.people ??= new PeopleAhead(data.showtime ?? "", Number(data.place), Number(data.aheadAtLoad ?? Infinity));
      const counted = this.people.update(status);
      this.counted = counted;
      showPosition({ phase: data.stand ?? "", place: Number(data.place), ahead: counted }, status);
    }
    showTerms(status);
    showMessage(status.message);
  }
}
