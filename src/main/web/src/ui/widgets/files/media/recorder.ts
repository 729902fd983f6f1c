import { signal } from '@preact/signals';
import type { NewFile } from '../../../../model';
import { recordingTypes } from '../../../../workarounds';
import { reportUnexpected } from '../../../shared/errors';
import { keepScreenOn } from '../../../shared/wake-lock';
import { BARS, writeLevels } from './levels';
import { isRecording } from './recording-state';

const BITS_PER_SECOND = 32_000;
const MAX_MINUTES = 60;
const SAMPLE_MS = 100;

/** `insecure`: browsers give no microphone to a page that came over plain HTTP from another machine. */
export type RecordFailure = 'denied' | 'missing' | 'busy' | 'insecure' | 'unsupported' | 'empty';

type State =
  | { readonly state: 'asking' | 'recording' }
  | { readonly state: 'recorded'; readonly file: NewFile }
  | { readonly state: 'failed'; readonly reason: RecordFailure };

const FAILURES: Record<string, RecordFailure> = {
  NotAllowedError: 'denied',
  SecurityError: 'denied',
  NotFoundError: 'missing',
  NotSupportedError: 'unsupported',
};

/** Records one voice message. Whatever ends the recording also releases the microphone. */
export class Recorder {
  readonly state = signal<State>({ state: 'asking' });
  readonly milliseconds = signal(0);
  /** The latest levels, one for each bar. */
  readonly recent = signal<readonly number[]>(Array(BARS).fill(0));
  private readonly levels: number[] = [];
  private readonly stopped = new AbortController();
  private readonly longestMs: number;

  /** @param largestBytes the size limit of a file; a recording stops well before it */
  constructor(largestBytes: number) {
    this.longestMs = Math.min(MAX_MINUTES * 60_000, (1000 * largestBytes) / (BITS_PER_SECOND / 8) / 2);
  }

  async start(): Promise<void> {
    if (!navigator.mediaDevices) return this.fail(isSecureContext ? 'unsupported' : 'insecure');
    const type = recordingTypes().find(type => globalThis.MediaRecorder?.isTypeSupported(type));
    if (!type) return this.fail('unsupported');
    isRecording.value = true;
    this.onStop(() => (isRecording.value = false));
    this.onStop(keepScreenOn());
    try {
      const stream = await navigator.mediaDevices.getUserMedia({ audio: { channelCount: 1 } });
      this.onStop(() => stream.getTracks().forEach(track => track.stop()));
      // The user may have left during the permission prompt.
      if (!this.stopped.signal.aborted) this.record(stream, type);
    } catch (error) {
      if (!(error instanceof DOMException)) reportUnexpected(error);
      this.fail(FAILURES[(error as Error).name] ?? 'busy');
    }
  }

  stop(): void {
    this.stopped.abort();
  }

  private onStop(release: () => void): void {
    const { signal } = this.stopped;
    if (signal.aborted) release();
    else signal.addEventListener('abort', release);
  }

  private fail(reason: RecordFailure): void {
    this.stop();
    this.state.value = { state: 'failed', reason };
  }

  private record(stream: MediaStream, mimeType: string): void {
    const recorder = new MediaRecorder(stream, { mimeType, audioBitsPerSecond: BITS_PER_SECOND });
    const parts: Blob[] = [];
    recorder.ondataavailable = ({ data }) => parts.push(data);
    // `stop` also fires after an error, and when the microphone is unplugged.
    recorder.onstop = () => this.finish(new Blob(parts, { type: mimeType }));
    // Record without a timeslice: only then does Chromium write the duration and a seek index.
    recorder.start();
    const began = performance.now();
    const tick = (): number => (this.milliseconds.value = performance.now() - began);
    const listen = this.listenTo(stream);
    const timer = setInterval(() => (tick() < this.longestMs ? listen() : this.stop()), SAMPLE_MS);
    this.onStop(() => {
      clearInterval(timer);
      tick();
      if (recorder.state !== 'inactive') recorder.stop();
    });
    this.state.value = { state: 'recording' };
  }

  /** Returns a function that samples the current audio level. */
  private listenTo(stream: MediaStream): () => void {
    const context = new AudioContext();
    this.onStop(() => void context.close());
    const analyser = new AnalyserNode(context, { fftSize: 4096 });
    const microphone = context.createMediaStreamSource(stream);
    microphone.connect(analyser);
    this.onStop(() => microphone.disconnect());
    const samples = new Float32Array(analyser.fftSize);
    return () => {
      analyser.getFloatTimeDomainData(samples);
      const peak = samples.reduce((most, sample) => Math.max(most, Math.abs(sample)), 0);
      // The square root makes quiet speech visible in the waveform.
      const level = 255 * Math.sqrt(Math.min(1, peak));
      this.levels.push(level);
      this.recent.value = [...this.recent.peek().slice(1), level];
    };
  }

  private finish(blob: Blob): void {
    this.stop();
    if (blob.size === 0) return this.fail('empty');
    const milliseconds = Math.max(1, Math.round(this.milliseconds.peek()));
    const file = { blob, name: '', width: 0, height: 0, milliseconds, preview: writeLevels(this.levels) };
    this.state.value = { state: 'recorded', file };
  }
}
