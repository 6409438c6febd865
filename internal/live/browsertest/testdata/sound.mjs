// Plays a WAV file as a browser's microphone, and measures what another browser plays.
import {readFileSync, writeFileSync} from 'node:fs';
import {resolve} from 'node:path';
import {until} from './harness.mjs';

const stepSeconds = 0.02;

/** Returns the samples of a mono WAV file of 16 bits. */
export function readWAV(path) {
  const file = readFileSync(path);
  const data = file.indexOf('data', 12) + 8;
  const length = Math.min(file.readUInt32LE(data - 4), file.length - data) >> 1;
  return {rate: file.readUInt32LE(24), samples: Array.from({length}, (_, i) => file.readInt16LE(data + 2 * i) / 32768)};
}

/** Writes a sound and a pause, since Chromium repeats the file. Returns the options of a browser that has it as its microphone. */
export function microphoneOf({rate, samples}, pauseSeconds) {
  const file = Buffer.alloc(44 + 2 * (samples.length + pauseSeconds * rate));
  file.write('RIFF....WAVEfmt ....................data', 'latin1');
  [[4, file.length - 8], [16, 16], [20, 0x10001], [24, rate], [28, 2 * rate], [32, 0x100002], [40, file.length - 44]]
    .forEach(([at, value]) => file.writeUInt32LE(value, at));
  samples.forEach((sample, i) => file.writeInt16LE(Math.round(sample * 32767), 44 + 2 * i));
  writeFileSync('microphone.wav', file);
  return {args: ['--use-fake-device-for-media-stream', `--use-file-for-fake-audio-capture=${resolve('microphone.wav')}`]};
}

/** Returns three seconds of syllables: vowel-like tones of uneven lengths, whose pitch glides so that no filter takes them for noise. */
export function babble() {
  const rate = 16000, samples = [];
  for (const [seconds, pause, pitch] of [[.3, .1, 140], [.15, .3, 180], [.45, .1, 120], [.2, .2, 200], [.12, .4, 160], [.5, .1, 130]]) {
    for (let i = 0; i < (seconds + pause) * rate; i++) {
      const t = i / rate, phase = 2 * Math.PI * pitch * (t + 0.4 * t * t);
      const tone = [1, 2, 3, 4, 5, 7].reduce((sum, k) => sum + Math.sin(k * phase) / k, 0);
      samples.push(t < seconds ? 0.25 * Math.sin(Math.PI * t / seconds) * tone : 0);
    }
  }
  return {rate, samples};
}

/** Returns the loudness of each 20 ms. */
function envelopeOf({rate, samples}) {
  const step = rate * stepSeconds;
  return Array.from({length: Math.floor(samples.length / step)}, (_, i) => (
    Math.sqrt(samples.slice(i * step, (i + 1) * step).reduce((sum, x) => sum + x * x, 0) / step)));
}

/** Makes a page record the loudness of each 20 ms that it sends to its loudspeaker, as `played`. */
export const tapLoudspeaker = page => page.evaluate(stepSeconds => {
  const {connect} = AudioNode.prototype;
  globalThis.played = [];
  const record = async track => {
    let sum = 0, count = 0;
    for await (const sound of new globalThis.MediaStreamTrackProcessor({track, maxBufferSize: 2000}).readable) {
      const samples = new Float32Array(sound.numberOfFrames);
      sound.copyTo(samples, {planeIndex: 0});
      for (const x of samples) {
        sum += x * x;
        count++;
        if (count < sound.sampleRate * stepSeconds) continue;
        globalThis.played.push(Math.sqrt(sum / count));
        sum = 0;
        count = 0;
      }
      sound.close();
    }
  };
  AudioNode.prototype.connect = function (target, ...rest) {
    if (target instanceof AudioDestinationNode) {
      const tap = this.context.createMediaStreamDestination();
      connect.call(this, tap);
      void record(tap.stream.getAudioTracks()[0]);
    }
    return connect.call(this, target, ...rest);
  };
}, stepSeconds);

function correlation(a, b) {
  const centred = list => {
    const mean = list.reduce((sum, x) => sum + x) / list.length;
    return list.map(x => x - mean);
  };
  const dot = (x, y) => x.reduce((sum, value, i) => sum + value * y[i], 0);
  const [x, y] = [centred(a), centred(b)];
  return dot(x, y) / Math.sqrt(dot(x, x) * dot(y, y)) || 0;
}

/** Waits until a page has played the whole of a sound, with nearly its envelope. Returns the correlation. */
export async function hears(page, sound) {
  const wanted = envelopeOf(sound);
  let best = 0;
  await page.evaluate(() => { globalThis.played.length = 0; });
  await until('the sound was played', async () => {
    const played = await page.evaluate(most => globalThis.played.slice(-most), wanted.length + 250);
    for (let at = 0; at + wanted.length <= played.length; at++) best = Math.max(best, correlation(wanted, played.slice(at, at + wanted.length)));
    if (best < 0.85) throw new Error(`the best correlation is ${best}`);
    return true;
  });
  return best;
}

/** Waits until a page has played nothing but silence for two seconds. */
export const hearsSilence = page => until('there is silence', () => page.evaluate(() => (
  globalThis.played.length > 100 && globalThis.played.slice(-100).every(loudness => loudness < 0.001))));
