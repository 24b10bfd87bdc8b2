import { equal, test, until } from "./harness.js";
import { MockEventSource, respondWith, calls, captureDelays } from "./server.js";

/** Builds a queue page. @param {string} state @param {number} ahead @param {string} [message] */
const page = (state, ahead, message = "") => `<!doctype html><title>${state}</title><body>
  <main data-showtime="s" data-stand="${state}" data-place="100" data-renew="1">
  <h1 data-live="head">${state === "waiting" ? `<b data-ahead>${ahead}</b> ${ahead === 1 ? "person" : "people"}` : state}</h1>
  <p data-live="message">${message}</p><progress data-progress max="100"></progress><b data-available="Stalls">9</b>
  <p data-free>Soon</p><p data-full hidden>Nothing is free</p><p data-shortage="inBaskets" hidden></p><p data-shortage="capReached" hidden></p><details><summary>More</summary></details></main>
  <template id="lost"><p>No connection: <b data-left></b> <button data-retry>Now</button></p></template></body>`;
/** @param {number} cursor @param {object} [more] */
const status = (cursor, more) => ({ state: "open", message: "", cursor, joined: 0, availability: [], refreshIntervalSeconds: 1, ...more });

const text = (/** @type {string} */ selector) => document.querySelector(selector)?.textContent?.trim();
const first = new DOMParser().parseFromString(page("waiting", 50), "text/html");
document.querySelector("main")?.replaceWith(/** @type {Element} */ (first.querySelector("main")));
document.body.append(/** @type {Element} */ (first.querySelector("#lost")));
respondWith(() => ({ body: page("waiting", 50) }));
await import("../../assets/js/queue.js");
await until(() => MockEventSource.all.length === 1);
const [stream] = MockEventSource.all;

await test("availability updates from the feed without a request", () => {
  equal(stream.url, "/api/v1/showtimes/s/queue/live");
  stream.emit(status(60, { availability: [{ category: "Stalls", available: 3 }] }));
  equal(text("[data-available=Stalls]"), "3");
  equal(calls.length, 0);
});

await test("the no-availability notice follows the feed without a request", () => {
  const shown = () => [...document.querySelectorAll("[data-free], [data-full]")].filter((line) => line.checkVisibility()).map((line) => line.textContent);
  stream.emit(status(60, { availability: [{ category: "Stalls", available: 0 }, { category: "Circle", available: 0 }] }));
  equal(shown(), ["Nothing is free"]);
  stream.emit(status(60, { availability: [{ category: "Stalls", available: 0 }, { category: "Circle", available: 1 }] }));
  equal(shown(), ["Soon"]);
  equal(calls.length, 0);
});

await test("reserved seats and seats beyond a cap are not shown as available", () => {
  const availability = [{ category: "Stalls", available: 9, reserved: 4 }];
  const reasons = () => [...document.querySelectorAll("[data-shortage]:not([hidden])")].map((notice) => notice.getAttribute("data-shortage"));
  stream.emit(status(60, { availability, supply: { open: 0, shortage: "capReached" } }));
  equal([text("[data-available=Stalls]"), reasons(), text("[data-full]:not([hidden])")], ["0", ["capReached"], "Nothing is free"]);
  stream.emit(status(60, { availability, supply: { open: 20, shortage: null } }));
  equal([text("[data-available=Stalls]"), reasons()], ["5", []]);
  equal(calls.length, 0);
});

await test("a page that cannot follow the status is refreshed for a new message or position", async () => {
  respondWith(() => ({ body: page("waiting", 2, "Hello") }));
  stream.emit(status(98, { message: "Hello" }));
  await until(() => text("[data-live=message]") === "Hello");
  respondWith(() => ({ body: page("waiting", 1, "Hello") }));
  stream.emit(status(99, { message: "Hello" }));
  await until(() => text("h1") === "1 person");
});

await test("the sound switch keeps the screen on, and the sound returns after an interruption", async () => {
  const lock = { released: false, release: async () => { lock.released = true; } };
  let requests = 0;
  const request = async () => {
    requests += 1;
    return Object.assign(lock, { released: false });
  };
  Object.defineProperty(navigator, "wakeLock", { value: { request }, configurable: true });
  const audioSession = { type: "auto" };
  Object.defineProperty(navigator, "audioSession", { value: audioSession, configurable: true });
  const { resume } = AudioContext.prototype;
  let resumes = 0;
  AudioContext.prototype.resume = async () => { resumes += 1; };
  const box = Object.assign(document.createElement("input"), { type: "checkbox" });
  const hint = Object.assign(document.createElement("p"), { hidden: true });
  box.dataset.sound = "";
  hint.dataset.soundHint = "";
  document.body.append(box, hint);
  try {
    box.click();
    await until(() => requests === 1);
    equal([audioSession.type, hint.hidden], ["playback", false]);
    // The phone is locked and unlocked.
    await new Promise((done) => setTimeout(done));
    lock.released = true;
    resumes = 0;
    document.dispatchEvent(new Event("visibilitychange"));
    await until(() => requests === 2 && resumes > 0);
    box.click();
    await until(() => lock.released && hint.hidden);
  } finally {
    AudioContext.prototype.resume = resume;
    box.remove();
    hint.remove();
  }
});

