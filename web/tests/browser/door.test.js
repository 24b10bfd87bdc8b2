import { Door } from "../../assets/js/scanner/door.js";
import { Store } from "../../assets/js/scanner/store.js";
import { equal, test } from "./harness.js";

const BASE45 = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:";

/** An unsigned code of one order. @param {number} spot @param {number} generation */
function code(spot, generation) {
  const words = Object.assign(new Array(44).fill(0), { 0: 0x100, 10: spot, 11: generation });
  return words.map((word) => BASE45[word % 45] + BASE45[Math.floor(word / 45) % 45] + BASE45[Math.floor(word / 2025)]).join("");
}

/**
 * A door whose list is too old to know of any transfer or refund. Returns a function that scans a code, and takes the
 * server's verdict if the door is online.
 */
async function openDoor() {
  const door = new Door("s", await Store.open(crypto.randomUUID()), () => {});
  door.list = /** @type {any} */ ({ keys: new Map(), check: async () => ({ result: "valid", isInside: false }) });
  return async (/** @type {string} */ code, verdict = "") => {
    door.state = verdict ? "online" : "offline";
    door.call = async () => verdict ? { ok: true, body: { result: verdict }, tag: "" } : null;
    return (await door.scan({ code, action: "in" })).result.result;
  };
}

await test("an offline door admits one guest for all codes of a pass", async () => {
  const scan = await openDoor();
  equal([await scan(code(1, 2)), await scan(code(1, 1)), await scan(code(1, 3))], ["valid", "replaced", "alreadyUsed"]);
  equal(await scan(code(2, 1)), "valid");
});

await test("an offline door remembers the server's refusals", async () => {
  const scan = await openDoor();
  await scan(code(1, 1), "replaced");
  await scan(code(2, 1), "void");
  equal([await scan(code(1, 1)), await scan(code(1, 2)), await scan(code(2, 1))], ["replaced", "valid", "void"]);
});
