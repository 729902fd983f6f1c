/** Synthesized tones. Each exported function returns a function that ends its effect. */
import { pageBase } from '../../../base-url';

interface Tone {
  readonly periodSeconds: number;
  readonly playsOnce?: true;
  readonly volume: number;
  readonly notes: readonly (readonly [hertz: number, start: number, seconds: number])[];
}

const RING: Tone = {
  periodSeconds: 3,
  volume: 0.4,
  notes: [659, 831, 988, 831, 659, 831, 988, 1319].map((hertz, index) => [hertz, index * 0.17, 0.16]),
};
/** The ringback tone has the frequency and cadence that most of Europe uses. */
export const RINGBACK: Tone = { periodSeconds: 5, volume: 0.12, notes: [[425, 0, 1]] };
export const JOIN_OR_LEAVE: Tone = { periodSeconds: 1, playsOnce: true, volume: 0.1, notes: [[659, 0, 0.2]] };
export const CALL_WAITING: Tone = {
  periodSeconds: 5,
  volume: 0.05,
  notes: [
    [425, 0, 0.2],
    [425, 0.4, 0.2],
  ],
};

/** Each note fades in and out, since an abrupt edge clicks. */
const FADE_SECONDS = 0.02;
const VIBRATION_MS = [400, 200, 400];

/** Loops a buffer instead of scheduling notes, since browsers throttle the timers of a hidden tab. */
function loop(context: AudioContext, { periodSeconds, playsOnce, volume, notes }: Tone): void {
  const rate = context.sampleRate;
  const buffer = context.createBuffer(1, periodSeconds * rate, rate);
  for (const [hertz, start, seconds] of notes) {
    const samples = new Float32Array(Math.round(seconds * rate)).map((_, index) => {
      const time = index / rate;
      const envelope = Math.min(1, time / FADE_SECONDS, (seconds - time) / FADE_SECONDS);
      return volume * envelope * Math.sin(2 * Math.PI * hertz * time);
    });
    buffer.copyToChannel(samples, 0, Math.round(start * rate));
  }
  const source = new AudioBufferSourceNode(context, { buffer, loop: !playsOnce });
  source.connect(context.destination);
  source.start();
}

/** Calls `start` as soon as the autoplay policy lets this tab make a sound. */
function whenAudible(start: (context: AudioContext, signal: AbortSignal) => void): () => void {
  const stopped = new AbortController();
  const { signal } = stopped;
  // Safari has no Web Audio in Lockdown Mode.
  if (window.AudioContext) {
    const context = new AudioContext();
    // `resume` stays pending until the context runs, and rejects if the context is closed first.
    context.resume().then(
      () => signal.aborted || start(context, signal),
      () => undefined,
    );
    addEventListener('click', () => void context.resume().catch(() => undefined), { signal });
    signal.addEventListener('abort', () => void context.close());
  }
  return () => stopped.abort();
}

export const play = (tone: Tone): (() => void) => whenAudible(context => loop(context, tone));

/** Holds the right to ring until `signal` aborts. Rejects if another tab steals the lock. */
async function holdRingLock(signal: AbortSignal, steal: boolean, onGranted?: () => void): Promise<void> {
  const hold = async (): Promise<void> => {
    if (signal.aborted) return;
    onGranted?.();
    await new Promise(resolve => signal.addEventListener('abort', resolve));
  };
  // There are no Web Locks over plain HTTP.
  await (navigator.locks?.request(`ring ${pageBase().href}`, steal ? { steal } : { signal }, hold) ?? hold());
}

/** Rings in one tab. A tab that may not make a sound does not request the lock, so it cannot silence the others. */
export function ring(): () => void {
  const vibrate = (pattern: number[]): void =>
    void (navigator.userActivation?.hasBeenActive && navigator.vibrate?.(pattern));
  vibrate(VIBRATION_MS);
  const timer = setInterval(() => vibrate(VIBRATION_MS), RING.periodSeconds * 1000);
  const stopTone = whenAudible(
    (context, signal) => void holdRingLock(signal, false, () => loop(context, RING)).catch(stopTone),
  );
  return () => {
    stopTone();
    clearInterval(timer);
    vibrate([]);
  };
}

/** Keeps all tabs from playing the ring tone. */
export function suppressRinging(): () => void {
  const stopped = new AbortController();
  const hold = (steal: boolean): void =>
    void holdRingLock(stopped.signal, steal).catch(({ name }: Error) => {
      // Another tab has stolen the lock, but may release it before this one is done.
      if (name === 'AbortError' && !stopped.signal.aborted) hold(false);
    });
  hold(true);
  return () => stopped.abort();
}
