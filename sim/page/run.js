// The report of one simulator run: a timeline on a canvas, an event list, and the history of each id. Only visible
// items are drawn, so long runs stay fast.

/** @typedef {{ from: number, to: number, lanes: number[], text: string, line: number }} Bar */
/** @typedef {[at: number, lane: number, host: string, text: string]} Line */
/**
 * The data that the simulator embeds in the page. Times are in milliseconds.
 * @typedef {object} Drawing
 * @property {number} end
 * @property {string[]} lanes
 * @property {Line[]} lines
 * @property {Record<string, number[]>} stories
 * @property {Bar[]} faults
 * @property {Bar[]} leads
 * @property {Bar[]} downs
 * @property {[at: number, name: string][]} stages
 * @property {[line: number, word: string] | null} broken
 * @property {number | null} related
 */

/** Sizes in pixels: the names of the lanes, the time axis, a row of faults, a leader's stripe, a lane, an event. */
const NAMES = 76, AXIS = 34, FAULT = 17, STRIPE = 13, LANE = 13, ROW = 24;
/** The maximum number of fault rows. Further concurrent faults overlap. */
const FAULT_ROWS_MAX = 6;
/** The maximum pixels per millisecond, and for the whole run: browsers limit the width of an element. */
const SCALE_MAX = 20, WIDTH_MAX = 8_000_000;
const IDS = /((?:Order|Hold|Ticket)\(g[^()]*\))/;
const IMPORTANT = /^(FAULT|OVER|LEADER|UPGRADE|STEP|TRUE|WAITS|GIVES UP)/;

/**
 * @template {HTMLElement} T
 * @param {string} id
 * @param {new () => T} sort
 */
function byId(id, sort) {
  const found = document.getElementById(id);
  if (!(found instanceof sort)) throw new Error(`the page lacks #${id}`);
  return found;
}

/**
 * @param {string} tag
 * @param {string} className
 * @param {...(Node | string)} children
 */
function make(tag, className, ...children) {
  const element = document.createElement(tag);
  element.className = className;
  element.append(...children);
  return element;
}

/** @type {Drawing} */
const run = JSON.parse(byId("data", HTMLElement).textContent ?? "");
const scroller = byId("lanes", HTMLElement), canvas = byId("canvas", HTMLCanvasElement);
const list = byId("events", HTMLElement), rows = byId("rows", HTMLElement), aside = byId("story", HTMLElement);
const laneChoice = byId("lane", HTMLSelectElement), find = byId("find", HTMLInputElement);

const everything = run.lines.map((_, index) => index);
const groups = [...new Set(run.leads.map((bar) => bar.text))].sort();
/** Pixels per millisecond. */
let scale = 0;
/** Line indices: the filtered list, the selected line, and the lines of the selected history. */
let listed = everything, chosen = -1, highlighted = new Set(/** @type {number[]} */ ([]));

/** @param {number} at */
const seconds = (at) => (at / 1000).toFixed(3);
/** @param {string} group */
const colourOf = (group) => `--c${[3, 4, 5, 6, 1][Number(group.slice(1)) % 5]}`;

// Lanes -----------------------------------------------------------------------------------------------------------

/** The row of each fault: the first one that is free at its beginning. */
const faultRows = (() => {
  /** @type {number[]} */
  const ends = [];
  return run.faults.map((bar, index) => {
    const free = ends.findIndex((end) => end < bar.from);
    const row = free >= 0 ? free : ends.length < FAULT_ROWS_MAX ? ends.length : index % FAULT_ROWS_MAX;
    ends[row] = Math.max(bar.to, bar.from + run.end / 12);
    return row;
  });
})();

/** Each lane with its position and its lines in chronological order. */
const lanes = run.lanes.map((name) => ({ name, top: 0, height: LANE, lines: /** @type {number[]} */ ([]) }));
everything.forEach((index) => lanes[run.lines[index][1]].lines.push(index));
const lanesHeight = lanes.reduce((top, lane) => {
  if (lane.name === "world") lane.height = (Math.max(0, ...faultRows) + 1) * FAULT + 4;
  if (lane.name.startsWith("node-")) lane.height = Math.max(groups.length, 1) * STRIPE + 9;
  lane.top = top;
  return top + lane.height;
}, AXIS);

