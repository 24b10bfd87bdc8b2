// Reads QR codes from the camera. It uses the browser's BarcodeDetector where that works, and otherwise (as on iPhones)
// loads the vendored decoder, which runs in a worker.

/** @typedef {(video: HTMLVideoElement) => Promise<string | null>} Decoder */

export const DECODER_URL = new URL("../../vendor/qr-scanner/worker.min.js", import.meta.url).href;
const PAUSE_MS = 100;
const DECODE_TIMEOUT_MS = 5000;
/** The vendored decoder gets the centre of each frame, scaled down to at most this many pixels per side. */
const SIDE_MAX = 640;

/** @returns {Promise<Decoder | null>} */
async function nativeDecoder() {
  const Detector = /** @type {any} */ (window).BarcodeDetector;
  const formats = await Detector?.getSupportedFormats().catch(() => null);
  if (!formats?.includes("qr_code")) return null;
  const detector = new Detector({ formats: ["qr_code"] });
  return async (video) => (await detector.detect(video))[0]?.rawValue ?? null;
}

/** @returns {Promise<Decoder>} */
async function vendoredDecoder() {
  /** @type {Worker} */
  const worker = (await import(DECODER_URL)).createWorker();
  const canvas = document.createElement("canvas");
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d", { willReadFrequently: true }));
  return (video) => new Promise((resolve) => {
    const crop = Math.min(video.videoWidth, video.videoHeight);
    const side = canvas.width = canvas.height = Math.min(crop, SIDE_MAX);
    context.drawImage(video, (video.videoWidth - crop) / 2, (video.videoHeight - crop) / 2, crop, crop, 0, 0, side, side);
    const { data } = context.getImageData(0, 0, side, side);
    worker.onmessage = (message) => resolve(message.data.data || null);
    worker.onerror = () => resolve(null);
    setTimeout(() => resolve(null), DECODE_TIMEOUT_MS);
    worker.postMessage({ type: "decode", data: { data, width: side, height: side } }, [data.buffer]);
  });
}

export class Camera {
  /** @param {HTMLVideoElement} video @param {(text: string) => void} onCode @param {() => void} onChange */
  constructor(video, onCode, onChange) {
    this.video = video;
    this.onCode = onCode;
    this.onChange = onChange;
    /** @type {MediaStreamTrack | null} */
    this.track = null;
    /** @type {Decoder | null} */
    this.decode = null;
    this.isTorchOn = false;
  }

  get hasTorch() {
    return Boolean(/** @type {{torch?: boolean} | undefined} */ (this.track?.getCapabilities?.())?.torch);
  }

  /** Rejects if there is no camera or the user denies access. */
  async start() {
    this.decode ??= await nativeDecoder() ?? await vendoredDecoder();
    const stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: "environment", width: { ideal: 1280 } } });
    this.stop();
    const track = this.track = stream.getVideoTracks()[0];
    track.onended = () => this.stop();
    this.video.srcObject = stream;
    this.onChange();
    await this.video.play();
    this.readFrames(track);
  }

  stop() {
    this.track?.stop();
    [this.track, this.isTorchOn] = [null, false];
    this.onChange();
  }

  /** @param {MediaStreamTrack} track */
  async readFrames(track) {
    while (this.track === track) {
      try {
        const text = this.video.readyState >= HTMLMediaElement.HAVE_CURRENT_DATA && await this.decode?.(this.video);
        if (text) this.onCode(text);
      } catch {
        // Some Android devices announce a BarcodeDetector that fails on use.
        this.decode = await vendoredDecoder().catch(() => null);
        if (!this.decode) this.stop();
      }
      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    }
  }

  async toggleTorch() {
    const torch = /** @type {MediaTrackConstraintSet} */ ({ torch: !this.isTorchOn });
    await this.track?.applyConstraints({ advanced: [torch] });
    this.isTorchOn = !this.isTorchOn;
    this.onChange();
  }
}
