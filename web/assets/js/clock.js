// The clock of all countdowns. `performance.now()` stands still while a phone sleeps, and the wall clock can be set.

const JUMP_MIN = 500; // milliseconds; smaller differences between the two clocks are drift

let slept = 0;
let offset = Date.now() - performance.now();

/** Returns milliseconds that never go backwards, and that include the time for which the device slept. */
export function now() {
  const running = performance.now();
  const jump = Date.now() - running - offset;
  offset += jump;
  if (jump > JUMP_MIN) slept += jump;
  return running + slept;
}
