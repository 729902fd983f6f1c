/** Evicts stored files to stay within the user's storage budget, and reports the usage. */
import { computed, type ReadonlySignal } from '@preact/signals';
import { hasExpired } from '../../../file-format';
import { type ChatId, DEFAULT_FILE_BUDGET, type Files, type Time } from '../../../model';
import { isStorageFull } from '../../base/errors';
import { DAY, HOUR } from '../../base/time';
import type { StoredFile } from '../../store/schema';
import type { Store } from '../../store/store';
import type { StoredFiles } from './stored-files';

/** How long a partial download that exceeds the whole budget is kept, so that it can resume. */
const RESUME_MS = HOUR;
/** In this last part of the nodes' retention period, a file is treated as one that cannot be fetched again. */
const EXPIRING_SHARE = 1 / 12;

const bytesOf = (files: readonly StoredFile[]): number => files.reduce((sum, { bytes }) => sum + bytes, 0);

/**
 * Evicts unopened files first, then by LRU, so that a flood of pictures cannot displace files that the user has seen.
 */
const byEvictionOrder = (a: StoredFile, b: StoredFile): number =>
  Number(!!a.wasOpened) - Number(!!b.wasOpened) || a.used - b.used;

export class Budget {
  readonly bytes = computed(() => this.store.tables.settings.get('settings')?.fileBudget ?? DEFAULT_FILE_BUDGET);
  /** The names of the files that this tab is loading, once for each reader. */
  private readonly loading: string[] = [];

  /**
   * @param days for how long the nodes keep files
   * @param deleted is called after files were deleted
   */
  constructor(
    private readonly store: Store,
    private readonly held: StoredFiles,
    private readonly days: ReadonlySignal<number | undefined>,
    private readonly deleted: () => void,
  ) {}

  /** 0 for a file that the nodes keep for long. It grows to 1 as the file's expiry comes near. */
  private riskOfLoss({ time }: StoredFile, now = this.store.env.now()): number {
    const shareLeft = 1 - (now - time) / ((this.days.peek() ?? Infinity) * DAY);
    return Math.min(1, Math.max(0, 1 - shareLeft / EXPIRING_SHARE));
  }

  /** Returns the files in the order of eviction. */
  private async sentFiles(): Promise<StoredFile[]> {
    const now = this.store.env.now();
    return (await this.held.all())
      .filter(({ unsent }) => !unsent)
      .sort((a, b) => this.riskOfLoss(a, now) - this.riskOfLoss(b, now) || byEvictionOrder(a, b));
  }

  private async delete(files: readonly StoredFile[]): Promise<void> {
    if (files.length === 0) return;
    await this.held.delete(files);
    this.deleted();
  }

  /** Returns the shortest prefix of `files` whose eviction frees `bytes`. */
  private choose(files: readonly StoredFile[], bytes: number): StoredFile[] {
    return files.filter(file => {
      if (bytes <= 0) return false;
      bytes -= file.bytes;
      return true;
    });
  }

  private notLoading(files: readonly StoredFile[]): StoredFile[] {
    return files.filter(({ name }) => name === undefined || !this.loading.includes(name));
  }

  /**
   * Evicts files until the rest fits the budget. A file larger than the whole budget displaces no other.
   * @param played the name of the file being played, which is kept even if it is that large
   */
  async trim(played?: string): Promise<void> {
    const [all, budget] = [await this.sentFiles(), this.bytes.peek()];
    const mayResume = ({ bytes, size, used }: StoredFile): boolean =>
      bytes < size && this.store.env.now() - used < RESUME_MS;
    const tooLarge = all.filter(file => file.size > budget && !mayResume(file));
    const others = all.filter(({ size }) => size <= budget);
    // A file in use is evicted by a later trim, so that no more valuable file is evicted instead.
    const going = this.notLoading([...tooLarge, ...this.choose(others, bytesOf(others) - budget)]);
    await this.delete(going.filter(({ name }) => name !== played));
  }

  /** Protects a file from eviction while `load` runs, and trims afterwards if anything was stored. */
  async whileLoading<T>(name: string, load: () => Promise<T>): Promise<T> {
    const before = this.held.stored;
    this.loading.push(name);
    try {
      return await load();
    } finally {
      this.loading.splice(this.loading.indexOf(name), 1);
      if (this.held.stored > before) await this.trim();
    }
  }

  /** Whether a prefetched file fits the budget, if necessary by evicting older unopened files. */
  async hasSpaceFor(size: number, time: Time): Promise<boolean> {
    const budget = this.bytes.peek();
    const staying = (await this.sentFiles()).filter(
      one => one.size <= budget && (one.wasOpened || one.used >= time || this.riskOfLoss(one) > 0),
    );
    return bytesOf(staying) + size <= budget;
  }

  /** Runs a write. While the browser's storage is full, it deletes half of the files and tries again. */
  async makingRoom<T>(write: () => Promise<T>): Promise<T> {
    for (;;) {
      try {
        return await write();
      } catch (e) {
        const all = isStorageFull(e) ? this.notLoading(await this.sentFiles()) : [];
        const refetchable = all.filter(file => file.bytes > 0 && this.riskOfLoss(file) === 0);
        const files = refetchable.length > 0 ? refetchable : all;
        const going = this.choose(files, bytesOf(files) / 2);
        if (going.length === 0) throw e;
        await this.delete(going);
      }
    }
  }

  async usage(): ReturnType<Files['usage']> {
    const table = this.store.tables.chat;
    const byNumber = new Map<number, number>();
    const expired = new Map<number, number>();
    for (const { chat, bytes, time } of await this.sentFiles()) {
      byNumber.set(chat, (byNumber.get(chat) ?? 0) + bytes);
      if (hasExpired(time, this.store.env.now(), this.days.peek())) expired.set(chat, (expired.get(chat) ?? 0) + bytes);
    }
    const chats = table.ids
      .peek()
      .map(chat => {
        const number = table.requiredNumber(chat);
        return { chat, bytes: byNumber.get(number) ?? 0, expired: expired.get(number) ?? 0 };
      })
      .filter(({ bytes }) => bytes > 0)
      .sort((a, b) => b.bytes - a.bytes);
    return { total: chats.reduce((sum, { bytes }) => sum + bytes, 0), chats };
  }

  async clear(chat?: ChatId): Promise<void> {
    const number = chat && this.store.tables.chat.numberOf(chat);
    const isMeant = (other: number): boolean => !chat || other === number;
    await this.held.delete((await this.sentFiles()).filter(file => isMeant(file.chat)));
    this.deleted();
  }
}
