// Prevents double submission. Email links are single-use, so a second click would report the link as already used.

const PAUSE = 1000; // milliseconds

let sentAt = -Infinity;

document.addEventListener("submit", (event) => {
  if (event.timeStamp - sentAt < PAUSE) event.preventDefault();
  else if (!event.defaultPrevented) sentAt = event.timeStamp;
});
