import { followPrices } from "../../assets/js/catalogue-prices.js";
import { equal, test, until } from "./harness.js";

const stage = /** @type {HTMLElement} */ (document.getElementById("stage"));
const dates = (/** @type {string} */ price) => `<section data-live="dates"><a href="/showtimes/1">${price}</a><form><input id="invitation"></form></section>`;

await test("a visitor who returns sees new prices, at most every 30 seconds, and keeps focus and input", async () => {
  const real = { fetch: window.fetch, now: Date.now };
  let requests = 0;
  let away = 0;
  const returnAfter = (/** @type {number} */ seconds) => {
    away += seconds * 1000;
    document.dispatchEvent(new Event("visibilitychange"));
  };
  const field = () => /** @type {HTMLInputElement} */ (stage.querySelector("input"));
  window.fetch = async () => {
    requests += 1;
    return new Response(dates("€40"), { headers: { "Content-Type": "text/html" } });
  };
  Date.now = () => real.now() + away;
  try {
    stage.innerHTML = dates("€25");
    field().value = "FANS";
    stage.querySelector("a")?.focus();
    const { title } = document;
    followPrices(0);
    returnAfter(5);
    equal(requests, 0, "requests of a new page");
    returnAfter(30);
    await until(() => stage.textContent === "€40");
    equal([document.activeElement === stage.querySelector("a"), field().value, document.title], [true, "FANS", title]);
    equal(requests, 1);
  } finally {
    window.fetch = real.fetch;
    Date.now = real.now;
  }
});
