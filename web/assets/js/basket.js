// Synchronises the buyer's seat selection with the hold on the server. Each change is sent immediately; changes made
// during a request are batched into the next one. If another buyer was faster, only that seat is lost.

import { change, get } from "./api.js";

/** @typedef {{amount: number, currency: string}} Money */
/** @typedef {{id: string, price: Money | null}} HeldSeat */
/** @typedef {{area: string, quantity: number, price: Money | null, sum?: Money}} HeldArea */

/**
 * Why the selection could not be held. Each value names a text of the page.
 * @typedef {"lost" | "orphan" | "need" | "limit" | "ended" | "paying" | "changed" | "offline" | "failed"} BasketError
 */

/** Refusals that mean that the hold has ended. */
const ENDED = ["hold_gone", "no_such_hold", "not_admitted"];

export class Basket {
  /** @type {Map<string, Money | null>} */
  held = new Map(); // seats in the hold, with their prices
  /** @type {HeldArea[]} */
  areas = [];
  /** @type {Money | null} */
  total = null;
  /** @type {Set<string>} */
  chosen = new Set(); // the buyer's selection
  hasTiers = false; // checkout then asks less than the full prices that a hold has
  isStuck = false; // the choice was refused; it is sent again after the next change
  /** @type {Promise<void> | undefined} */
  settling;

  /**
   * @param {string} showtime
   * @param {string} hold its id; empty while nothing is held
   * @param {string[]} seats the seats in the hold
   */
  constructor(showtime, hold, seats) {
    this.showtime = showtime;
    /** Called when the choice or the hold has changed. */
    this.onChange = () => {};
    /** @type {(seconds: number) => void} called with the seconds until the hold expires */
    this.onExpiryChange = () => {};
    /** @type {(trouble: BasketError, seats: string[]) => void} */
    this.onError = () => {};
    /** Called when this page has changed the hold, so that other tabs can show the same basket. */
    this.onHoldSaved = () => {};
    /** Creates a guest session in a sale without a queue. Returns whether that succeeded. */
    this.enter = async () => false;
    /** Whether the buyer has confirmed the need for a wheelchair space. */
    this.needsAccessible = () => false;
    /** @type {(seat: string, isMine: boolean) => void} called when the server has held or released a seat */
    this.onSeatChange = () => {};
    this.hold = hold;
    this.set(hold, seats);
  }

  /** Reads the hold from the server: the page only has the ids of its seats. */
  async read() {
    const { hold } = this;
    const response = hold ? await this.withTierPrices(await get(`/holds/${hold}`)) : null;
    if (response?.ok && this.hold === hold && !this.settling) this.applyHold(response, [], []);
  }

  /** Another tab has changed the hold. @param {string} hold its id; empty if there is none */
  async follow(hold) {
    await this.settling;
    const before = this.contents;
    if (hold !== this.hold) this.set(hold, []);
    await this.read();
    this.onChange();
    if (before !== this.contents && before !== "[]") this.onError("changed", []);
  }

  /** The held items, serialised for comparison. */
  get contents() {
    return JSON.stringify([...[...this.held.keys()].sort(), ...this.areas.map(({ area, quantity }) => [area, quantity])]);
  }

  /** Releases all seats and standing places. */
  async clear() {
    while (this.settling) await this.settling;
    const seats = [...this.held.keys()];
    this.chosen.clear();
    if (!this.hold) return this.onChange();
    const response = change("DELETE", `/holds/${this.hold}`);
    this.settling = response.then((response) => this.applyUpdate(response, [], seats)).finally(() => { this.settling = undefined; });
    await this.settling;
    await this.settle(); // seats that were chosen meanwhile
  }

  /** Resets the hold to the state in a server-rendered page. @param {string} hold @param {string[]} seats */
  set(hold, seats) {
    this.hold = hold;
    this.held = new Map(seats.map((id) => [id, null]));
    this.areas = [];
    this.total = null;
    this.chosen = new Set(seats);
    this.isStuck = false;
  }

  /** The number of chosen seats and places. */
  get count() {
    return this.chosen.size + this.areas.reduce((sum, area) => sum + area.quantity, 0);
  }

  /** Whether the hold has exactly the chosen seats. */
  get isSettled() {
    return this.chosen.size === this.held.size && [...this.chosen].every((id) => this.held.has(id));
  }

  /** Chooses a seat, or removes it from the choice. @param {string} id */
  toggle(id) {
    if (!this.chosen.delete(id)) this.chosen.add(id);
    this.isStuck = false;
    this.onChange();
    return this.settle();
  }

  /** Sends changes until the hold has the chosen seats, or the server has refused. */
  settle() {
    this.settling ??= this.sendChanges().finally(() => { this.settling = undefined; });
    return this.settling;
  }

  async sendChanges() {
    while (!this.isSettled && !this.isStuck) {
      const add = [...this.chosen].filter((id) => !this.held.has(id));
      const remove = [...this.held.keys()].filter((id) => !this.chosen.has(id));
      await this.applyUpdate(await this.send(add, remove), add, remove);
    }
  }

  /** Releases one standing place in an area. @param {string} area */
  async releasePlace(area) {
    while (this.settling) await this.settling;
    if (!this.areas.some((held) => held.area === area)) return;
    const isLast = this.held.size + this.areas.reduce((sum, held) => sum + held.quantity, 0) === 1;
    const path = `/holds/${this.hold}`;
    const response = isLast ? change("DELETE", path) : change("PATCH", path, { remove: { area, quantity: 1 } });
    this.settling = response.then((response) => this.applyUpdate(response, [], [])).finally(() => { this.settling = undefined; });
    await this.settling;
    await this.settle(); // seats that were chosen meanwhile
  }

