// The number of people ahead of a visitor. The waiting page, its title and the banner all show this one number.

const ROUGH_FROM = 1000; // people ahead, from which the number may be far too high

/**
 * An upper bound on the people between the cursor and a place, as `QueueProfile::ahead_of` defines it.
 * @param {number} place
 * @param {{cursor: number, aheadAt?: number[][]}} status
 */
function boundOf(place, { cursor, aheadAt = [] }) {
  let bound = place - cursor - 1;
  for (const [position, ahead] of aheadAt) {
    if (position > place) return Math.max(0, Math.min(bound, ahead - 1));
    bound = ahead + place - position;
  }
  return Math.max(0, bound);
}

/** The lowest bound so far for one place. Nobody can join in front of it, so every earlier bound stays true. */
export class PeopleAhead {
  /**
   * @param {string} showtime
   * @param {number} place
   * @param {number} atLoad the number that the server rendered
   */
  constructor(showtime, place, atLoad) {
    this.key = `ahead ${showtime}`;
    this.place = place;
    this.lowest = atLoad;
  }

  /** Returns the number for a status. Only people who rejoin after a missed turn can raise it. @param {any} status */
  update(status) {
    this.lowest = Math.min(this.lowest, boundOf(this.place, status));
    this.shareWithOtherPages(`${status.history} ${this.place}`);
    return this.lowest + (status.returned ?? 0);
  }

  /** @param {string} owner changes when a restore or a new place makes the stored bound untrue */
  shareWithOtherPages(owner) {
    try {
      const stored = JSON.parse(localStorage.getItem(this.key) ?? "{}");
      if (stored.owner === owner) this.lowest = Math.min(this.lowest, stored.lowest);
      if (this.lowest === 0) localStorage.removeItem(this.key);
      else localStorage.setItem(this.key, JSON.stringify({ owner, lowest: this.lowest }));
    } catch {
      // Storage is blocked, so each page has its own bound.
    }
  }
}

/** Whether pages say "up to" before this number. @param {number} ahead */
export function isRough(ahead) {
  return ahead >= ROUGH_FROM;
}
