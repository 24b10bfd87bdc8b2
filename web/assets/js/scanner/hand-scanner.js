// Keyboard-wedge scanners, which type a code quickly and then press Enter or Tab.

/** Keys that are further apart than this come from a person. */
const GAP_MAX_MS = 500;
const LENGTH_MIN = 8;
const LENGTH_MAX = 1000;

/** @param {(text: string) => void} onCode */
export function listenToHandScanner(onCode) {
  let [typed, lastAt] = ["", 0];
  document.addEventListener("keydown", (event) => {
    if (event.target instanceof HTMLInputElement) return;
    if (event.timeStamp - lastAt > GAP_MAX_MS) typed = "";
    lastAt = event.timeStamp;
    if (event.key.length === 1 && !event.ctrlKey && !event.metaKey) {
      // Codes contain spaces and slashes, which would press the focused button or open the browser's search.
      if (typed) event.preventDefault();
      typed = (typed + event.key).slice(-LENGTH_MAX);
    } else if (event.key === "Enter" || event.key === "Tab") {
      if (typed.length >= LENGTH_MIN) {
        event.preventDefault();
        onCode(typed);
      }
      typed = "";
    }
  });
}
