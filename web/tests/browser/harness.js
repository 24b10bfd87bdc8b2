// Runs tests in a page, and reports the results: as text, and as `data-result` of its root element.
//
//   python3 -m http.server --bind 127.0.0.1 --directory web 8000
//   chromium --headless --dump-dom http://127.0.0.1:8000/tests/browser/          "passed", or what failed
//   chromium --headless --dump-dom http://127.0.0.1:8000/tests/browser/speed.html
//
// `--dump-dom` prints a page once it has loaded, so a page stays "loading" until its tests are over.

const report = /** @type {HTMLElement} */ (document.getElementById("report"));
const failed = /** @type {string[]} */ ([]);
let count = 0;

const frame = document.createElement("iframe");
frame.hidden = true;
document.body.append(frame);
frame.contentDocument?.open();

/** @param {string} name the expected behaviour @param {() => unknown} body */
export async function test(name, body) {
  count += 1;
  try {
    await body();
    say(`ok    ${name}`);
  } catch (error) {
    failed.push(name);
    say(`FAIL  ${name}\n      ${error instanceof Error ? error.message : error}`);
  }
}

/** @param {string} line */
export function say(line) {
  report.append(`${line}\n`);
}

export function finish() {
  document.documentElement.dataset.result = failed.length ? `failed: ${failed.join("; ")}` : `passed: ${count}`;
  frame.contentDocument?.close();
}

/** @param {unknown} is @param {unknown} should @param {string} [what] */
export function equal(is, should, what = "") {
  const [left, right] = [is, should].map((value) => JSON.stringify(value));
  if (left !== right) throw new Error(`${what} is ${left}, should be ${right}`.trim());
}

/** Waits up to 10 s for a condition. @param {() => unknown} condition */
export async function until(condition) {
  const end = performance.now() + 10_000;
  while (!condition()) {
    if (performance.now() > end) throw new Error(`timed out waiting for ${condition}`);
    await new Promise((done) => setTimeout(done, 5));
  }
}

/** Pseudorandom numbers, the same in each run. @param {number} seed */
export function rng(seed) {
  return () => {
    seed = (Math.imul(seed, 1_664_525) + 1_013_904_223) >>> 0;
    return seed / 2 ** 32;
  };
}
