import { Basket } from "../../assets/js/basket.js";
import { equal, test, until } from "./harness.js";
import { respondWith, calls } from "./server.js";

/** A basket that records its events. @param {string} [hold] @param {string[]} [seats] */
function basketOf(hold = "", seats = []) {
  const basket = new Basket("s", hold, seats);
  /** @type {string[]} */
  const received = [];
  basket.onExpiryChange = (seconds) => received.push(`kept ${seconds}`);
  basket.onSeatChange = (seat, isMine) => received.push(`${isMine ? "+" : "-"}${seat}`);
  basket.onError = (trouble, ids) => received.push([trouble, ...ids].join(" "));
  return { basket, received };
}

/** @param {string[]} ids */
const held = (...ids) => ({ body: { holdId: "h", seats: ids.map((id) => ({ id, price: { amount: 100, currency: "EUR" } })), total: { amount: 100 * ids.length, currency: "EUR" }, expiresAt: "1970-01-01T00:05:00Z" } });
/** @param {string} code @param {string[]} seats */
const refused = (code, ...seats) => ({ status: 409, body: { code, seats } });

await test("a chosen seat is held, and its time counts from the server's clock", async () => {
  const { basket, received } = basketOf();
  respondWith(() => held("A1"));
  await basket.toggle("A1");
  equal(calls.map(({ method, path, body }) => [method, path, body]), [["POST", "/showtimes/s/holds", { seats: ["A1"] }]]);
  equal(received, ["kept 299", "+A1"]);
  equal([basket.hold, basket.isSettled], ["h", true]);
});

await test("changes made during a request are batched into the next one", async () => {
  const { basket } = basketOf();
  respondWith(({ method, body }) => method === "POST" ? held("A1") : held("A2", "A3", ...(body.add.seats.length === 2 ? [] : ["?"])));
  const first = basket.toggle("A1");
  basket.toggle("A2");
  basket.toggle("A3");
  basket.toggle("A1");
  await first;
  equal(calls.map(({ body }) => body), [{ seats: ["A1"] }, { add: { seats: ["A2", "A3"] }, remove: { seats: ["A1"] } }]);
  equal([...basket.chosen], ["A2", "A3"]);
});

await test("a seat deselected during a request is not held again", async () => {
  const { basket } = basketOf("h", ["A1"]);
  respondWith(({ body }) => body.remove ? held("A2") : held("A1", "A2"));
  const first = basket.toggle("A2");
  basket.toggle("A1");
  await first;
  equal([...basket.held.keys()], ["A2"]);
});

await test("a wheelchair space is held only if the need is confirmed", async () => {
  const { basket, received } = basketOf("h", ["A1"]);
  respondWith(({ body }) => body.add.accessible ? held("A1", "A2") : refused("need_not_stated", "A2"));
  await basket.toggle("A2");
  equal([received, [...basket.chosen]], [["need A2"], ["A1"]]);
  basket.needsAccessible = () => true;
  await basket.toggle("A2");
  equal(calls.at(-1)?.body, { add: { seats: ["A2"], accessible: true } });
  equal([...basket.held.keys()], ["A1", "A2"]);
});

await test("when somebody else was faster only that seat is lost", async () => {
  const { basket, received } = basketOf("h", ["A1"]);
  respondWith(({ body }) => body.add.seats.includes("A2") ? refused("seats_unavailable", "A2") : held("A1", "A3"));
  const first = basket.toggle("A2");
  basket.toggle("A3");
  await first;
  equal(received, ["lost A2", "kept 299", "+A3"]);
  equal([...basket.held.keys()], ["A1", "A3"]);
});

await test("a selection that orphans a seat is retried only after the next change", async () => {
  const { basket, received } = basketOf();
  respondWith(({ body }) => body.seats.length === 1 ? refused("leaves_orphan", "A1") : held("A1", "A2"));
  await basket.toggle("A2");
  equal([calls.length, received, [...basket.chosen]], [1, ["orphan A1"], ["A2"]]);
  await basket.toggle("A1");
  equal([basket.isSettled, basket.held.size], [true, 2]);
});

await test("releasing the last seat ends the hold", async () => {
  const { basket, received } = basketOf("h", ["A1"]);
  respondWith(() => ({ status: 204 }));
  await basket.toggle("A1");
  equal([calls[0].method, basket.hold, received], ["DELETE", "", ["-A1"]]);
});

await test("a network failure changes nothing, and retries share one idempotency key", async () => {
  const { basket, received } = basketOf("h", ["A1"]);
  respondWith(() => null);
  await basket.toggle("A2");
  const changes = calls.filter(({ method }) => method === "PATCH");
  equal([changes.length, new Set(changes.map(({ key }) => key)).size], [3, 1]);
  equal([received, [...basket.chosen]], [["offline"], ["A1"]]);
});

await test("a hold that has ended empties the basket", async () => {
  const { basket, received } = basketOf("h", ["A1"]);
  respondWith(() => ({ status: 410, body: { code: "hold_gone" } }));
  await basket.toggle("A2");
  await until(() => received.length);
  equal([received, basket.hold, basket.chosen.size], [["ended"], "", 0]);
});

await test("after a refusal the basket reloads the hold, including changes from other tabs", async () => {
  const { basket, received } = basketOf("h", ["A1", "A2"]);
  respondWith(({ method }) => method === "GET" ? held("A2", "A3") : { status: 422, body: { code: "not_held" } });
  await basket.toggle("A1");
  equal([received, [...basket.chosen]], [["kept 299", "changed"], ["A2", "A3"]]);
});

await test("standing places are released one by one, and the last ends the hold", async () => {
  const { basket } = basketOf("h");
  basket.areas = [{ area: "Standing", quantity: 2, price: null }];
  respondWith(({ method }) => method === "PATCH" ? { body: { holdId: "h", areas: [{ area: "Standing", quantity: 1 }] } } : { status: 204 });
  await basket.releasePlace("Standing");
  await basket.releasePlace("Standing");
  await basket.releasePlace("Standing");
  equal(calls.map(({ method, body }) => [method, body]), [["PATCH", { remove: { area: "Standing", quantity: 1 } }], ["DELETE", null]]);
  equal([basket.hold, basket.count], ["", 0]);
});

await test("clearing the basket ends the hold and updates other tabs", async () => {
  const [here, there] = [basketOf("h", ["A1", "A2"]), basketOf("h", ["A1", "A2"])];
  here.basket.onHoldSaved = () => there.basket.follow(here.basket.hold);
  respondWith(() => ({ status: 204 }));
  await here.basket.clear();
  await until(() => there.received.length);
  equal([calls.map(({ method }) => method), here.received], [["DELETE"], ["-A1", "-A2"]]);
  equal([there.received, there.basket.count], [["changed"], 0]);
});
