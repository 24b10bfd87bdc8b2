// Verifies entry codes on the device and looks them up in the list from `GET /showtimes/{id}/door`. docs/api.md
// specifies the code, and the OpenAPI document the list.

/** @typedef {{keys: {number: number, publicKey: string}[], showtimes: {showtimeId: string, canceled: boolean, passes: string, ticketTypes?: TicketType[]}[], windows?: EntryWindow[], leadBookers?: {showtimeId: string, names: Record<string, string>}[]}} ListBody */
/** @typedef {{showtimeId: string, from: string, until: string, spots: [number, number][], ended: boolean}} EntryWindow */
/** @typedef {{name: string, condition: string}} TicketType */

const BASE45 = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:";
const BASE32 = "0123456789abcdefghjkmnpqrstvwxyz";
const CODE_LENGTH = 132;
const SIGNED_BYTES = 24;
const STATES = ["valid", "void", "unpaid"];

/** @param {string} base64 */
const toBytes = (base64) => Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));

/** The bytes of an entry code, or null if the text does not have that form. @param {string} code */
export function decodeCode(code) {
  if (code.length !== CODE_LENGTH) return null;
  const bytes = new Uint8Array(CODE_LENGTH / 3 * 2);
  for (let group = 0; group < CODE_LENGTH / 3; group++) {
    const digits = [0, 1, 2].map((offset) => BASE45.indexOf(code[group * 3 + offset]));
    const value = digits[0] + 45 * digits[1] + 45 * 45 * digits[2];
    if (digits.includes(-1) || value > 0xffff) return null;
    bytes.set([value >> 8, value & 0xff], group * 2);
  }
  return bytes[0] === 1 ? bytes : null;
}

/** @param {string} digits */
const fromBase32 = (digits) => [...digits].reduce((value, digit) => value * 32n + BigInt(BASE32.indexOf(digit)), 0n);

/** Identifies the pass that a code claims to belong to. All codes of one pass share `pass`. @param {string | undefined} code */
export function identify(code) {
  const bytes = decodeCode(code ?? "");
  const view = bytes && new DataView(bytes.buffer);
  return view && { pass: `${view.getBigUint64(10)}:${view.getUint32(18)}`, generation: view.getUint16(22) };
}

/** The same `pass` from a pass's id, which has the digits of its order and eight hex digits for its line. @param {string} passId */
export function identifyById(passId) {
  return { pass: `${fromBase32(passId.slice("pass_".length, -8))}:${parseInt(passId.slice(-8), 16)}`, generation: undefined };
}

/** The showtime that a code names. @param {Uint8Array} bytes */
export function showtimeOf(bytes) {
  const digits = [...new DataView(bytes.buffer).getBigUint64(2).toString(32).padStart(13, "0")];
  return `showtime_${digits.map((digit) => BASE32[parseInt(digit, 32)]).join("")}`;
}

/** Maps "order:spot" to a pass's packed type, generation and state. @param {string} base64 */
function decodePasses(base64) {
  const bytes = toBytes(base64);
  /** @type {Map<string, number>} */
  const passes = new Map();
  let [position, order] = [0, 0];
  // The numbers have up to 48 bits, which is too many for bitwise operators.
  const next = () => {
    for (let value = 0, scale = 1; ; scale *= 128) {
      const byte = bytes[position++] ?? 0;
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
    }
  };
  while (position < bytes.length) {
    order += next();
    passes.set(`${order}:${next()}`, next());
  }
  return passes;
}

export class OfflineList {
  /** @param {ListBody} body */
  static async load(body) {
    try {
      const importKey = (/** @type {string} */ key) => crypto.subtle.importKey("raw", toBytes(key), "Ed25519", false, ["verify"]);
      const keys = await Promise.all(body.keys.map(async (key) => /** @type {const} */ ([key.number, await importKey(key.publicKey)])));
      return new OfflineList(body, new Map(keys));
    } catch {
      // Older browsers lack Ed25519, and pages without HTTPS lack WebCrypto.
      return new OfflineList(body, null);
    }
  }

