// What a door remembers about each pass that it has scanned. A mark contains no entry code, so it can outlast a sign-out.

import { identify } from "./offline-list.js";

/** @typedef {{isInside: boolean, door?: string | null, at?: string | null}} Visit */
/**
 * @typedef {object} Mark
 * @property {string} pass
 * @property {number} generation the newest that the door knows of; older codes are replaced
 * @property {Visit} [visit] the latest scan of that generation's code; each code belongs to another person
 * @property {Visit} [visitByName] the latest scan by name, which concerns a code whose generation the door is not told
 * @property {boolean} [isVoid]
 * @property {string} [nonce] of the latest offline scan
 * @property {number | null} syncedAt null while that scan is in the queue
 */

/** @param {string} pass @returns {Mark} */
export const newMark = (pass) => ({ pass, generation: 0, syncedAt: 0 });

/** The latest scan that concerns a code. @param {Mark} mark @param {number} generation */
export function visitOf(mark, generation) {
  return (generation === mark.generation ? mark.visit : undefined) ?? mark.visitByName;
}

/** @param {Mark} mark @param {number} generation @returns {Mark} */
function withGeneration(mark, generation) {
  return generation > mark.generation ? { ...mark, generation, visit: undefined } : mark;
}

/**
 * Records a scan. A guest who leaves with a replaced code says nothing about the holder of the new one.
 * @param {Mark} mark
 * @param {number | undefined} generation none for a scan by name
 * @param {Visit} visit
 * @returns {Mark}
 */
export function withVisit(mark, generation, visit) {
  if (generation === undefined) return { ...mark, visit: undefined, visitByName: visit };
  return generation < mark.generation ? mark : { ...mark, generation, visit };
}

/** Records that the server found a code replaced or void. @param {Mark} mark @param {number | undefined} generation @param {string} verdict */
export function withRefusal(mark, generation, verdict) {
  if (verdict === "void") return { ...mark, isVoid: true };
  return verdict === "replaced" && generation !== undefined ? withGeneration(mark, generation + 1) : mark;
}

/**
 * Records the server's verdict on an online scan.
 * @param {Mark} mark
 * @param {number | undefined} generation
 * @param {string} verdict
 * @param {Visit} visit the guest's state if the scan is accepted
 * @returns {Mark}
 */
export function withVerdict(mark, generation, verdict, visit) {
  if (verdict !== "valid" && verdict !== "alreadyUsed") return withRefusal(mark, generation, verdict);
  if (!visit.isInside) return withVisit(mark, generation, visit);
  // Only the current code can enter, so this replaces all that the door has assumed.
  return withVisit({ ...newMark(mark.pass), generation: generation ?? mark.generation }, generation, visit);
}

/**
 * Whether a list that includes a mark's scans can replace it. The mark of a guest who is inside has the door and the time,
 * and is the only record if the server does not know the code, as after a restore.
 * @param {Mark} mark
 * @param {{generation: number, isInside: boolean} | undefined} listed
 */
export function isSuperseded(mark, listed) {
  if (!listed || listed.generation < mark.generation) return !visitOf(mark, mark.generation)?.isInside;
  return !(listed.isInside && visitOf(mark, listed.generation)?.isInside);
}

/** Converts the marks of the previous release, which contain their code. @param {IDBObjectStore} marks */
export function upgradeMarks(marks) {
  const stored = marks.getAll();
  stored.onsuccess = () => {
    for (const { pass, code, generation, isInside, door, at, ...rest } of stored.result) {
      const id = identify(code);
      if (!id) continue;
      const visit = id.generation === generation && isInside !== undefined ? { isInside, door, at } : undefined;
      marks.delete(pass);
      marks.put({ ...rest, pass: id.pass, generation, visit });
    }
  };
}