/**
 * Binary search for the first of `lines` at or after the time `at`.
 * @param {number[]} lines
 * @param {number} at
 */
function firstFrom(lines, at) {
  let low = 0, high = lines.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (run.lines[lines[middle]][0] < at) low = middle + 1;
    else high = middle;
  }
  return low;
}

const scaleMin = () => (scroller.clientWidth - NAMES - 12) / Math.max(run.end, 1);
/** @param {number} at */
const xOf = (at) => NAMES + at * scale - scroller.scrollLeft;
/** @param {number} x */
const timeAt = (x) => (x - NAMES + scroller.scrollLeft) / scale;

/**
 * Sets the scale, keeping the time `at` at position `x`.
 * @param {number} wanted
 */
function zoom(wanted, at = timeAt((scroller.clientWidth + NAMES) / 2), x = xOf(at)) {
  scale = Math.max(scaleMin(), Math.min(wanted, SCALE_MAX, WIDTH_MAX / run.end));
  const extent = byId("extent", HTMLElement).style;
  extent.width = `${Math.floor(NAMES + run.end * scale + 12)}px`;
  extent.height = `${lanesHeight}px`;
  scroller.scrollLeft = NAMES + at * scale - x || 0;
  draw();
}

function draw() {
  const width = scroller.clientWidth, height = Math.min(scroller.clientHeight, lanesHeight);
  Object.assign(canvas, { width: width * devicePixelRatio, height: height * devicePixelRatio });
  Object.assign(canvas.style, { width: `${width}px`, height: `${height}px` });
  const ctx = canvas.getContext("2d");
  if (!ctx) return;
  const style = getComputedStyle(document.body);
  ctx.scale(devicePixelRatio, devicePixelRatio);
  ctx.font = `11px ${style.fontFamily}`;
  ctx.textBaseline = "middle";
  /** @type {(colour: string, alpha?: number) => void} */
  const use = (colour, alpha = 1) => void Object.assign(ctx, { fillStyle: style.getPropertyValue(colour), globalAlpha: alpha });
  /** @type {(bar: Bar, top: number, tall: number) => [number, number]} Draws a bar; returns its left edge and length. */
  const fill = (bar, top, tall) => {
    const left = Math.max(xOf(bar.from), NAMES - 4), length = Math.min(Math.max(xOf(bar.to), xOf(bar.from) + 3), width) - left;
    if (length > 0) ctx.fillRect(left, top, length, tall);
    return [left, length];
  };
  const below = lanes.filter((lane) => lane.top + lane.height > scroller.scrollTop + height + 1).length;
  byId("more", HTMLElement).textContent = below ? `${below} more lanes below: scroll in the picture` : "";
  ctx.translate(0, -scroller.scrollTop);

  use("--ink", 0.16);
  for (const bar of run.downs) bar.lanes.forEach((lane) => fill(bar, lanes[lane].top, lanes[lane].height));
  use("--bad", 0.16);
  for (const bar of run.faults) bar.lanes.forEach((lane) => fill(bar, lanes[lane].top, lanes[lane].height));
  for (const bar of run.leads) {
    const top = lanes[bar.lanes[0]].top + 2 + groups.indexOf(bar.text) * STRIPE;
    use(colourOf(bar.text));
    const [left, length] = fill(bar, top, STRIPE - 1);
    use("--paper");
    if (length > 22) ctx.fillText(bar.text, left + 6, top + 6);
  }
  for (const lane of lanes) {
    use("--divider");
    ctx.fillRect(0, lane.top + lane.height - 0.5, width, 0.5);
    if (lane.name === "world") continue;
    use("--ink", highlighted.size ? 0.25 : 0.6);
    const tall = lane.height > LANE ? 5 : 8;
    // One mark a pixel at most.
    for (let at = firstFrom(lane.lines, timeAt(NAMES)); at < lane.lines.length; ) {
      const x = Math.floor(xOf(run.lines[lane.lines[at]][0]));
      if (x > width) break;
      ctx.fillRect(x, lane.top + lane.height - tall - 2, 1, tall);
      at = Math.max(at + 1, firstFrom(lane.lines, timeAt(x + 1)));
    }
  }
  run.faults.forEach((bar, index) => {
    const top = AXIS + 2 + faultRows[index] * FAULT, next = run.faults[faultRows.indexOf(faultRows[index], index + 1)];
    use("--bad");
    const [left, length] = fill(bar, top + FAULT - 5, 3);
    if (length <= 0) return;
    let text = bar.text;
    const room = (next ? xOf(next.from) : width) - left - 8;
    while (text.length > 1 && ctx.measureText(text).width > room) text = `${text.slice(0, -2)}…`;
    if (text.length > 8) ctx.fillText(text, left + 4 * Number(left < NAMES), top + 6);
  });
  for (const index of [...highlighted, chosen].filter((index) => index >= 0)) {
    const [at, lane] = run.lines[index], bottom = lanes[lane].top + lanes[lane].height;
    use("--accent-border");
    ctx.fillRect(xOf(at) - 4, bottom - 13, 8, 12);
    use("--accent");
    ctx.fillRect(xOf(at) - 3, bottom - 12, 6, 10);
  }
  use("--paper");
  ctx.fillRect(0, AXIS, NAMES - 4, lanesHeight);
  use("--ink");
  for (const { name, top, height: tall } of lanes) {
    const shown = name === "world" ? "faults" : /^g\d+$/.test(name) ? `log of ${name}` : name;
    ctx.fillText(shown, 0, top + Math.min(tall, 20) / 2, NAMES - 8);
  }

  ctx.translate(0, scroller.scrollTop);
  use("--paper");
  ctx.fillRect(0, 0, width, AXIS);
  const power = 10 ** Math.floor(Math.log10(70 / scale)), step = Math.max(1, [1, 2, 5, 10].map((it) => it * power).find((it) => it * scale >= 70) ?? power);
  use("--muted");
  for (let at = Math.max(0, Math.ceil(timeAt(NAMES) / step)) * step; xOf(at) < width; at += step) {
    ctx.fillRect(xOf(at), AXIS - 12, 1, 12);
    ctx.fillText(`${at / 1000} s`, xOf(at) + 4, AXIS - 8);
  }
  run.stages.forEach(([at, name], index) => {
    const left = Math.max(xOf(at), NAMES), right = xOf(run.stages[index + 1]?.[0] ?? run.end);
    use("--ink");
    if (xOf(at) >= NAMES) ctx.fillRect(xOf(at), 2, 1, 14);
    if (right - left > ctx.measureText(name).width + 6) ctx.fillText(name, left + 4, 10);
  });
  const brokenX = run.broken ? xOf(run.lines[run.broken[0]][0]) : 0;
  if (run.broken && brokenX >= NAMES) {
    const word = `× ${run.broken[1].replace(/^violation: /, "").split(":")[0]}`, length = ctx.measureText(word).width + 10;
    const left = brokenX + length > width ? brokenX - length : brokenX;
    use("--bad");
    ctx.fillRect(brokenX - 1, 2, 2, height);
    ctx.fillRect(left, 2, length, 16);
    use("--paper");
    ctx.fillText(word, left + 5, 10.5);
  }
}

