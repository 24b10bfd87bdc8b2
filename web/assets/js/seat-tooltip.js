// The seat map's tooltip: the name, state and price of a seat or a standing area. With a mouse it appears on hover. On
// touch screens it asks for confirmation, because the finger covers the seat.

import { one } from "./dom.js";
import { BLOCKED, COMPANION, FREE, HELD, RESTRICTED, SOLD, WHEELCHAIR } from "./venue.js";
import { seatName, text } from "./texts.js";

/** @typedef {import("./seat-map.js").SeatMap} SeatMap */

const FINGER = 21; // distance between seats, in pixels, below which a finger cannot choose one

const STATES = { [FREE]: "", [HELD]: "is-held", [SOLD]: "is-sold", [BLOCKED]: "is-blocked" };

export class SeatTooltip {
  /**
   * @param {SeatMap} map
   * @param {(seat: number) => string} priceOf formats the price
   * @param {(seat: number) => void} choose
   * @param {(seat: number) => HTMLElement | null} questionFor the prompt to confirm before the seat is chosen
   */
  constructor(map, priceOf, choose, questionFor) {
    this.map = map;
    this.questionFor = questionFor;
    this.priceOf = priceOf;
    this.choose = choose;
    this.element = /** @type {HTMLElement} */ (one(".tip", map.element));
    /** @type {(area: string, button: HTMLButtonElement) => unknown} adds a standing place to the basket */
    this.addPlace = () => {};
    /** The standing area that is shown. @type {{area: import("./venue.js").Area, x: number, y: number, stays: boolean} | null} */
    this.area = null;
    map.onPoint = (...point) => this.point(...point);
    map.onMove = () => this.hide();
  }

  hide() {
    this.area = null;
    this.element.hidden = true;
    this.element.classList.remove("ask");
  }

  /** @param {number} seat @param {number} x @param {number} y @param {boolean} pressed @param {boolean} touch */
  point(seat, x, y, pressed, touch) {
    const { map } = this;
    if (this.element.classList.contains("ask") && !pressed) return;
    const area = map.shapes.areaAt(x, y);
    if (area) {
      map.canvas.style.cursor = "pointer";
      this.area = { area, x, y, stays: pressed };
      return this.showArea();
    }
    if (map.sections?.isShown) {
      this.hide();
      map.canvas.style.cursor = seat < 0 ? "grab" : "zoom-in";
      return pressed && seat >= 0 ? map.show(map.venue.name(seat).section) : undefined;
    }
    const canTake = seat >= 0 && (map.mine.has(seat) || map.venue.state[seat] === FREE);
    map.canvas.style.cursor = canTake ? "pointer" : "grab";
    if (seat < 0) this.hide();
    else if (touch && map.seatSize < FINGER) map.zoom((FINGER * 1.5) / map.seatSize, x, y);
    else if (!pressed) this.show(seat, false, false);
    else this.press(seat, canTake, touch);
  }

  /** @param {number} seat @param {boolean} canTake @param {boolean} touch */
  press(seat, canTake, touch) {
    const question = canTake ? this.questionFor(seat) : null;
    if (question || touch) return this.show(seat, canTake && !question, true, question);
    this.hide();
    if (canTake) this.choose(seat);
  }

  /**
   * @param {number} seat
   * @param {boolean} canTake whether it has the button that chooses the seat
   * @param {boolean} stays whether it stays until something else is touched
   * @param {HTMLElement | null} [question]
   */
  show(seat, canTake, stays, question) {
    const { map, map: { venue } } = this;
    this.area = null;
    const button = this.fill(seatName(venue.name(seat)), this.describe(seat), question);
    button.hidden = !canTake;
    button.textContent = text(map.mine.has(seat) ? "give-back" : "take");
    button.onclick = () => {
      this.hide();
      this.choose(seat);
    };
    this.place(...map.toScreen(venue.x[seat], venue.y[seat]), stays);
  }

  /** Shows a standing area. Its button adds one place, and the tooltip then uncovers the map. */
  showArea() {
    if (!this.area) return;
    const { area, x, y, stays } = this.area;
    // A line may break between the details, but not within one.
    const details = this.map.shapes.details(area).map((detail) => detail.replaceAll(" ", "\u00a0"));
    const button = this.fill(area.name, details.join(", "));
    button.hidden = !stays || !area.free;
    button.textContent = text(this.map.shapes.mine.has(area.name) ? "take-another" : "take");
    button.onclick = async () => {
      await this.addPlace(area.name, button);
      if (this.area?.area === area) this.hide();
    };
    this.place(x, y, stays);
  }

  /** Sets the texts, and returns the button. @param {string} name @param {string} about @param {HTMLElement | null} [question] */
  fill(name, about, question) {
    const { element } = this;
    one(".need", element)?.toggleAttribute("hidden", !question);
    if (question) element.append(question);
    /** @type {HTMLElement} */ (one("strong", element)).textContent = name;
    /** @type {HTMLElement} */ (one("span", element)).textContent = about;
    return /** @type {HTMLButtonElement} */ (one("button", element));
  }

  /** @param {number} x @param {number} y @param {boolean} stays */
  place(x, y, stays) {
    const { element, map } = this;
    element.classList.toggle("ask", stays);
    element.hidden = false;
    const left = Math.min(map.size.width - element.offsetWidth - 8, Math.max(8, x - element.offsetWidth / 2));
    const above = y - element.offsetHeight - 22;
    const below = Math.max(0, Math.min(y + 22, map.size.height - element.offsetHeight));
    element.style.transform = `translate(${left}px, ${above > 0 ? above : below}px)`;
  }

  /** @param {number} seat */
  describe(seat) {
    const { venue, mine } = this.map;
    const [state, flags, isMine] = [venue.state[seat], venue.flags[seat], mine.has(seat)];
    const words = [
      text(isMine ? "is-mine" : STATES[/** @type {keyof typeof STATES} */ (state)]),
      isMine || state === FREE ? this.priceOf(seat) : "",
      flags & WHEELCHAIR ? text("is-wheelchair") : "",
      flags & COMPANION ? text("is-companion") : "",
      state === FREE && venue.opened.has(seat) ? text("is-opened") : "",
      flags & RESTRICTED ? text("is-restricted") : "",
    ];
    return words.filter(Boolean).join(", ");
  }
}
