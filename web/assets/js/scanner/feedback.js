// Sound and vibration. An admission, an exit and a refusal can be told apart without looking.

import { resumeSound } from "../sound.js";

export { unlockSound } from "../sound.js";

/** @type {Record<"yes" | "left" | "no", {buzz: number[], type: OscillatorType, hertz: number[], seconds: number}>} */
const SIGNALS = {
  yes: { buzz: [60], type: "sine", hertz: [1320], seconds: 0.12 },
  left: { buzz: [60, 90, 60], type: "sine", hertz: [660, 440], seconds: 0.1 },
  no: { buzz: [500], type: "square", hertz: [220, 220], seconds: 0.2 },
};

/** @param {keyof typeof SIGNALS} kind @param {boolean} withSound */
export function signal(kind, withSound) {
  const { buzz, type, hertz, seconds } = SIGNALS[kind];
  navigator.vibrate?.(buzz);
  const audio = withSound && resumeSound();
  if (!audio) return;
  for (const [index, frequency] of hertz.entries()) {
    const [tone, start] = [new OscillatorNode(audio, { type, frequency }), audio.currentTime + index * seconds * 1.5];
    tone.connect(new GainNode(audio, { gain: 0.4 })).connect(audio.destination);
    tone.start(start);
    tone.stop(start + seconds);
  }
}