/**
 * Hit test: returns the line of the fault under the pointer, or of the lane's nearest event.
 * @param {MouseEvent} event
 */
function lineUnder({ offsetX, offsetY }) {
  const at = timeAt(offsetX), y = offsetY < AXIS ? 0 : offsetY + scroller.scrollTop;
  const lane = lanes.find(({ top, height }) => y >= top && y < top + height);
  if (lane?.name === "world") {
    const row = Math.floor((y - AXIS - 2) / FAULT);
    const begun = run.faults.filter((bar, index) => faultRows[index] === row && xOf(bar.from) <= offsetX + 3);
    if (begun.length) return begun[begun.length - 1].line;
  }
  const lines = lane?.lines ?? everything, next = firstFrom(lines, at);
  const distance = (/** @type {number} */ index) => Math.abs(run.lines[index][0] - at);
  return lines.slice(Math.max(0, next - 1), next + 1).sort((one, other) => distance(one) - distance(other))[0];
}

// Events and history ----------------------------------------------------------------------------------------------

/**
 * Turns every id in `text` that has a history into a button.
 * @param {string} text
 */
function linked(text) {
  return text.split(IDS).map((piece, index) => (index % 2 && piece in run.stories ? button(piece, () => showStory(piece)) : piece));
}

/**
 * @param {string} text
 * @param {() => void} act
 */
