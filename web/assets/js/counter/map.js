// The seat map of the box office. Unlike in the shop, blocked seats can be chosen, and a touch needs no confirmation.

import { backoffDelay } from "../backoff.js";
import { showBands } from "../band-legend.js";
import { all, one } from "../dom.js";
import { SeatFeed } from "../live.js";
import { announce } from "../notices.js";
import { SeatMap } from "../seat-map.js";
import { SeatTooltip } from "../seat-tooltip.js";
import { text } from "../texts.js";
import { BLOCKED, FREE, fetchVenue } from "../venue.js";

const FINGER = 21; // distance between seats, in pixels, below which a finger cannot choose one
const MOUSE = 8; // the same for a mouse
const SECTIONS_MAX = 12; // with more sections, the map has no buttons for them

export class CounterMap {
  /** @param {HTMLElement} element @param {(verb: "add" | "remove", seats: number[]) => void} onPick */
  constructor(element, onPick) {
    this.element = element;
    this.onPick = onPick;
    /** @type {Set<number>} */
    this.selected = new Set();
    /** @type {SeatMap | null} */
    this.map = null;
    this.load(0);
  }

  /** Marks the basket's seats, and brings new ones into view. @param {number[]} lineIds standing places are ignored */
  select(lineIds) {
    const seats = lineIds.filter((lineId) => lineId < 2 ** 31);
    const added = seats.filter((seat) => !this.selected.has(seat));
    this.selected.clear();
    for (const seat of seats) this.selected.add(seat);
    if (added.some((seat) => this.map?.isInView(seat) === false)) this.map?.reveal(added);
    this.map?.draw();
  }

  /** @param {number} failures */
  async load(failures) {
    const { of: showtime = "", venue: venueId = "", behindStage } = this.element.dataset;
    const venue = await fetchVenue(venueId, showtime, [], behindStage);
    if (!venue) {
      announce(text("loading-failed"));
      return void setTimeout(() => this.load(failures + 1), backoffDelay(failures + 1, 5) * 1000);
    }
    const hasButtons = venue.sections.length > 1 && venue.sections.length <= SECTIONS_MAX;
    const map = this.map = new SeatMap(this.element, venue, { stage: text("stage"), head: hasButtons ? 24 : 4, clear: true });
    map.mine = this.selected;
    this.listen(map);
    if (hasButtons) addSectionButtons(map);
    map.show(null);
    showBands(venue.categories);
    new SeatFeed(showtime, venue.mark, (message) => {
      if ((message.seatMapVersion ?? venue.version) !== venue.version) return location.reload();
      map.refresh(venue.applyUpdate(message));
    }, () => {});
  }

  /** @param {SeatMap} map */
  listen(map) {
    const { venue } = map;
    const canPick = (/** @type {number} */ seat) => this.selected.has(seat) || [FREE, BLOCKED].includes(venue.state[seat]);
    /** Adds seats, or removes them if all are in the basket. @param {number[]} wanted */
    const pick = (wanted) => {
      const seats = wanted.filter(canPick);
      const added = seats.filter((seat) => !this.selected.has(seat));
      if (!seats.length) return;
      for (const seat of seats) added.length ? this.selected.add(seat) : this.selected.delete(seat);
      map.draw();
      this.onPick(added.length ? "add" : "remove", added.length ? added : seats);
    };
    const tooltip = new CounterTooltip(map);
    map.onPoint = (seat, x, y, pressed, touch) => {
      map.canvas.style.cursor = seat >= 0 && canPick(seat) ? "pointer" : "grab";
      if (seat < 0) return tooltip.hide();
      if (pressed && map.seatSize < (touch ? FINGER : MOUSE)) return map.zoom((FINGER * (touch ? 1.5 : 1)) / map.seatSize, x, y);
      if (!pressed || !canPick(seat)) return tooltip.show(seat, false, false);
      tooltip.hide();
      pick([seat]);
    };
    this.element.addEventListener("pointerdown", (event) => {
      map.onBox = event.shiftKey ? pick : null;
      // A text field would keep the focus, and take the next shortcut.
      if (event.target === map.canvas) one("#basket")?.focus({ preventScroll: true });
    }, { capture: true });
    for (const button of all("[data-zoom]", this.element)) button.onclick = () => map.zoom(Number(button.dataset.zoom));
  }
}

/** Names a seat's price band, and the reason for which it is blocked. */
class CounterTooltip extends SeatTooltip {
  /** @param {SeatMap} map */
  constructor(map) {
    super(map, (seat) => map.venue.categories[map.venue.category[seat]], () => {}, () => null);
    /** @type {Map<number, string>} */
    this.reasons = new Map();
    for (const block of all("[data-block]", /** @type {HTMLTemplateElement} */ (one("#texts")).content)) {
      for (const seat of block.dataset.block?.split(",") ?? []) this.reasons.set(Number(seat), block.textContent ?? "");
    }
  }

  /** @override @param {number} seat */
  describe(seat) {
    const reason = this.map.venue.state[seat] === BLOCKED ? text("blocked", { reason: this.reasons.get(seat) ?? "…" }) : "";
    return [reason, reason && this.priceOf(seat), super.describe(seat)].filter(Boolean).join(" · ");
  }
}

/** @param {SeatMap} map */
function addSectionButtons(map) {
  const names = [null, ...map.venue.sectionsByName.keys()];
  const buttons = names.map((name) => Object.assign(document.createElement("button"), {
    type: "button",
    textContent: name ?? text("whole"),
    onclick: () => map.show(name),
  }));
  const bar = Object.assign(document.createElement("div"), { className: "floors" });
  bar.append(...buttons);
  map.element.append(bar);
  const { onMove } = map;
  map.onMove = () => {
    onMove();
    buttons.forEach((button, index) => button.setAttribute("aria-pressed", String(names[index] === map.shown)));
  };
}