  /** @param {import("./api.js").ApiResponse} response @param {string[]} add @param {string[]} remove */
  async applyUpdate(response, add, remove) {
    if (response.ok) {
      this.applyHold(await this.withTierPrices(response), add, remove);
      this.onHoldSaved();
    } else {
      await this.handleRefusal(response, add);
    }
    this.onChange();
  }

  /** @param {string[]} add @param {string[]} remove */
  async send(add, remove) {
    const response = await this.sendOnce(add, remove);
    return response.status === 401 && (await this.enter()) ? this.sendOnce(add, remove) : response;
  }

  /** @param {string[]} add @param {string[]} remove */
  sendOnce(add, remove) {
    /** @type {{seats: string[], accessible?: boolean}} */
    const selection = this.needsAccessible() ? { seats: add, accessible: true } : { seats: add };
    if (!this.hold) return change("POST", `/showtimes/${this.showtime}/holds`, selection);
    if (!this.chosen.size && !this.areas.length) return change("DELETE", `/holds/${this.hold}`);
    /** @type {Record<string, {seats: string[]}>} */
    const changes = {};
    if (add.length) changes.add = selection;
    if (remove.length) changes.remove = { seats: remove };
    return change("PATCH", `/holds/${this.hold}`, changes);
  }

  /**
   * Gives a hold the prices that checkout would ask now. If they cannot be read, it keeps the full prices, which are never lower.
   * @param {import("./api.js").ApiResponse} response
   */
  async withTierPrices(response) {
    const hold = response.body;
    if (!this.hasTiers || !response.ok || !hold.holdId) return response;
    const quote = await change("POST", `/holds/${hold.holdId}/quote`, { applyTiers: true });
    if (!quote.ok) return response;
    /** @type {{seat: string | null, area: string | null, price: Money}[]} */
    const tickets = quote.body.tickets;
    for (const seat of hold.seats ?? []) seat.price = tickets.find((ticket) => ticket.seat === seat.id)?.price ?? seat.price;
    for (const held of hold.areas ?? []) {
      const amount = tickets.filter((ticket) => ticket.area === held.area).reduce((sum, ticket) => sum + ticket.price.amount, 0);
      held.sum = { ...quote.body.total, amount };
    }
    hold.total = quote.body.total;
    return response;
  }

  /** @param {import("./api.js").ApiResponse} response @param {string[]} add @param {string[]} remove */
  applyHold(response, add, remove) {
    const { holdId = "", seats = [], areas = [], total = null, expiresAt } = response.body;
    const before = this.held;
    this.hold = holdId;
    this.held = new Map(seats.map((/** @type {HeldSeat} */ seat) => [seat.id, seat.price]));
    this.areas = areas;
    this.total = total;
    // Also shows changes that another tab or device has made.
    for (const id of this.held.keys()) if (!add.includes(id) && !before.has(id)) this.chosen.add(id);
    for (const id of before.keys()) if (!remove.includes(id) && !this.held.has(id)) this.chosen.delete(id);
    if (expiresAt) this.onExpiryChange(response.secondsTo(expiresAt));
    for (const id of add) this.onSeatChange(id, true);
    for (const id of remove) this.onSeatChange(id, false);
  }

  /** @param {import("./api.js").ApiResponse} response @param {string[]} add */
  async handleRefusal(response, add) {
    const { code, seats = [] } = response.body;
    if (code === "seats_unavailable" && seats.some((/** @type {string} */ id) => this.chosen.has(id))) {
      for (const id of seats) this.chosen.delete(id);
      this.onError("lost", seats);
    } else if (code === "leaves_orphan") {
      this.isStuck = true;
      this.onError("orphan", seats);
    } else if (code === "need_not_stated" && seats.some((/** @type {string} */ id) => this.chosen.has(id))) {
      for (const id of seats) this.chosen.delete(id);
      this.onError("need", seats);
    } else if (code === "not_eligible" || code === "already_used") {
      this.isStuck = true;
      location.assign(`/showtimes/${this.showtime}/entry${code === "already_used" ? "?used=1" : ""}`);
    } else if (ENDED.includes(code) || response.status === 401) {
      this.end();
    } else {
      // The request changed nothing, so roll the selection back to the held seats.
      for (const id of add) this.chosen.delete(id);
      for (const id of this.held.keys()) this.chosen.add(id);
      const before = this.held;
      // Another tab may have changed the hold, so this page may show an old one.
      const now = this.hold ? await get(`/holds/${this.hold}`) : null;
      if (now && ENDED.includes(now.body.code)) return this.end();
      if (now?.ok) this.applyHold(await this.withTierPrices(now), [], []);
      const isOther = before.size !== this.held.size || [...before.keys()].some((id) => !this.held.has(id));
      const isLimit = code === "buyer_limit" || code === "too_many_seats";
      const other = isOther ? "changed" : response.status === 0 ? "offline" : "failed";
      this.onError(isLimit ? "limit" : code === "hold_has_order" ? "paying" : other, []);
    }
  }

  /** The hold has ended. */
  end() {
    this.set("", []);
    this.onError("ended", []);
  }
}
