// The page's one audio context, for the queue's chime and the scanner's signals.

/** @type {AudioContext | undefined} */
let audio;

/** Browsers allow sound only after a user's gesture, so call this from one. */
export function unlockSound() {
  // An iPhone cannot vibrate for a page, and its silent mode mutes every other type of sound.
  const { audioSession } = /** @type {{audioSession?: {type: string}}} */ (navigator);
  if (audioSession) audioSession.type = "playback";
  audio ??= new AudioContext();
  resumeSound();
}

/**
 * Returns the context, once it is unlocked. Locking an iPhone or leaving the tab interrupts it until the page resumes it.
 * @returns {AudioContext | undefined}
 */
export function resumeSound() {
  audio?.resume().catch((error) => console.warn("the sound stays off until the next tap", error));
  return audio;
}

document.addEventListener("visibilitychange", () => document.hidden || resumeSound());
// Safari may refuse to resume without a gesture.
document.addEventListener("click", resumeSound);
