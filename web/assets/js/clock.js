// The clock of all countdowns. `performance.now()` stands still while a phone sleeps, and the wall clock can be set.

const JUMP_MIN = 500; // milliseconds; a smaller difference between the two clocks is left until it has grown

let slept = 0;
let offset = Date.now() - performance.now();

/** Returns milliseconds that never go backwards, and that include the time for which the device slept. */
export function now() {
  const running = performance.now();
  const jump = Date.now() - running - offset;
  if (Math.abs(jump) > JUMP_MIN) {
    offset += jump;
    slept += Math.max(0, jump);
  }
  return running + slept;
}