function button(text, act) {
  const element = make("button", "id", text);
  element.addEventListener("click", (event) => {
    event.stopPropagation();
    act();
  });
  return element;
}

function showRows() {
  const first = Math.max(0, Math.floor(list.scrollTop / ROW) - 4);
  const shown = listed.slice(first, first + Math.ceil(list.clientHeight / ROW) + 8).map((index, place) => {
    const [at, , host, text] = run.lines[index];
    const row = make("div", "event", make("span", "when", seconds(at)), make("span", "who", `${host} `), ...linked(text));
    row.classList.toggle("loud", IMPORTANT.test(text));
    row.classList.toggle("broken", index === run.broken?.[0]);
    row.classList.toggle("chosen", index === chosen);
    // Rows are recreated on scroll, so they are not focusable. The side panel has the selected row's ids for keyboard
    // users.
    row.querySelectorAll("button").forEach((id) => (id.tabIndex = -1));
    row.style.top = `${(first + place) * ROW}px`;
    row.addEventListener("click", () => choose(index, true));
    return row;
  });
  rows.replaceChildren(...shown);
}

/**
 * Converts an order or hold id from the API's format to this page's, in lower case.
 * @param {string} words
 */
function normaliseId(words) {
  return words.replace(/^(order|hold)_([0-9a-z]{13})$/, (_, sort, /** @type {string} */ digits) => {
    const id = [...digits].reduce((sum, digit) => sum * 32n + BigInt("0123456789abcdefghjkmnpqrstvwxyz".indexOf(digit)), 0n);
    return `${sort}(g${id >> 48n}.${id & ((1n << 48n) - 1n)})`;
  });
}

function filter() {
  const words = normaliseId(find.value.trim().toLowerCase()), lane = laneChoice.value;
  const isOfLane = (/** @type {Line} */ line) =>
    lane === "" || (lane === "faults" ? IMPORTANT.test(line[3]) || line[2] === "world" : line[1] === Number(lane));
  listed = everything.filter((index) => isOfLane(run.lines[index]) && run.lines[index][3].toLowerCase().includes(words));
  rows.style.height = `${listed.length * ROW}px`;
  byId("count", HTMLElement).textContent = listed.length ? listed.length.toLocaleString("en") : "none like this";
  showRows();
}

/**
 * Renders a whole line. The failure is followed by the earlier event that it refers to.
 * @param {number} index
 * @returns {HTMLElement[]}
 */
function renderLine(index) {
  const [at, , host, text] = run.lines[index];
  const isFailure = index === run.broken?.[0], sort = isFailure ? "broken" : text.startsWith("FAULT") ? "fault" : "";
  const item = make("li", sort, button(`${seconds(at)} s · ${host}`, () => choose(index, false)), ...linked(text));
  return isFailure && !highlighted.size && run.related !== null ? [item, make("li", "muted", "Related event:"), ...renderLine(run.related)] : [item];
}

/**
 * Selects a line and scrolls to it in the list and in the lanes.
 * @param {number} index
 * @param {boolean} showsDetails whether the line replaces the side panel's content
 */
