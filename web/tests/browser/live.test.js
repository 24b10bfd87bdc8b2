import { LineFeed, SeatFeed } from "../../assets/js/live.js";
import { change } from "../../assets/js/api.js";
import { pauseAfter } from "../../assets/js/pause.js";
import { equal, test, until } from "./harness.js";
import { Line, Stream, answer, calls, pausesOf } from "./server.js";

/** @param {string} since */
function follow(since) {
  Line.all.length = 0;
  /** @type {unknown[]} */
  const heard = [];
  const feed = new SeatFeed("s", since, (message) => heard.push(message.sequence), (connected) => heard.push(connected));
  return { feed, heard };
}

await test("a feed resumes from the last message after a disconnect", async () => {
  const { feed, heard } = follow("aa-5");
  equal(Line.all[0].url.pathname + Line.all[0].url.search, "/api/v1/showtimes/s/live?since=aa-5");
  Line.all[0].tell({ history: "bb", sequence: 9 });
  Line.all[0].drop(4408);
  await until(() => Line.all.length === 2);
  equal([Line.all[1].url.searchParams.get("since"), heard], ["bb-9", [9]]);
  feed.stop();
  equal(Line.all[1].isClosed, true);
});

await test("a feed that cannot connect reports stale data and falls back to polling", async () => {
  const { feed, heard } = follow("aa-5");
  answer(() => ({ body: { history: "aa", sequence: 6 } }));
  Line.all[0].drop(1006);
  await until(() => Line.all.length === 2);
  Line.all[1].drop(1006);
  await until(() => calls.length === 1);
  equal(calls[0].path, "/showtimes/s/seats?since=aa-5");
  await until(() => heard.length === 3);
  equal(heard, [false, true, 6]);
  feed.stop();
});

await test("a feed that was stopped stays silent", async () => {
  const { feed, heard } = follow("");
  const [line] = Line.all;
  feed.stop();
  line.tell({ sequence: 1 });
  line.drop(1006);
  await new Promise((done) => setTimeout(done, 50));
  equal([heard, Line.all.length], [[], 1]);
});

await test("rejected polls back off exponentially", async () => {
  const { feed } = follow("aa-5");
  answer(() => ({ status: 503, retryAfter: 1, body: { code: "overloaded" } }));
  const pauses = await pausesOf(0, async () => {
    Line.all[0].drop(1006);
    await until(() => Line.all.length === 2);
    Line.all[1].drop(1006);
    await until(() => calls.length === 1);
    await new Promise((done) => requestAnimationFrame(done));
  });
  feed.stop();
  equal(pauses.at(-1), 5); // the polling interval in seconds, without jitter
  equal([1, 2, 3, 9].map((failures) => pauseAfter(failures, 5) > 5), [true, true, true, true]);
  const longest = await Promise.all([1, 2, 3, 9].map(async (failures) => {
    let pause = 0;
    await pausesOf(1, () => { pause = pauseAfter(failures, 5); });
    return pause;
  }));
  equal(longest, [10, 20, 40, 60]);
});

await test("clients reconnect within the window given by a stopping gateway", async () => {
  const { feed } = follow("aa-5");
  const pauses = await pausesOf(0.5, () => Line.all[0].drop(1012, "this gateway stops: come again within 48 s"));
  feed.stop();
  equal(pauses.at(-1), 24);
});

await test("a user action is not retried after a long Retry-After", async () => {
  answer(() => ({ status: 503, retryAfter: 40, body: { code: "overloaded" } }));
  const refused = await change("POST", "/holds/h/extend");
  equal([refused.status, calls.length], [503, 1]);
});

await test("three queue feeds stream with an idle timeout, and a fourth polls", async () => {
  answer(() => ({ body: { refreshIntervalSeconds: 30 } }));
  const feeds = [1, 2, 3, 4].map(() => new LineFeed("s", () => {}, () => {}));
  await until(() => calls.length === 1 && Stream.all.length === 3);
  equal(await pausesOf(0, () => Stream.all[0].dispatchEvent(new Event("alive"))), [45]);
  for (const feed of feeds) feed.stop();
  Stream.all.length = 0;
});
