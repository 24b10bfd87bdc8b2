import { QueueFeed, SeatFeed } from "../../assets/js/live.js";
import { change } from "../../assets/js/api.js";
import { backoffDelay } from "../../assets/js/backoff.js";
import { equal, test, until } from "./harness.js";
import { MockWebSocket, MockEventSource, respondWith, calls, captureDelays } from "./server.js";

/** @param {string} since */
function follow(since) {
  MockWebSocket.all.length = 0;
  /** @type {unknown[]} */
  const received = [];
  const feed = new SeatFeed("s", since, (message) => received.push(message.sequence), (connected) => received.push(connected));
  return { feed, received };
}

await test("a feed resumes from the last message after a disconnect", async () => {
  const { feed, received } = follow("aa-5");
  equal(MockWebSocket.all[0].url.pathname + MockWebSocket.all[0].url.search, "/api/v1/showtimes/s/live?since=aa-5");
  MockWebSocket.all[0].emit({ history: "bb", sequence: 9 });
  MockWebSocket.all[0].drop(4408);
  await until(() => MockWebSocket.all.length === 2);
  equal([MockWebSocket.all[1].url.searchParams.get("since"), received], ["bb-9", [9]]);
  feed.stop();
  equal(MockWebSocket.all[1].isClosed, true);
});

await test("a feed that cannot connect reports stale data and falls back to polling", async () => {
  const { feed, received } = follow("aa-5");
  respondWith(() => ({ body: { history: "aa", sequence: 6 } }));
  MockWebSocket.all[0].drop(1006);
  await until(() => MockWebSocket.all.length === 2);
  MockWebSocket.all[1].drop(1006);
  await until(() => calls.length === 1);
  equal(calls[0].path, "/showtimes/s/seats?since=aa-5");
  await until(() => received.length === 3);
  equal(received, [false, true, 6]);
  feed.stop();
});

await test("a feed that was stopped stays silent", async () => {
  const { feed, received } = follow("");
  const [line] = MockWebSocket.all;
  feed.stop();
  line.emit({ sequence: 1 });
  line.drop(1006);
  await new Promise((done) => setTimeout(done, 50));
  equal([received, MockWebSocket.all.length], [[], 1]);
});

await test("rejected polls back off exponentially", async () => {
  const { feed } = follow("aa-5");
  respondWith(() => ({ status: 503, retryAfter: 1, body: { code: "overloaded" } }));
  const pauses = await captureDelays(0, async () => {
    MockWebSocket.all[0].drop(1006);
    await until(() => MockWebSocket.all.length === 2);
    MockWebSocket.all[1].drop(1006);
    await until(() => calls.length === 1);
    await new Promise((done) => requestAnimationFrame(done));
  });
  feed.stop();
  equal(pauses.at(-1), 5); // the polling interval in seconds, without jitter
  equal([1, 2, 3, 9].map((failures) => backoffDelay(failures, 5) > 5), [true, true, true, true]);
  const longest = await Promise.all([1, 2, 3, 9].map(async (failures) => {
    let pause = 0;
    await captureDelays(1, () => { pause = backoffDelay(failures, 5); });
    return pause;
  }));
  equal(longest, [10, 20, 40, 60]);
});

await test("clients reconnect within the window given by a stopping gateway", async () => {
  const { feed } = follow("aa-5");
  const pauses = await captureDelays(0.5, () => MockWebSocket.all[0].drop(1012, "this gateway stops: come again within 48 s"));
  feed.stop();
  equal(pauses.at(-1), 24);
});

await test("a user action is not retried after a long Retry-After", async () => {
  respondWith(() => ({ status: 503, retryAfter: 40, body: { code: "overloaded" } }));
  const refused = await change("POST", "/holds/h/extend");
  equal([refused.status, calls.length], [503, 1]);
});

await test("three queue feeds stream with an idle timeout, and a fourth polls", async () => {
  respondWith(() => ({ body: { refreshIntervalSeconds: 30 } }));
  const feeds = [1, 2, 3, 4].map(() => new QueueFeed("s", () => {}, () => {}));
  await until(() => calls.length === 1 && MockEventSource.all.length === 3);
  equal(await captureDelays(0, () => MockEventSource.all[0].dispatchEvent(new Event("alive"))), [30]);
  for (const feed of feeds) feed.stop();
  MockEventSource.all.length = 0;
});

await test("a stream without a first message is replaced by polling", async () => {
  respondWith(() => ({ body: { cursor: 7 } }));
  /** @type {number[]} */
  const cursors = [];
  const feed = new QueueFeed("s", (status) => cursors.push(status.cursor), () => {});
  await new Promise((done) => setTimeout(done, 4_000));
  equal([feed.flows, calls.length], [false, 0]);
  await until(() => cursors.length === 1);
  equal([cursors, MockEventSource.all.at(-1)?.readyState], [[7], MockEventSource.CLOSED]);
  feed.stop();
  MockEventSource.all.length = 0;
});
