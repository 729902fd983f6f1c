import { signal } from '@preact/signals';
import { kindOf } from '../../file-format';
import { type NewFile, Refusal } from '../../model';

/** Also a video that this browser could not measure. */
const isAnyVideo = (file: NewFile): boolean =>
  kindOf(file) === 'video' || (kindOf(file) === 'document' && file.blob.type.startsWith('video/'));

/** A file in the composer, from the moment at which it was chosen. */
export class Attached {
  /** Undefined until it has been read. A video is as it was chosen. */
  readonly file = signal<NewFile | undefined>(undefined);
  /** From 0 to 1 while a video is being made smaller. */
  readonly progress = signal<number | undefined>(undefined);
  /** The smaller copy of a video; null if none could be made. */
  readonly smaller = signal<NewFile | null | undefined>(undefined);
  /** Resolves when it can be sent, or was refused. */
  ready: Promise<unknown> = Promise.resolve();
  private readonly stop = new AbortController();

  constructor(
    readonly name: string,
    readonly type: string,
  ) {}

  static of(file: NewFile): Attached {
    const attached = new Attached(file.name, file.blob.type);
    attached.file.value = file;
    return attached;
  }

  /** What is sent. It is reactive. */
  get result(): NewFile | undefined {
    return this.smaller.value ?? this.file.value;
  }

  /** Whether it would be sent with the camera's metadata, of which the composer warns. It is reactive. */
  get isOriginalVideo(): boolean {
    const file = this.file.value;
    return !!file && isAnyVideo(file) && this.progress.value === undefined && !this.smaller.value;
  }

  /** Whether it may take minutes until it is ready. */
  get isSlow(): boolean {
    return this.file.peek() ? this.progress.peek() !== undefined : this.type.startsWith('video/');
  }

  /** Rejects with a `Refusal` if the result has more than `largest` bytes. */
  async prepare(file: NewFile, largest: number): Promise<void> {
    const isVideo = kindOf(file) === 'video';
    const video = isVideo ? await import('../media/shrink') : undefined;
    this.file.value = file;
    const { signal } = this.stop;
    if (video?.isWorthShrinking(file, largest) && !signal.aborted) {
      const show = (progress: number): void => void (signal.aborted || (this.progress.value = progress));
      show(0);
      const smaller = await video.shrink(file, largest, show, signal);
      if (!signal.aborted) this.smaller.value = smaller ?? null;
      this.progress.value = undefined;
    }
    if (this.result!.blob.size > largest)
      throw new Refusal({ code: 'file_too_large', limit: largest, names: [this.name], isVideo });
  }

  /** Stops making a video smaller, and drops the copy. */
  keepOriginal(): void {
    this.stop.abort();
    this.progress.value = this.smaller.value = undefined;
  }
}
