import { batch, signal } from '@preact/signals';
import { useLayoutEffect, useMemo } from 'preact/hooks';
import type { Failure, Opener, Source } from './source';

/** The player that was started last. */
let current: Player | undefined;

export const pausePlaying = (): void => current?.pause();

/** Drives an audio or video element. The element has no source before the user asks for it, so it decodes nothing. */
export class Player {
  /** The playback state. `waiting` means buffering. */
  readonly state = signal<'idle' | 'waiting' | 'playing' | 'paused'>('idle');
  readonly failure = signal<Failure | undefined>(undefined);
  readonly seconds = signal(0);
  /**
   * The duration in seconds. The author's metadata is used until the browser knows it, which for a recording may be
   * never.
   */
  readonly duration = signal(0);
  /** Whether the browser has read the beginning of the file. */
  readonly isOpen = signal(false);
  private element!: HTMLMediaElement;
  private opened: AbortController | undefined;

  constructor(
    private readonly open: Opener,
    milliseconds: number,
  ) {
    // 1 stands for an unknown duration.
    if (milliseconds > 1) this.duration.value = milliseconds / 1000;
  }

  /** The element's `ref`. */
  readonly attach = (element: HTMLMediaElement | null): void => {
    if (element) this.element = element;
  };

  get isActive(): boolean {
    return this.state.value === 'playing' || this.state.value === 'waiting';
  }

  toggle(): void {
    if (this.isActive) this.pause();
    else if (this.opened) this.resume();
    else void this.start();
  }

  pause(): void {
    if (this.isOpen.peek()) this.element.pause();
    else this.close();
  }

  seek(seconds: number): void {
    this.seconds.value = seconds;
    if (this.isOpen.peek()) this.element.currentTime = seconds;
  }

  setSpeed(speed: number): void {
    this.element.defaultPlaybackRate = this.element.playbackRate = speed;
  }

  /** Frees the decoder and the bytes. The position stays. */
  close(failure?: Failure): void {
    if (!this.opened) return;
    this.opened.abort();
    this.opened = undefined;
    if (current === this) current = undefined;
    this.element.removeAttribute('src');
    this.element.load();
    batch(() => {
      this.state.value = 'idle';
      this.isOpen.value = false;
      this.failure.value = failure;
    });
  }

  private async start(): Promise<void> {
    const { signal } = (this.opened = new AbortController());
    this.takeTurn();
    this.failure.value = undefined;
    this.state.value = 'waiting';
    // Safari lets an element play later only if it was loaded during a tap.
    this.element.load();
    this.follow(signal);
    this.use(await this.open(signal), signal);
  }

  private use(source: Source | Failure, signal: AbortSignal): void {
    if (signal.aborted) return;
    if (typeof source === 'string') return this.close(source);
    const recover = async (): Promise<void> => this.use(await source.recover(), signal);
    this.element.addEventListener('error', () => void recover(), { once: true, signal });
    this.element.src = source.url;
    this.resume();
  }

  private resume(): void {
    // Only blocked autoplay is handled here. The `error` event reports all other failures.
    this.element.play().catch(({ name }: Error) => name === 'NotAllowedError' && (this.state.value = 'paused'));
  }

  private takeTurn(): void {
    if (current !== this) pausePlaying();
    // oxlint-disable-next-line typescript/no-this-alias -- remembers the one player that plays
    current = this;
  }

  private follow(signal: AbortSignal): void {
    const { element, state, seconds, duration, isOpen } = this;
    const on = (type: keyof HTMLMediaElementEventMap, handle: () => unknown): void =>
      element.addEventListener(type, handle, { signal });
    on('loadedmetadata', () => {
      isOpen.value = true;
      if (seconds.peek() > 0) element.currentTime = seconds.peek();
    });
    on('durationchange', () => {
      // Firefox reports how far it has read a recording, and corrects that as it goes on.
      if (Number.isFinite(element.duration)) duration.value = Math.max(duration.peek(), element.duration);
    });
    on('timeupdate', () => isOpen.peek() && (seconds.value = element.currentTime));
    on('play', () => this.takeTurn());
    on('playing', () => (state.value = 'playing'));
    on('waiting', () => element.paused || (state.value = 'waiting'));
    on('pause', () => (state.value = 'paused'));
    on('ended', () => {
      duration.value = element.currentTime;
      // A video keeps its last frame and its controls, also in full screen.
      if (element instanceof HTMLVideoElement) return;
      this.close();
      seconds.value = 0;
    });
  }
}

/** A player that stops when its component goes away, or when `file` is another one. */
export function usePlayer(file: object, open: Opener, milliseconds: number): Player {
  const player = useMemo(() => new Player(open, milliseconds), [file]);
  useLayoutEffect(() => () => player.close(), [player]);
  return player;
}