  /** @param {ListBody} body @param {Map<number, CryptoKey> | null} keys */
  constructor(body, keys) {
    this.keys = keys;
    this.windows = body.windows ?? [];
    this.leadBookers = body.leadBookers ?? [];
    this.showtimes = new Map(body.showtimes.map(({ showtimeId, canceled, passes, ticketTypes = [] }) => [showtimeId, { canceled, passes: decodePasses(passes), ticketTypes }]));
  }

  /** The entry windows in which a code admits. Without any, it always does. @param {string | undefined} code */
  windowsOf(code) {
    const bytes = decodeCode(code ?? "");
    if (!bytes) return [];
    const spot = new DataView(bytes.buffer).getUint32(18);
    return this.windows.filter(({ showtimeId, spots }) => showtimeId === showtimeOf(bytes) && spots.some(([first, last]) => first <= spot && spot <= last));
  }

  /** Whether a window has ended, and all visits with it. @param {number} now @param {string | null} [since] by default, since this list was made */
  hasWindowEnded(now, since) {
    return this.windows.some(({ until, ended }) => Date.parse(until) <= now && (since ? Date.parse(since) < Date.parse(until) : !ended));
  }

  /** The current code of a pass, if the list has it. @param {string} pass as from `identify` */
  currentCode(pass) {
    const [order, line] = pass.split(":").map(BigInt);
    for (const [id, { passes }] of this.showtimes) {
      // The list omits the upper 16 bits of an order, which are those of its showtime.
      const isSameGroup = fromBase32(id.slice("showtime_".length)) >> 48n === order >> 48n;
      const status = isSameGroup ? passes.get(`${BigInt.asUintN(48, order)}:${line}`) : undefined;
      if (status !== undefined) return { generation: (status >> 3) & 0xffff, isInside: (status & 4) !== 0 };
    }
    return undefined;
  }

  /**
   * Verifies a code's signature and looks the code up.
   * @param {string} code
   * @returns {Promise<ReturnType<OfflineList["find"]>>}
   */
  async check(code) {
    const bytes = decodeCode(code);
    if (bytes && !this.keys) return { result: "unchecked", isInside: false };
    const key = bytes && this.keys?.get(bytes[1]);
    const isSigned = key && await crypto.subtle.verify("Ed25519", key, bytes.slice(SIGNED_BYTES), bytes.slice(0, SIGNED_BYTES));
    return isSigned ? this.find(bytes) : { result: "invalidSignature", isInside: false };
  }

  /**
   * Looks up a code whose signature is known to be correct.
   * @param {Uint8Array} bytes
   * @returns {{result: string, isInside: boolean, ticketType?: TicketType, leadBooker?: string, isNameUnknown?: boolean}}
   */
  find(bytes) {
    const view = new DataView(bytes.buffer);
    const showtime = this.showtimes.get(showtimeOf(bytes));
    if (!showtime) return { result: "wrongShowtime", isInside: false };
    if (showtime.canceled) return { result: "canceled", isInside: false };
    const order = String(BigInt.asUintN(48, view.getBigUint64(10)));
    const status = showtime.passes.get(`${order}:${view.getUint32(18)}`);
    const names = this.leadBookers.find((it) => it.showtimeId === showtimeOf(bytes))?.names;
    // The pass was sold after the list was made.
    if (status === undefined) return { result: "valid", isInside: false, isNameUnknown: names !== undefined };
    const [generation, listed, ticketType] = [view.getUint16(22), (status >> 3) & 0xffff, showtime.ticketTypes[(status >> 19) - 1]];
    // The pass was transferred after the list was made.
    if (generation > listed) return { result: "valid", isInside: false, ticketType };
    if (generation < listed) return { result: "replaced", isInside: false };
    return { result: STATES[status & 3] ?? "void", isInside: (status & 4) !== 0, ticketType, leadBooker: names?.[order] };
  }
}
