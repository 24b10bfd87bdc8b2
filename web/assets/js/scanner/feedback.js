// Sound and vibration: one high tone and a short buzz for a valid ticket, two low tones and a long buzz otherwise.

/** @type {AudioContext | undefined} */
let audio;

/** Browsers allow sound only after a user's gesture, so call this from one. */
export function unlockSound() {
  audio ??= new AudioContext();
  audio.resume().catch(() => {});
}

/** @param {boolean} isValid @param {boolean} withSound */
export function signal(isValid, withSound) {
  navigator.vibrate?.(isValid ? 60 : 500);
  if (!withSound || !audio) return;
  for (const delay of isValid ? [0] : [0, 0.3]) {
    const tone = new OscillatorNode(audio, { type: isValid ? "sine" : "square", frequency: isValid ? 1320 : 220 });
    tone.connect(new GainNode(audio, { gain: 0.4 })).connect(audio.destination);
    tone.start(audio.currentTime + delay);
    tone.stop(audio.currentTime + delay + (isValid ? 0.12 : 0.2));
  }
}
