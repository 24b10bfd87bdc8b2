// Runs the scanner's own script through scripted and random evenings at a door, and checks that it
//
// - never admits a code whose holder it has let in and not let out,
// - never refuses a current code that only this door has scanned, and whose holder is outside,
// - never loses a scan, and keeps neither its key nor a name after a sign-out.
//
// `index.html?evenings=1000` runs more of them.

import { Door } from "../../assets/js/scanner/door.js";
import { Store } from "../../assets/js/scanner/store.js";
import { clearAfterSignOut } from "../../assets/js/sign-out.js";
import { entryCode, passId, Server, SHOWTIME } from "./door-model.js";
import { equal, rng, test } from "./harness.js";

const EVENINGS = Number(new URLSearchParams(location.search).get("evenings") ?? 30);
const STEPS = 50;
const PASSES = 3;

/** A device with two tabs, its staff, and what really happens at its door. Each step is a method. */
class Evening {
  server = new Server(PASSES);
  database = crypto.randomUUID();
  now = Date.now();
  /** The first one is in front. @type {Door[]} */
  tabs = [];
  /** The codes, as "line:generation", whose holders have entered here and not left. */
  inside = new Set();
  /** The lines that were scanned at another door, about which this one may be wrong. */
  elsewhere = new Set();
  /** The nonces of the scans that staff were told are valid. @type {string[]} */
  accepted = [];
  /** @type {{scan: import("../../assets/js/scanner/door.js").Scan, line: number, generation: number} | null} */
  undoable = null;

  async openTab() {
    const door = new Door(SHOWTIME, new Store(this.database), () => {});
    await door.load();
    if (!door.name) await door.configure("North");
    return door;
  }

  /** @param {Parameters<Door["scan"]>[0]} wish @param {number} line @param {number} generation */
  async present(wish, line, generation, door = this.tabs[0]) {
    const { server } = this;
    let { scan, result } = await door.scan(wish);
    if (result.result === "unchecked" && server.network === "lossy") {
      // Staff try again.
      server.network = "up";
      ({ scan, result } = await door.scan(wish));
    }
    const holder = `${line}:${generation}`;
    const pass = server.passes[line];
    if (result.result === "valid") {
      if (wish.action === "in" && this.inside.has(holder)) throw new Error(`code ${holder} was admitted twice`);
      if (wish.action === "in") this.inside.add(holder);
      else this.inside.delete(holder);
      this.accepted.push(scan.nonce);
      this.undoable = wish.action === "in" ? { scan, line, generation } : null;
      return;
    }
    const canDecide = (wish.code && door.list) || (server.network === "up" && (door.key || server.isSignedIn));
    const isDue = generation === pass.generation && !pass.isVoid && !this.inside.has(holder) && !this.elsewhere.has(line);
    if (wish.action === "in" && canDecide && isDue) throw new Error(`valid code ${holder} was refused as ${result.result}`);
    if (wish.action !== "undo") this.undoable = null;
  }

  /** @param {"in" | "out"} action @param {number} line @param {number} [age] how many transfers ago the code was current */
  async scan(action, line, age = 0) {
    const generation = Math.max(1, this.server.passes[line].generation - age);
    await this.present({ action, code: await entryCode(line, generation) }, line, generation);
  }

  /** @param {number} line */
  async scanInBothTabs(line) {
    const { generation } = this.server.passes[line];
    const code = await entryCode(line, generation);
    await Promise.all(this.tabs.map((door) => this.present({ action: "in", code }, line, generation, door)));
  }

  /** Only a member's session can search. @param {"in" | "out"} action @param {number} line */
  async byName(action, line) {
    if (await this.tabs[0].store.get("settings", "key")) return;
    await this.present({ action, passId: passId(line) }, line, this.server.passes[line].generation);
  }

  async undo() {
    if (!this.undoable) return;
    const { scan, line, generation } = this.undoable;
    await this.present({ action: "undo", code: scan.code, passId: scan.passId, undoNonce: scan.nonce }, line, generation);
  }

  /** @param {number} line */
  transfer(line) {
    this.server.transfer(line);
  }

  /** @param {number} line */
  refund(line) {
    this.server.passes[line].isVoid = true;
  }

  /** @param {number} line */
  enterElsewhere(line) {
    this.elsewhere.add(line);
    this.server.record({ door: "South", action: "in", passId: passId(line), nonce: crypto.randomUUID() });
  }

  /** @param {Server["network"]} state */
  network(state) {
    this.server.network = state;
  }

  /** @param {number} seconds */
  async syncAfter(seconds) {
    this.now += seconds * 1000;
    await this.tabs[0].sync();
  }

  switchTabs() {
    this.tabs.reverse();
  }

  async reload() {
    this.tabs[0].store.database?.close();
    this.tabs[0] = await this.openTab();
    this.undoable = null;
  }

