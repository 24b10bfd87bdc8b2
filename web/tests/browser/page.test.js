import "../../assets/js/page.js";
import { setHoldTimer, startTimers } from "../../assets/js/timers.js";
import { replaceLiveParts } from "../../assets/js/refresh.js";
import { counted, money, text } from "../../assets/js/texts.js";
import { equal, test, until } from "./harness.js";

const stage = /** @type {HTMLElement} */ (document.getElementById("stage"));
const voice = /** @type {HTMLElement} */ (document.querySelector("[data-say]"));

await test("texts come from the page, with names and numbers filled in", () => {
  equal(text("free", { free: 3 }), "3 free, {together} together");
  equal(text("nothing"), "");
  equal([0, 1, 2, 1234].map((count) => counted("seats", count)), ["No seats", "1 seat", "2 seats", "1,234"]);
  stage.innerHTML = '<input data-currency="JPY" data-unit="1"><input data-currency="KWD" data-unit="1000">';
  const prices = [money(9500, "EUR"), money(1250, "EUR"), money(9500, "JPY"), money(1250, "KWD"), money(9500, "RSD")];
  equal(prices.map((price) => price.replace("\u00a0", " ")), ["€95", "€12.50", "¥9,500", "KWD 1.250", "RSD 95"]);
  equal([money(9500, "EUR", true), money(9500, "JPY", true)], ["€95.00", "¥9,500"]);
});

await test("a timer counts down and announces the last minute", async () => {
  stage.innerHTML = '<b role="timer" data-left="61"></b>';
  startTimers(stage);
  equal(stage.textContent, "1:01");
  await until(() => stage.textContent === "1:00");
  equal(voice.textContent, "1 minute left");
  setHoldTimer(3_700);
  equal(stage.textContent, "1:01:40");
});

await test("the time to choose appears once it is no longer than a hold", async () => {
  stage.innerHTML = '<p class="distant" data-shown-from="120"><b data-left="121" data-units></b></p>';
  startTimers(stage);
  equal([stage.textContent, stage.firstElementChild?.className], ["2\u00a0min 01\u00a0s", "distant"]);
  await until(() => stage.firstElementChild?.className === "");
});

await test("a refresh replaces live parts and preserves open elements", () => {
  stage.innerHTML = '<p data-live="a">old</p><details open><p data-live="b">same</p></details>';
  const details = stage.querySelector("details");
  const same = stage.querySelector("[data-live=b]")?.firstChild;
  replaceLiveParts(new DOMParser().parseFromString('<title>New</title><p data-live="a"><b>&lt;i&gt;</b></p><p data-live="b">same</p>', "text/html"));
  equal([stage.querySelector("[data-live=a]")?.textContent, document.title], ["<i>", "New"]);
  equal([stage.querySelector("details") === details, details?.open, stage.querySelector("[data-live=b]")?.firstChild === same], [true, true, true]);
});

await test("the local time is appended once, and only if it differs", () => {
  const own = new Date(2027, 0, 11, 9, 0);
  /** The same moment in a zone that is this many hours ahead. @param {number} hours */
  const ahead = (hours) => {
    const offset = hours * 60 - own.getTimezoneOffset();
    const two = (/** @type {number} */ value) => String(Math.trunc(Math.abs(value))).padStart(2, "0");
    const clock = new Date(own.getTime() + offset * 60_000).toISOString().slice(0, 16);
    return `<time datetime="${clock}${offset < 0 ? "-" : "+"}${two(offset / 60)}:${two(offset % 60)}" data-local="({time} yours)">then</time>`;
  };
  stage.innerHTML = [0, 1, -10].map(ahead).join("|");
  startTimers(stage);
  startTimers(stage);
  equal(stage.textContent, "then|then (09:00 yours)|then (Mon 09:00 yours)");
});

await test("a countdown includes the time for which the device slept", () => {
  stage.innerHTML = '<b data-left="600"></b>';
  startTimers(stage);
  const wall = Date.now;
  Date.now = () => wall() + 120_000;
  document.dispatchEvent(new Event("visibilitychange"));
  Date.now = wall;
  equal(stage.textContent, "8:00");
  // Setting the clock back gives no time back.
  document.dispatchEvent(new Event("visibilitychange"));
  equal(stage.textContent, "8:00");
});