function choose(index, showsDetails) {
  chosen = index;
  if (showsDetails && !listed.includes(index)) {
    laneChoice.value = find.value = "";
    filter();
  }
  const top = listed.indexOf(index) * ROW, [at, lane, , text] = run.lines[index];
  const isHidden = top < list.scrollTop || top > list.scrollTop + list.clientHeight - ROW;
  if (top >= 0 && isHidden) list.scrollTop = top - list.clientHeight / 2;
  if (xOf(at) < NAMES || xOf(at) > scroller.clientWidth) scroller.scrollLeft = at * scale - scroller.clientWidth / 2;
  const above = lanes[lane].top - scroller.scrollTop;
  if (above < AXIS || above > scroller.clientHeight - LANE) scroller.scrollTop = lanes[lane].top - scroller.clientHeight / 2;
  if (showsDetails) {
    // A request is shown with its responses.
    const exchange = /^[#@]\d+\b/, name = exchange.exec(text)?.[0];
    const lines = name ? everything.filter((other) => exchange.exec(run.lines[other][3])?.[0] === name) : [index];
    highlighted = new Set();
    aside.replaceChildren(make("h2", "", name ? `${name[0] === "#" ? "Call" : "HTTP request"} ${name}` : "Event"), make("ol", "", ...lines.flatMap(renderLine)));
  }
  showRows();
  draw();
}

/**
 * Shows the history of an id, with the faults that were active during that time.
 * @param {string} id
 */
function showStory(id) {
  const lines = run.stories[id], from = run.lines[lines[0]][0], to = run.lines[lines[lines.length - 1]][0];
  const faults = run.faults.filter((bar) => bar.from <= to && bar.to >= from).map((bar) => bar.line);
  const all = [...lines, ...faults].sort((one, other) => one - other);
  const about = `${lines.length} events from ${seconds(from)} s to ${seconds(to)} s${faults.length ? ", and the faults of that time" : ""}`;
  aside.replaceChildren(make("h2", "", `History of ${id}`), make("p", "muted small", about), make("ol", "", ...all.flatMap(renderLine)));
  aside.scrollTop = 0;
  aside.scrollIntoView({ block: "nearest" });
  highlighted = new Set(lines);
  choose(lines.includes(chosen) ? chosen : lines[0], false);
}

// Wiring ----------------------------------------------------------------------------------------------------------

/** @type {(text: string, colour: string, opacity?: number) => HTMLElement} */
const keyItem = (text, colour, opacity = 1) => {
  const swatch = make("i", "");
  Object.assign(swatch.style, { background: `var(${colour})`, opacity });
  return make("li", "", swatch, text);
};
const leaderKeys = groups.map((group) => keyItem(`leads ${group}`, colourOf(group)));
byId("key", HTMLElement).append(...leaderKeys, keyItem("fault", "--bad", 0.3), keyItem("down", "--ink", 0.2), keyItem("selected", "--accent"));
laneChoice.append(...run.lanes.map((name, index) => new Option(name, String(index))));

/** @param {number} factor */
function zoomBy(factor) {
  const at = chosen < 0 ? -1 : run.lines[chosen][0];
  zoom(scale * factor, at >= 0 && xOf(at) >= NAMES && xOf(at) <= scroller.clientWidth ? at : undefined);
}
byId("closer", HTMLElement).addEventListener("click", () => zoomBy(3));
byId("further", HTMLElement).addEventListener("click", () => zoomBy(1 / 3));
byId("whole", HTMLElement).addEventListener("click", () => zoom(0));
canvas.addEventListener("wheel", (event) => {
  if (!event.ctrlKey) return;
  event.preventDefault();
  zoom(scale * Math.exp(-event.deltaY / 200), timeAt(event.offsetX));
}, { passive: false });
canvas.addEventListener("click", (event) => choose(lineUnder(event), true));
canvas.addEventListener("mousemove", (event) => (canvas.title = run.lines[lineUnder(event)][3].slice(0, 200)));
scroller.addEventListener("scroll", draw);
list.addEventListener("scroll", showRows);
list.addEventListener("keydown", (event) => {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key], place = listed.indexOf(chosen), first = Math.ceil(list.scrollTop / ROW);
  const isInSight = place >= first - 1 && place >= 0 && place * ROW < list.scrollTop + list.clientHeight;
  const next = step && listed[isInSight ? place + step : first];
  if (next === undefined) return;
  event.preventDefault();
  list.focus();
  choose(next, true);
});
[laneChoice, find].forEach((control) => control.addEventListener("input", filter));
addEventListener("resize", () => zoom(scale));
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", draw);

filter();
zoom(0);
// Once more, now that it is known whether the lanes have a scroll bar.
zoom(0);
if (run.broken) {
  const [line] = run.broken;
  byId("to-broken", HTMLElement).addEventListener("click", () => {
    choose(line, true);
    zoom(scroller.clientWidth / 4000, run.lines[line][0], scroller.clientWidth * 0.8);
    scroller.scrollIntoView({ block: "start" });
  });
  choose(line, true);
  scroller.scrollTop = 0;
}

export {};
