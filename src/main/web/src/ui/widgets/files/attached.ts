import { signal } from '@preact/signals';
import { kindOf } from '../../../file-format';
import { type NewFile, Refusal } from '../../../model';
import { keepScreenOn } from '../../shared/wake-lock';

/** Whether a file is a video, including one whose dimensions this browser could not read. */
const isAnyVideo = (file: NewFile): boolean =>
  kindOf(file) === 'video' || (kindOf(file) === 'document' && file.blob.type.startsWith('video/'));

/** A file in the composer, from the moment at which it was chosen. */
export class Attached {
  /** The prepared file; undefined until it is read. A video is still the uncompressed original. */
  readonly file = signal<NewFile | undefined>(undefined);
  /** The progress of a video's compression, from 0 to 1. */
  readonly progress = signal<number | undefined>(undefined);
  /** The smaller copy of a video; null if none could be made. */
  readonly smaller = signal<NewFile | null | undefined>(undefined);
  /** Resolves when the file is ready to send, or was rejected. */
  ready: Promise<unknown> = Promise.resolve();
  private readonly stop = new AbortController();

  constructor(
    readonly name: string,
    readonly type: string,
    /** Whether the user has chosen to send the file byte for byte. */
    private readonly isUnchanged = false,
  ) {}

  static of(file: NewFile): Attached {
    const attached = new Attached(file.name, file.blob.type);
    attached.file.value = file;
    return attached;
  }

  /** The file to send: the compressed copy, if there is one. Reactive. */
  get result(): NewFile | undefined {
    return this.smaller.value ?? this.file.value;
  }

  /** Whether a video would be sent with its camera metadata. Reactive. */
  get isOriginalVideo(): boolean {
    const file = this.file.value;
    return !!file && isAnyVideo(file) && this.progress.value === undefined && !this.smaller.value;
  }

  /** Whether a photo would be sent with its camera metadata: as a file, or because it is undecodable. Reactive. */
  get isOriginalPhoto(): boolean {
    const file = this.file.value;
    return (
      !!file && kindOf(file) === 'document' && (/^image\/(?!svg)/.test(this.type) || /\.hei[cf]$/i.test(this.name))
    );
  }

  /** Whether the composer warns of the file's metadata. Reactive. */
  get revealsPlace(): boolean {
    return this.isOriginalVideo || this.isOriginalPhoto;
  }

  /** Whether preparing the file may take minutes. */
  get isSlow(): boolean {
    return this.file.peek() ? this.progress.peek() !== undefined : !this.isUnchanged && this.type.startsWith('video/');
  }

  /** Rejects with a `Refusal` if the result has more than `largest` bytes. */
  async prepare(file: NewFile, largest: number): Promise<void> {
    const isVideo = !this.isUnchanged && kindOf(file) === 'video';
    const video = isVideo ? await import('./media/shrink') : undefined;
    this.file.value = file;
    const { signal } = this.stop;
    if (video?.isWorthShrinking(file, largest) && !signal.aborted) {
      const show = (progress: number): void => void (signal.aborted || (this.progress.value = progress));
      show(0);
      const smaller = await video.shrink(file, largest, show, signal).finally(keepScreenOn());
      if (!signal.aborted) this.smaller.value = smaller ?? null;
      this.progress.value = undefined;
    }
    if (this.result!.blob.size > largest)
      throw new Refusal({ code: 'file_too_large', limit: largest, names: [this.name], isVideo });
  }

  /** Cancels a video's compression, and discards the compressed copy. */
  keepOriginal(): void {
    this.stop.abort();
    this.progress.value = this.smaller.value = undefined;
  }
}
