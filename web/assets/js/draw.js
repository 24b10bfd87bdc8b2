// Computes a ticket's queue position from the published seed, with the swap-or-not shuffle of `engine/src/draw.rs`.
// The result is only shown: the server decides whose turn it is.

const ROUNDS = 90;

/**
 * @param {number} number the ticket's number, from 1
 * @param {number} entrants the tickets in the draw; later ones keep their order
 * @param {string} seed in hexadecimal
 */
export async function drawnPlace(number, entrants, seed) {
  if (number > entrants) return number;
  const input = new Uint8Array(37);
  input.set((seed.match(/../g) ?? []).map((pair) => parseInt(pair, 16)));
  const hash = async (/** @type {number} */ length) => new DataView(await crypto.subtle.digest("SHA-256", input.slice(0, length)));
  let index = number - 1;
  for (let round = 0; round < ROUNDS; round++) {
    input[32] = round;
    const pivot = Number((await hash(33)).getBigUint64(0, true) % BigInt(entrants));
    const flip = (pivot + entrants - index) % entrants;
    const position = Math.max(index, flip);
    new DataView(input.buffer).setUint32(33, Math.floor(position / 256), true);
    if (((await hash(37)).getUint8((position % 256) >> 3) >> (position % 8)) & 1) index = flip;
  }
  return index + 1;
}
