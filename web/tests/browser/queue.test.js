import { equal, test, until } from "./harness.js";
import { Stream, answer, calls, pausesOf } from "./server.js";

/** A page of the line. @param {string} stand @param {number} ahead @param {string} [message] */
const page = (stand, ahead, message = "") => `<!doctype html><title>${stand}</title><body>
  <main data-showtime="s" data-stand="${stand}" data-place="100" data-renew="1">
  <h1 data-live="head">${stand === "waiting" ? `<b data-ahead>${ahead}</b> ${ahead === 1 ? "person" : "people"}` : stand}</h1>
  <p data-live="message">${message}</p><b data-called>${100 - ahead}</b><b data-available="Stalls">9</b>
  <p data-free>Soon</p><p data-full hidden>Nothing is free</p><details><summary>More</summary></details></main>
  <template id="lost"><p>No connection: <b data-left></b> <button data-retry>Now</button></p></template></body>`;
/** @param {number} cursor @param {object} [more] */
const status = (cursor, more) => ({ state: "open", message: "", cursor, joined: 0, availability: [], refreshIntervalSeconds: 1, ...more });

const text = (/** @type {string} */ selector) => document.querySelector(selector)?.textContent?.trim();
const first = new DOMParser().parseFromString(page("waiting", 50), "text/html");
document.querySelector("main")?.replaceWith(/** @type {Element} */ (first.querySelector("main")));
document.body.append(/** @type {Element} */ (first.querySelector("#lost")));
answer(() => ({ body: page("waiting", 50) }));
await import("../../assets/js/queue.js");
await until(() => Stream.all.length === 1);
const [stream] = Stream.all;

await test("digits follow the feed, without a question", () => {
  equal(stream.url, "/api/v1/showtimes/s/queue/live");
  stream.tell(status(60, { availability: [{ category: "Stalls", available: 3 }] }));
  equal(["[data-ahead]", "[data-called]", "[data-available=Stalls]"].map(text), ["39", "60", "3"]);
  equal(calls.length, 0);
});

await test("the page says that nothing is free as long as that is so, without a question", () => {
  const shown = () => [...document.querySelectorAll("[data-free], [data-full]")].filter((line) => line.checkVisibility()).map((line) => line.textContent);
  stream.tell(status(60, { availability: [{ category: "Stalls", available: 0 }, { category: "Circle", available: 0 }] }));
  equal(shown(), ["Nothing is free"]);
  stream.tell(status(60, { availability: [{ category: "Stalls", available: 0 }, { category: "Circle", available: 1 }] }));
  equal(shown(), ["Soon"]);
  equal(calls.length, 0);
});

await test("texts come from the page: a message, and one person instead of two people", async () => {
  answer(() => ({ body: page("waiting", 2, "Hello") }));
  stream.tell(status(98, { message: "Hello" }));
  await until(() => text("[data-live=message]") === "Hello");
  answer(() => ({ body: page("waiting", 1, "Hello") }));
  stream.tell(status(99, { message: "Hello" }));
  await until(() => text("h1") === "1 person");
});

await test("without connection the page says that the place is safe, and goes on by itself", async () => {
  answer(() => null);
  stream.tell(status(99, { message: "Bye" }));
  await until(() => text("#is-lost")?.startsWith("No connection: 0:0"));
  answer(() => ({ body: page("waiting", 1, "Bye") }));
  /** @type {HTMLElement} */ (document.querySelector("[data-retry]")).click();
  await until(() => !document.getElementById("is-lost"));
  equal(text("[data-live=message]"), "Bye");
});

await test("after a change for everybody a million pages are read again within the time that the server sets", async () => {
  answer(() => ({ body: page("waiting", 1, "Bye") }));
  const crowd = { joined: 1_000_000, refreshIntervalSeconds: 60 };
  const pauses = await pausesOf(0.5, () => stream.tell(status(99, { message: "Hello", ...crowd })));
  equal([pauses, calls.length], [[45, 30], 0]); // the first is the watch over the connection
});

await test("a server in trouble is asked again when it says, and later each time", async () => {
  answer(() => ({ status: 503, retryAfter: 20, body: "<title>Later</title>" }));
  const pauses = await pausesOf(0, async () => {
    stream.tell(status(99, { message: "Bye" }));
    await until(() => calls.length === 1);
    await new Promise((done) => requestAnimationFrame(done));
  });
  equal(pauses.at(-1), 20);
});

await test("when the queue comes to a standstill or moves again, the wait is read again", async () => {
  answer(() => ({ body: page("waiting", 1, "Moving") }));
  stream.tell(status(99, { message: "Bye", rateAchieved: 3 }));
  await until(() => text("[data-live=message]") === "Moving");
  const pauses = await pausesOf(0, () => stream.tell(status(99, { message: "Bye", rateAchieved: 0 })));
  equal(pauses, [45, 1]);
});

await test("whoever saw the end of the sale sees that it goes on", async () => {
  answer(() => ({ body: page("closed", 0) }));
  stream.tell(status(98, { state: "closed", message: "Bye" }));
  await until(() => text("h1") === "closed");
  answer(() => ({ body: page("waiting", 1) }));
  stream.tell(status(98, { message: "Bye" }));
  await until(() => text("h1") === "1 person");
});

await test("when the turn comes the called page takes the place of this one", async () => {
  answer(() => ({ body: page("called", 0) }));
  stream.tell(status(100, { message: "Bye" }));
  await until(() => text("h1") === "called");
  equal([document.activeElement?.tagName, document.title], ["H1", "called"]);
});

await test("when joining begins the button is there at once, without a question", async () => {
  const button = '<div><template id="joining"><h1 tabindex="-1">Join</h1><button id="join">Join</button></template></div>';
  answer(() => ({ body: page("not_yet", 0).replace("</main>", `${button}</main>`) }));
  stream.tell(status(0, { state: "scheduled" }));
  await until(() => text("h1") === "not_yet");
  answer(() => null);
  stream.tell(status(0, { state: "prequeue" }));
  equal([text("#join"), calls.length], ["Join", 0]);
});

await test("a page that has nothing to renew ends the feed", async () => {
  answer(() => ({ body: page("missed", 0).replace('data-renew="1"', "") }));
  stream.tell(status(101, { message: "" }));
  await until(() => text("h1") === "missed");
  await until(() => stream.readyState === Stream.CLOSED);
});
