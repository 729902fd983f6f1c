/** The texts that the user is typing. A chat has one draft, which all tabs share. */
import { signal } from '@preact/signals';
import type { ChatId, Written } from '../../model';
import { base64, fromUtf8, unbase64, utf8 } from '../base/bytes';
import { onPageHide } from '../browser/lifecycle';
import type { Chat } from './documents';
import type { Store } from './store';

const PREFIX = 'parley-draft:';

const keysWith = (prefix: string): string[] =>
  Object.keys(globalThis.sessionStorage ?? {}).filter(key => key.startsWith(prefix));

/** The prefix names the vault, since only that can decrypt the draft. */
const prefixOf = ({ db }: Store): string => `${PREFIX}${db.vault.generation}:`;

const withDraft = (chat: Chat | undefined, { text, mentions }: Written): Chat | undefined =>
  chat && { ...chat, draft: text, draftMentions: mentions.length > 0 ? mentions : undefined };

export class Drafts {
  /** The drafts that this tab has not written to the database yet. */
  private readonly unsaved = signal<ReadonlyMap<ChatId, Written>>(new Map());
  private readonly queued = new Set<ChatId>();

  constructor(
    private readonly store: Store,
    end: AbortSignal,
  ) {
    onPageHide(end, () => this.keepUnsaved());
  }

  /** Returns a chat's draft. Reactive. */
  of(chat: ChatId): Written {
    const { draft = '', draftMentions = [] } = this.store.tables.chat.get(chat) ?? {};
    return this.unsaved.value.get(chat) ?? { text: draft, mentions: draftMentions };
  }

  /** Coalesces keystrokes into the pending write, so that a sent message does not queue behind one write per key. */
  async save(chat: ChatId, draft: Written): Promise<void> {
    if (JSON.stringify(draft) === JSON.stringify(this.of(chat))) return;
    this.unsaved.value = new Map(this.unsaved.peek()).set(chat, draft);
    if (this.queued.has(chat)) return;
    this.queued.add(chat);
    let written: Written | undefined;
    const write = (old: Chat | undefined): Chat | undefined => {
      this.queued.delete(chat);
      // An earlier write may have stored the latest draft already.
      written = this.unsaved.peek().get(chat);
      return written ? withDraft(old, written) : old;
    };
    await this.store.tables.chat.change(chat, write).finally(() => this.queued.delete(chat));
    this.unsaved.value = new Map([...this.unsaved.peek()].filter(([id, one]) => id !== chat || one !== written));
    globalThis.sessionStorage?.removeItem(prefixOf(this.store) + chat);
  }

  /**
   * Copies the unsaved drafts to the session storage, which is synchronous and survives a reload. An empty one is left
   * out, since the text that it replaces may not have reached the outbox.
   */
  private keepUnsaved(): void {
    for (const [chat, draft] of this.unsaved.peek()) {
      const sealed = this.store.db.vault.sealBytes(utf8(JSON.stringify(draft)));
      if (draft.text) sessionStorage.setItem(prefixOf(this.store) + chat, base64(sealed));
    }
  }
}

/** Moves the drafts that the previous page in this tab has kept to their chats. */
export async function restoreUnsavedDrafts(store: Store): Promise<void> {
  const prefix = prefixOf(store);
  for (const key of keysWith(prefix)) {
    const sealed = sessionStorage.getItem(key);
    if (sealed === null) continue;
    const draft: Written = JSON.parse(fromUtf8(store.db.vault.openBytes(unbase64(sealed))));
    await store.tables.chat.change(key.slice(prefix.length), old => withDraft(old, draft));
  }
  discardUnsavedDrafts();
}

export function discardUnsavedDrafts(): void {
  for (const key of keysWith(PREFIX)) sessionStorage.removeItem(key);
}
