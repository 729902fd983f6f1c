/**
 * Prefetches the pictures and voice messages of accepted chats before they expire. For media with a thumbnail, only the
 * thumbnail is fetched. Runs only in the leader tab.
 */
import { computed, type ReadonlySignal } from '@preact/signals';
import type { ChatId, MessageId } from '../../../model';
import { counts } from '../../protocol/conversation/standing';
import type { Messages } from '../../store/messages/messages';
import { shownOf } from '../../store/messages/shown';
import { filesOf } from '../../protocol/content';
import { isPrefetched } from '../../store/messages/stored';
import { timeOf } from '../../protocol/records';
import type { Session } from '../../sync/session';
import type { Message } from '../../store/documents';
import type { Budget } from './budget';
import { MAX_SMALL_REQUESTS } from './connections';
import { forEachConcurrently } from '../../base/lists';
import { retryWhileDue } from '../../base/retry';
import { type Downloads, LATE_MS, Unavailable } from './downloads';
import { type StoredFiles, nameOf, type Source } from './stored-files';
import { indexesOf, recordSize } from '../../protocol/files/pieces';

interface Parts {
  readonly session: Session;
  readonly messages: Messages;
  readonly downloads: Downloads;
  readonly held: StoredFiles;
  readonly budget: Budget;
  readonly isLive: ReadonlySignal<boolean>;
  isAccepted(chat: ChatId): boolean;
  fetched(chat: ChatId, message: Message): void;
}

export class Prefetcher {
  private readonly due = computed(() =>
    this.chats.ids.value.filter(id => this.chats.getRequired(id).unfetched?.length && this.parts.isAccepted(id)),
  );

  constructor(private readonly parts: Parts) {}

  private get chats() {
    return this.parts.session.store.tables.chat;
  }

  /** Starts prefetching, and returns a stop function. */
  start(): () => void {
    const isDue = computed(() => this.parts.isLive.value && this.due.value.length > 0);
    return retryWhileDue(this.parts.session, isDue, signal => this.round(signal));
  }

  /**
   * Prefetches one message per chat, round-robin, and requeues those that must wait. Returns whether any has finished.
   */
  private async round(signal: AbortSignal): Promise<boolean> {
    let hasAdvanced = false;
    for (const chat of this.due.peek()) {
      const id = this.chats.peekRequired(chat).unfetched?.at(-1);
      if (!id || signal.aborted) continue;
      const isDone = await this.fetchMessage(chat, id, signal);
      hasAdvanced ||= isDone;
      await this.chats.change(chat, old => {
        const others = old?.unfetched?.filter(other => other !== id) ?? [];
        const unfetched = isDone ? others : [id, ...others];
        return old && { ...old, unfetched: unfetched.length > 0 ? unfetched : undefined };
      });
    }
    return hasAdvanced;
  }

  /** Prefetches the files of one message. Returns false if it should be retried. */
  private async fetchMessage(chat: ChatId, id: MessageId, signal: AbortSignal): Promise<boolean> {
    const { session, messages } = this.parts;
    const facts = await messages.loadFacts(chat);
    const message = await session.store.db.message(this.chats.requiredNumber(chat), id);
    if (!message || !counts('download', message, facts)) return true;
    if (!shownOf(this.chats.peekRequired(chat), message, facts, session.env.now())?.content) return true;
    const time = timeOf(message.hlc);
    const sources = filesOf(message)
      .filter(isPrefetched)
      .map(file => ({ chat, author: message.author, item: file.thumbnail ?? file, message: id, time }));
    let isDone = true;
    await forEachConcurrently(await this.toFetch(sources), MAX_SMALL_REQUESTS, async source => {
      try {
        if (isDone) await this.fetchFile(source, signal);
      } catch (e) {
        if (!(e instanceof Unavailable)) throw e;
        if (e.reason === 'offline' || e.reason === 'busy') isDone = false;
        if (e.reason === 'arriving' && this.parts.session.env.now() - time < LATE_MS) isDone = false;
      }
    });
    this.parts.fetched(chat, message);
    return isDone;
  }

  /** Selects the files that are not stored yet, as far as they fit the budget together. */
  private async toFetch(sources: readonly Source[]): Promise<Source[]> {
    const { held, budget } = this.parts;
    const chosen: Source[] = [];
    let total = 0;
    for (const source of sources) {
      const lacking = recordSize(source.item.size) - ((await held.find(source))?.bytes ?? 0);
      if (lacking === 0 || !(await budget.hasSpaceFor(total + lacking, source.time))) continue;
      total += lacking;
      chosen.push(source);
    }
    return chosen;
  }

  private async fetchFile(source: Source, signal: AbortSignal): Promise<void> {
    const { downloads, budget } = this.parts;
    await budget.whileLoading(nameOf(source), async () => {
      for (const index of indexesOf(source.item.size)) {
        if (signal.aborted) throw new Unavailable('offline');
        if (!(await downloads.slice(source, index, 'automatic')).isKept) throw new Unavailable('no_space');
      }
    });
  }
}
