// A double click sends a form once. Links in mails work once, so the answer to the second click would say that it is used.

const PAUSE = 1000; // milliseconds

let sentAt = -Infinity;

document.addEventListener("submit", (event) => {
  if (event.timeStamp - sentAt < PAUSE) event.preventDefault();
  else if (!event.defaultPrevented) sentAt = event.timeStamp;
});
