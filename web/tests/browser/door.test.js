import { Door } from "../../assets/js/scanner/door.js";
import { decodeCode, OfflineList } from "../../assets/js/scanner/offline-list.js";
import { Store } from "../../assets/js/scanner/store.js";
import { equal, test } from "./harness.js";

const BASE45 = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:";

/** An unsigned code of one order. @param {number} lineId @param {number} generation */
function code(lineId, generation) {
  const words = Object.assign(new Array(44).fill(0), { 0: 0x100, 10: lineId, 11: generation });
  return words.map((word) => BASE45[word % 45] + BASE45[Math.floor(word / 45) % 45] + BASE45[Math.floor(word / 2025)]).join("");
}

/**
 * A door whose list is too old to know of any transfer or refund. Returns a function that scans a code, and takes the
 * server's verdict if the door is online.
 * @param {Store} [store]
 */
async function openDoor(store = new Store(crypto.randomUUID())) {
  const door = new Door("s", store, () => {});
  await door.load();
  door.list = /** @type {any} */ ({ keys: new Map(), windowsOf: () => [], hasWindowEnded: () => false, check: async () => ({ result: "valid", isInside: false }) });
  return async (/** @type {string} */ code, verdict = "") => {
    door.state = verdict ? "online" : "offline";
    door.call = async () => verdict ? { status: 200, ok: true, body: { result: verdict }, tag: "", date: Date.now() } : null;
    return (await door.scan({ code, action: "in" })).result.result;
  };
}

await test("an offline door admits each code of a pass once, and no older one", async () => {
  const scan = await openDoor();
  equal([await scan(code(1, 2)), await scan(code(1, 1)), await scan(code(1, 3)), await scan(code(1, 3))], ["valid", "replaced", "valid", "alreadyUsed"]);
  equal(await scan(code(2, 1)), "valid");
});

await test("an offline door remembers the server's refusals", async () => {
  const scan = await openDoor();
  await scan(code(1, 1), "replaced");
  await scan(code(2, 1), "void");
  equal([await scan(code(1, 1)), await scan(code(1, 2)), await scan(code(2, 1))], ["replaced", "valid", "void"]);
});

await test("a door keeps the marks of the previous release", async () => {
  const store = await Store.open(crypto.randomUUID());
  await store.write((table) => table("marks").put({ pass: "0,0,1", generation: 1, code: code(1, 1), nonce: "1", isInside: true, door: "North", syncedAt: 1 }));
  const scan = await openDoor(store);
  equal(await scan(code(1, 1)), "alreadyUsed");
});

await test("a working scanner takes a new key only if the server accepts it", async () => {
  const door = new Door("s", await Store.open(crypto.randomUUID()), () => {});
  await door.pair("North", "first");
  const outcomes = [];
  for (const status of [0, 401, 200]) {
    door.request = async () => ({ status, ok: status === 200, body: {}, tag: "", date: 0 });
    outcomes.push(`${await door.pair("South", "second")} ${door.name} ${door.key}`);
  }
  equal(outcomes, ["offline North first", "refused North first", "paired South second"]);
});

await test("the offline list names the type of a pass, also after a transfer", async () => {
  // Place 1 has the full price, and place 2 has type 1. Both are in their first generation.
  const passes = btoa(String.fromCharCode(0, 1, 8, 0, 2, 0x88, 0x80, 32));
  const ticketTypes = [{ name: "Concession", condition: "Student ID" }];
  const list = new OfflineList({ keys: [], showtimes: [{ showtimeId: "showtime_0000000000000", canceled: false, passes, ticketTypes }] }, null);
  const found = [code(1, 1), code(2, 1), code(2, 2)].map((text) => list.find(/** @type {Uint8Array} */ (decodeCode(text))));
  equal(found.map(({ result, ticketType }) => `${result} ${ticketType?.name ?? "full"}`), ["valid full", "valid Concession", "valid Concession"]);
});