  /** In a third tab, while the scanner's tabs stay open. */
  async signOut() {
    const [{ store }] = this.tabs;
    const queue = await store.all("queue");
    this.server.isSignedIn = false;
    // biome-ignore lint/suspicious/noDocumentCookie: this stands in for the gateway's header.
    document.cookie = "signed-out=1; Path=/";
    await clearAfterSignOut();
    equal(await store.all("queue"), queue, "the queue after a sign-out");
    const rest = JSON.stringify([await store.all("settings"), await store.all("marks")]);
    equal(/Byrne|publicKey|vst_|"code"/.exec(rest)?.[0], undefined, "private data after a sign-out");
    this.undoable = null;
  }

  signIn() {
    this.server.isSignedIn = true;
  }

  async pair() {
    const key = `vst_${this.server.apiKeys.size}`;
    this.server.apiKeys.add(key);
    await this.tabs[0].configure("North", key);
    this.undoable = null;
  }

  async close() {
    this.network("up");
    this.signIn();
    await this.syncAfter(5);
    equal(this.accepted.filter((nonce) => !this.server.recorded.has(nonce)).length, 0, "the number of lost scans");
    equal(this.tabs[0].pending, 0, "the number of unsynced scans");
  }
}

/** Plays steps such as "scan in 0", and names them if a check fails. @param {string[]} steps */
async function play(steps) {
  const evening = new Evening();
  const real = { fetch: window.fetch, now: Date.now };
  window.fetch = evening.server.fetch;
  Date.now = () => ++evening.now;
  const played = [];
  try {
    evening.tabs = [await evening.openTab(), await evening.openTab()];
    for (const step of ["syncAfter 0", ...steps, "close"]) {
      played.push(step);
      const [name, ...words] = step.split(" ");
      await Reflect.get(evening, name).apply(evening, words.map((word) => (/^\d+$/.test(word) ? Number(word) : word)));
    }
  } catch (error) {
    throw new Error(`${error instanceof Error ? error.message : error}, after: ${played.join(", ")}`);
  } finally {
    window.fetch = real.fetch;
    Date.now = real.now;
    for (const { store } of evening.tabs) store.database?.close();
    indexedDB.deleteDatabase(`scanner:${evening.database}`);
  }
}

/** @param {() => number} random */
function randomStep(random) {
  /** @template T @param {T[]} choices */
  const pick = (choices) => choices[Math.floor(random() * choices.length)];
  const line = pick([0, 0, 1, 2]);
  /** @type {[number, string][]} */
  const weighted = [
    [20, `scan in ${line} ${pick([0, 0, 1, 2])}`],
    [8, `scan out ${line} ${pick([0, 0, 1])}`],
    [8, `byName ${pick(["in", "in", "out"])} ${line}`],
    [8, "undo"],
    [12, `transfer ${line}`],
    [14, `network ${pick(["up", "up", "down", "down", "lossy"])}`],
    [12, `syncAfter ${pick([5, 5, 25, 61])}`],
    [2, "signOut"],
    [5, "signIn"],
    [3, "reload"],
    [3, "switchTabs"],
    [2, `scanInBothTabs ${line}`],
    [1, pick(["pair", "refund 2", "enterElsewhere 1"])],
  ];
  return pick(weighted.flatMap(([weight, step]) => Array(weight).fill(step)));
}

const SCRIPTS = {
  "a check-in by name counts offline": "byName in 0, network down, scan in 0",
  "a check-in by name counts for a code that is newer than the list": "transfer 0, byName in 0, network down, scan out 0 1, scan in 0",
  "a check-in by name does not overtake an offline scan": "network down, scan in 0, network up, byName in 0",
  "a check-in by name can be retried after a lost answer": "network lossy, byName in 0",
  "the recipient enters after the sender's old code": "network down, transfer 0, scan in 0 1, scan in 0, scan in 0, scan in 0 1",
  "the recipient enters after the old code was refused online": "network down, transfer 0, scan in 0 1, network up, syncAfter 5, scan in 0 1, network down, scan in 0",
  "the sender's exit does not free the recipient's code": "network down, transfer 0, scan in 0 1, network up, syncAfter 5, scan in 0, scan out 0 1, network down, scan in 0",
  "a sign-out keeps unsynced scans": "pair, network down, scan in 0, signOut, reload, network up, signIn, scan in 0",
  "two tabs admit a code once": "network down, scanInBothTabs 0",
  "a tab follows the list that another has stored": "switchTabs, reload, switchTabs, network down, transfer 0, scan in 0 1, network up, syncAfter 5, syncAfter 61, switchTabs, network down, scan in 0 1",
};
for (const [name, script] of Object.entries(SCRIPTS)) await test(name, () => play(script.split(", ")));

await test("a door keeps its promises on random evenings", async () => {
  for (let seed = 1; seed <= EVENINGS; seed++) {
    const random = rng(seed * 7919);
    await play(Array.from({ length: STEPS }, () => randomStep(random)));
  }
});
