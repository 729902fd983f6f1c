/** Keeps the files on this device within the user's budget, and says how much room they take. */
import { computed } from '@preact/signals';
import { hasExpired } from '../../../file-format';
import { type ChatId, DEFAULT_FILE_BUDGET, type Files, type Time } from '../../../model';
import { isStorageFull } from '../../base/errors';
import { HOUR } from '../../base/time';
import type { HeldFile } from '../../store/schema';
import type { Store } from '../../store/store';
import type { HeldFiles } from './held-files';

/** For so long the beginning of a file that exceeds the whole budget stays, so that its download can resume. */
const RESUME_MS = HOUR;

const bytesOf = (files: readonly HeldFile[]): number => files.reduce((sum, { bytes }) => sum + bytes, 0);

/** Files that the user has never opened go first. So a flood of pictures cannot push out what the user has seen. */
const byWorth = (a: HeldFile, b: HeldFile): number => Number(!!a.wasOpened) - Number(!!b.wasOpened) || a.used - b.used;

export class Budget {
  readonly bytes = computed(() => this.store.tables.settings.get('settings')?.fileBudget ?? DEFAULT_FILE_BUDGET);
  /** The names of the files that this tab is loading, once for each reader. */
  private readonly loading: string[] = [];

  /** @param deleted is called after files were deleted */
  constructor(
    private readonly store: Store,
    private readonly held: HeldFiles,
    private readonly deleted: () => void,
  ) {}

  private async sentFiles(): Promise<HeldFile[]> {
    return (await this.held.all()).filter(({ unsent }) => !unsent).sort(byWorth);
  }

  private async delete(files: readonly HeldFile[]): Promise<void> {
    if (files.length === 0) return;
    await this.held.delete(files);
    this.deleted();
  }

  /** The least valuable of these files that free so many bytes, without those that are being loaded. */
  private choose(files: readonly HeldFile[], bytes: number): HeldFile[] {
    return files.filter(file => {
      if (bytes <= 0 || this.loading.includes(file.name!)) return false;
      bytes -= file.bytes;
      return true;
    });
  }

  /**
   * Deletes files until the rest fits. A file that is larger than the whole budget pushes out no other.
   * @param played the name of a file that is being played, which stays even if it is that large
   */
  async trim(played?: string): Promise<void> {
    const [all, budget] = [await this.sentFiles(), this.bytes.peek()];
    const mayResume = ({ bytes, size, used }: HeldFile): boolean =>
      bytes < size && this.store.env.now() - used < RESUME_MS;
    const tooLarge = all.filter(file => file.size > budget && file.name !== played && !mayResume(file));
    const others = all.filter(({ size }) => size <= budget);
    await this.delete([...this.choose(tooLarge, Infinity), ...this.choose(others, bytesOf(others) - budget)]);
  }

  /** Protects a file while `load` runs, and trims afterwards if that has stored something. */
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

  /** Whether a file that nobody has asked for fits, if need be in the place of older ones that nobody has opened. */
  async hasRoomFor(size: number, time: Time): Promise<boolean> {
    const budget = this.bytes.peek();
    const staying = (await this.sentFiles()).filter(one => one.size <= budget && (one.wasOpened || one.used >= time));
    return bytesOf(staying) + size <= budget;
  }

  /** Runs a write. While the browser's storage is full, it deletes half of the files and tries again. */
  async makingRoom<T>(write: () => Promise<T>): Promise<T> {
    for (;;) {
      try {
        return await write();
      } catch (e) {
        const files = isStorageFull(e) ? await this.sentFiles() : [];
        const going = this.choose(files, bytesOf(files) / 2);
        if (going.length === 0) throw e;
        await this.delete(going);
      }
    }
  }

  /** @param days for how long the nodes keep files */
  async usage(days = Infinity): ReturnType<Files['usage']> {
    const table = this.store.tables.chat;
    const byNumber = new Map<number, number>();
    const expired = new Map<number, number>();
    for (const { chat, bytes, time } of await this.sentFiles()) {
      byNumber.set(chat, (byNumber.get(chat) ?? 0) + bytes);
      if (hasExpired(time, this.store.env.now(), days)) expired.set(chat, (expired.get(chat) ?? 0) + bytes);
    }
    const chats = table.ids
      .peek()
      .map(chat => {
        const number = table.numberOf(chat)!;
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