await test("the offline notice is shown until a retry succeeds", async () => {
  respondWith(() => null);
  stream.emit(status(99, { message: "Bye" }));
  await until(() => text("#is-lost")?.startsWith("No connection: 0:0"));
  respondWith(() => ({ body: page("waiting", 1, "Bye") }));
  /** @type {HTMLElement} */ (document.querySelector("[data-retry]")).click();
  await until(() => !document.getElementById("is-lost"));
  equal(text("[data-live=message]"), "Bye");
});

await test("refreshes after a global change are spread over the polling interval", async () => {
  respondWith(() => ({ body: page("waiting", 1, "Bye") }));
  const crowd = { joined: 1_000_000, refreshIntervalSeconds: 60 };
  const pauses = await captureDelays(0.5, () => stream.emit(status(99, { message: "Hello", ...crowd })));
  equal([pauses, calls.length], [[30, 30], 0]); // the first is the connection's idle timeout
});

await test("a failed refresh honours Retry-After", async () => {
  respondWith(() => ({ status: 503, retryAfter: 20, body: "<title>Later</title>" }));
  const pauses = await captureDelays(0, async () => {
    stream.emit(status(99, { message: "Bye" }));
    await until(() => calls.length === 1);
    await new Promise((done) => requestAnimationFrame(done));
  });
  equal(pauses.at(-1), 20);
});

await test("a crowd spreads its reloads and its polls at the draw, and only its front tries streams", async () => {
  const { QueuePlace } = await import("../../assets/js/queue-place.js");
  const at = (/** @type {Record<string, string>} */ data) => {
    const main = document.createElement("main");
    Object.assign(main.dataset, data);
    return Object.assign(new QueuePlace(main), { status: status(0, { joined: 100_000 }) });
  };
  const [front, back] = [at({ stand: "waiting", place: "1" }), at({ stand: "waiting", place: "1000001" })];
  const entrant = at({ stand: "before", number: "7", opensIn: "10" });
  await captureDelays(0, () => {
    equal([front, back].map((it) => [it.wantsStream, it.reloadDelay]), [[true, 0], [false, 500]]);
    equal(Math.round(entrant.pollDelay), 11);
  });
  await captureDelays(1, () => equal(Math.ceil(entrant.pollDelay), 14));
});

await test("the closed page updates when the sale reopens", async () => {
  respondWith(() => ({ body: page("closed", 0) }));
  stream.emit(status(98, { state: "closed", message: "Bye" }));
  await until(() => text("h1") === "closed");
  respondWith(() => ({ body: page("waiting", 1) }));
  stream.emit(status(98, { message: "Bye" }));
  await until(() => text("h1") === "1 person");
});

await test("the page is replaced when the buyer is called", async () => {
  respondWith(() => ({ body: page("called", 0) }));
  stream.emit(status(100, { message: "Bye" }));
  await until(() => text("h1") === "called");
  equal([document.activeElement?.tagName, document.title], ["H1", "called"]);
});

await test("the called page updates when the sale ends", async () => {
  respondWith(() => ({ body: page("closed", 0) }));
  stream.emit(status(100, { state: "closed", message: "Bye" }));
  await until(() => text("h1") === "closed");
});

await test("the page of standing tickets reloads when the sale ends, sells out or gets tickets back", async () => {
  const { isOutdated } = await import("../../assets/js/standing.js");
  const left = (/** @type {number} */ available, state = "open") => ({ state, availability: [{ category: "Floor", available }] });
  const changes = [[left(5), left(4)], [left(5), left(0)], [left(0), left(1)], [left(5), left(5, "closed")]];
  equal(changes.map(([first, status]) => isOutdated(first, status)), [false, true, true, true]);
});

await test("the join button appears without a request when joining opens", async () => {
  const button = '<div><template id="joining"><h1 tabindex="-1">Join</h1><button id="join">Join</button></template></div>';
  respondWith(() => ({ body: page("not_yet", 0).replace("</main>", `${button}</main>`) }));
  stream.emit(status(0, { state: "scheduled" }));
  await until(() => text("h1") === "not_yet");
  respondWith(() => null);
  stream.emit(status(0, { state: "prequeue" }));
  equal([text("#join"), calls.length], ["Join", 0]);
});

await test("a page without a refresh interval stops the feed", async () => {
  respondWith(() => ({ body: page("missed", 0).replace('data-renew="1"', "") }));
  stream.emit(status(101, { message: "" }));
  await until(() => text("h1") === "missed");
  await until(() => stream.readyState === MockEventSource.CLOSED);
});
