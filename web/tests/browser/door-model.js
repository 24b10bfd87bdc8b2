// A simple model of the check-in API for one showtime, which answers `fetch`. Its codes have real signatures.

const BASE45 = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:";
const LIST_CACHE_MS = 10_000;
/** Group 3, order 41. */
const ORDER = (3n << 48n) | 41n;
const ORDER_DIGITS = "000r000000019";
export const SHOWTIME = "showtime_000r000000007";

const keys = /** @type {CryptoKeyPair} */ (await crypto.subtle.generateKey("Ed25519", true, ["sign", "verify"]));
const toBase64 = (/** @type {Iterable<number>} */ bytes) => btoa(String.fromCharCode(...bytes));
const publicKey = toBase64(new Uint8Array(await crypto.subtle.exportKey("raw", keys.publicKey)));

/** @type {Map<string, {line: number, generation: number}>} */
const issued = new Map();

/** @param {number} line @param {number} generation */
export async function entryCode(line, generation) {
  const bytes = new Uint8Array(88);
  const view = new DataView(bytes.buffer);
  bytes.set([1, 1]);
  view.setBigUint64(2, (3n << 48n) | 7n);
  view.setBigUint64(10, ORDER);
  view.setUint32(18, line);
  view.setUint16(22, generation);
  bytes.set(new Uint8Array(await crypto.subtle.sign("Ed25519", keys.privateKey, bytes.slice(0, 24))), 24);
  const words = Array.from({ length: 44 }, (_, index) => view.getUint16(2 * index));
  const code = words.map((word) => BASE45[word % 45] + BASE45[Math.floor(word / 45) % 45] + BASE45[Math.floor(word / 2025)]).join("");
  issued.set(code, { line, generation });
  return code;
}

/** @param {number} line */
export const passId = (line) => `pass_${ORDER_DIGITS}${line.toString(16).padStart(8, "0")}`;

/** @typedef {{generation: number, nonce: string, hasLeft: boolean}} Visit */
/** @typedef {{generation: number, isVoid: boolean, visits: Visit[]}} Pass */

export class Server {
  /** @param {number} count how many passes were sold */
  constructor(count) {
    /** By line. @type {Pass[]} */
    this.passes = Array.from({ length: count }, () => ({ generation: 1, isVoid: false, visits: [] }));
    /** The verdicts of the recorded scans, by nonce. @type {Map<string, string>} */
    this.recorded = new Map();
    /** With "lossy", requests arrive but their answers do not. @type {"up" | "down" | "lossy"} */
    this.network = "up";
    this.isSignedIn = true;
    this.apiKeys = new Set();
    this.list = { passes: "", madeAt: -Infinity };
  }

  /** The open visit with a code. @param {Pass} pass @param {number} generation */
  visit(pass, generation) {
    return pass.visits.find((visit) => visit.generation === generation && !visit.hasLeft);
  }

  /** Gives a pass a new code, unless it was used. @param {number} line */
  transfer(line) {
    const pass = this.passes[line];
    if (!pass.isVoid && !pass.visits.some((visit) => visit.generation === pass.generation)) pass.generation += 1;
  }

  /** @param {import("../../assets/js/scanner/door.js").Scan} scan */
  record({ code = "", passId = "", action, nonce, undoNonce, offlineAt }) {
    const earlier = this.recorded.get(nonce);
    if (earlier) return { result: earlier };
    const line = issued.get(code)?.line ?? Number.parseInt(passId.slice(-8), 16);
    const pass = this.passes[line];
    const generation = issued.get(code)?.generation ?? pass.generation;
    const open = this.visit(pass, generation);
    let result = generation < pass.generation ? "replaced" : "notInside";
    if (action === "in") {
      result = pass.isVoid ? "void" : result === "replaced" ? result : open ? "alreadyUsed" : "valid";
      if (result === "valid" || offlineAt) pass.visits.push({ generation, nonce, hasLeft: false });
    } else if (action === "out" && open) {
      open.hasLeft = true;
      result = "valid";
    } else if (action === "undo" && pass.visits.some((visit) => visit.nonce === undoNonce)) {
      pass.visits = pass.visits.filter((visit) => visit.nonce !== undoNonce);
      result = "valid";
    }
    if (result === "valid" || offlineAt) this.recorded.set(nonce, result);
    return { result };
  }

  /** @param {string | null} knownTag */
  offlineList(knownTag) {
    if (Date.now() - this.list.madeAt >= LIST_CACHE_MS) {
      const leb128 = (/** @type {number} */ number) => (number < 0x80 ? [number] : [(number & 0x7f) | 0x80, number >> 7]);
      const status = (/** @type {Pass} */ pass) => pass.generation * 8 + (this.visit(pass, pass.generation) ? 4 : 0) + Number(pass.isVoid);
      const bytes = this.passes.flatMap((pass, line) => [line ? 0 : 41, line, ...leb128(status(pass))]);
      this.list = { passes: toBase64(bytes), madeAt: Date.now() };
    }
    const headers = { etag: `"${this.list.passes}"` };
    if (knownTag === headers.etag) return new Response(null, { status: 304, headers });
    const showtimes = [{ showtimeId: SHOWTIME, canceled: false, passes: this.list.passes }];
    const leadBookers = [{ showtimeId: SHOWTIME, names: { 41: "Ann Byrne" } }];
    return Response.json({ keys: [{ number: 1, publicKey }], showtimes, leadBookers }, { headers });
  }

  /** @param {Request} request */
  async answer(request) {
    const key = request.headers.get("authorization")?.slice("Bearer ".length);
    if (key ? !this.apiKeys.has(key) : !this.isSignedIn) return Response.json({}, { status: 401 });
    if (request.url.endsWith("/door")) return this.offlineList(request.headers.get("if-none-match"));
    if (request.url.endsWith("/checkins")) return Response.json(this.record(await request.json()));
    if (request.url.endsWith("/batch")) return Response.json({ items: (await request.json()).scans.map(this.record, this) });
    return Response.json({ sold: this.passes.length, inside: 0 });
  }

  /** @type {typeof fetch} */
  fetch = async (url, options) => {
    const response = this.network !== "down" && (await this.answer(new Request(url, options)));
    if (!response || this.network === "lossy") throw new TypeError("no connection");
    return response;
  };
}
