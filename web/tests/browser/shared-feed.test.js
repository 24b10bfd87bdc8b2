import { notify } from "../../assets/js/notify.js";
import { SharedFeed } from "../../assets/js/shared-feed.js";
import { equal, test, until } from "./harness.js";
import { MockEventSource } from "./server.js";

const open = () => MockEventSource.all.filter((stream) => stream.readyState === MockEventSource.OPEN);

/** Simulates another tab: its feed and the cursors that it receives. */
function tab() {
  /** @type {number[]} */
  const received = [];
  return { received, feed: new SharedFeed("shared", (status) => received.push(status.cursor), () => {}) };
}

await test("tabs share one connection, new tabs get the status, and leadership fails over", async () => {
  const [first, second] = [tab(), tab()];
  await until(() => open().length === 1);
  open()[0].emit({ cursor: 1 });
  const third = tab();
  await until(() => second.received.length && third.received.length);
  equal([MockEventSource.all.length, third.feed.flows], [1, true]);
  first.feed.stop();
  await until(() => MockEventSource.all.length === 2);
  open()[0].emit({ cursor: 2 });
  await until(() => third.received.length === 2);
  equal([first.received, second.received, third.received, open().length], [[1], [1, 2], [1, 2], 1]);
  for (const { feed } of [second, third]) feed.stop();
  MockEventSource.all.length = 0;
});

await test("an active tab takes over the connection from a frozen tab", async () => {
  const frozen = tab();
  await until(() => open().length === 1);
  frozen.feed.handleMessage = () => {};
  const awake = tab();
  await until(() => awake.feed.feed && !frozen.feed.feed && open().length === 1);
  open()[0].emit({ cursor: 3 });
  equal(awake.received, [3]);
  for (const { feed } of [frozen, awake]) feed.stop();
  MockEventSource.all.length = 0;
});

await test("notifications need an opt-in and an unfocused page", async () => {
  const [real, hasFocus] = [window.Notification, document.hasFocus];
  /** @type {unknown[]} */
  const shown = [];
  window.Notification = /** @type {any} */ (class {
    static permission = "granted";
    constructor(/** @type {string} */ title, /** @type {NotificationOptions} */ { body, tag }) {
      shown.push([title, body, tag]);
    }
  });
  const call = document.createElement("div");
  Object.assign(call.dataset, { call: "Your turn", callText: "Hamlet" });
  for (const [isAsked, isLooking] of [[false, false], [true, true], [true, false]]) {
    if (isAsked) localStorage.setItem("notify", "on");
    document.hasFocus = () => isLooking;
    await notify("s", call);
  }
  localStorage.removeItem("notify");
  [window.Notification, document.hasFocus] = [real, hasFocus];
  equal(shown, [["Your turn", "Hamlet", "turn s"]]);
});
