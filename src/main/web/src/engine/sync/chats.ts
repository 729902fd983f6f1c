/** The list of conversations, with their details, newest messages and read positions. */
import type { Address, ChatId, Time } from '../../model';
import { accepts, backInList, isBeforeJoining, isDeleted, isShown, isUnread, unreadAfter } from '../store/chat-state';
import { entryOf, type GroupState, memberSince, membersOf, removedAt, roleOf } from '../protocol/group';
import type { Groups } from './groups';
import type { Messages } from '../store/messages/messages';
import { clean } from '../protocol/names';
import { pictureOfOp, pictureUrl } from '../protocol/profile-picture';
import { compareHlc, dialogId, laterHlc, pathOf, readContent, timeOf } from '../protocol/records';
import type { Session } from './session';
import { orderAfter } from '../store/database';
import type { Chat, Message } from '../store/documents';
import { isFormerDialog } from '../features/succession/successors';
import { isAddress, isHash, isHlc, require, type WireRead, type WireReading } from '../protocol/wire';

const MAX_UNREAD = 1_000;
/** The maximum number of read positions kept for a group. */
const MAX_READINGS = 256;

export const newChat = (id: ChatId, about: Pick<Chat, 'kind' | 'peer'>, now: Time): Chat => ({
  id,
  ...about,
  title: '',
  accepted: false,
  time: now,
  unread: 0,
  unreadCapped: false,
  position: '0',
  reads: {},
  muted: false,
  draft: '',
});

export function withReadings(chat: Chat, readings: ReadonlyMap<Address, WireReading>): Chat {
  const news = [...readings].filter(
    ([reader, { position, ts }]) =>
      isAddress(reader) &&
      isHlc(position) &&
      Number.isSafeInteger(ts) &&
      compareHlc(chat.reads[reader]?.position ?? '0', position) < 0,
  );
  if (news.length === 0) return chat;
  const reads = {
    ...chat.reads,
    ...Object.fromEntries(news.map(([reader, { position, ts }]) => [reader, { position, time: ts }])),
  };
  return { ...chat, reads: Object.fromEntries(Object.entries(reads).slice(-MAX_READINGS)) };
}

/** Whether the members of a chat are contacts of the user. */
export const makesContacts = ({ kind, accepted, role }: Chat): boolean =>
  kind === 'group' && accepted && role !== undefined;

/**
 * Updates the user's role, and when and by whom the user was added. A former member keeps what was known. A user who is
 * added again has to accept the group again.
 */
export function withMembership(chat: Chat, state: GroupState, self: Address, now: Time): Chat {
  const role = roleOf(state, self);
  if (!role) return { ...chat, role };
  const joined = String(memberSince(state, self));
  const { addedBy, byLink } = entryOf(state, self);
  const removed = String(removedAt(state, self));
  const earliest = laterHlc(joined, removed);
  // The membership of a former key goes on.
  if (chat.handover && removed === '0' && (chat.role || chat.handover === 'waiting'))
    return { ...chat, role, handover: 'done', joined: chat.joined ?? joined, addedBy, byLink: byLink || undefined };
  // An undo can take an earlier membership out of the ops, so it also counts if this device has seen it end.
  const isAgain =
    (chat.joined !== undefined && !chat.role) || (removed !== '0' && compareHlc(earliest, chat.rejoined ?? '0') > 0);
  const isNew = isAgain || !chat.role || (chat.joined !== undefined && chat.joined !== joined);
  return {
    ...(chat.unlisted && isNew ? backInList(chat, now) : chat),
    role,
    joined,
    addedBy,
    byLink: byLink || undefined,
    accepted: (chat.accepted && !isAgain) || addedBy === self,
    // The old read position can be in the future, if a sender's stamp was.
    ...(isAgain && { rejoined: laterHlc(earliest, String(BigInt(chat.position) + 1n)), untold: false }),
  };
}

export class Chats {
  constructor(
    private readonly session: Session,
    private readonly groups: Groups,
    private readonly messages: Messages,
  ) {}

  private get table() {
    return this.session.store.tables.chat;
  }

  /** Returns the dialog with a person, and creates it if necessary. */
  async dialog(peer: Address): Promise<Chat> {
    require(isAddress(peer), 'address');
    const id = dialogId(this.session.self, peer);
    return (await this.table.change(id, old => old ?? newChat(id, { kind: 'dm', peer }, this.session.env.now())))!;
  }

  /** Updates a group from its ops; undefined if the group is unknown and has no ops. */
  async group(id: ChatId): Promise<Chat | undefined> {
    require(isHash(id), 'ids');
    const state = await this.groups.state(id);
    if (!state) return this.table.at(id).peek() ?? this.tooLarge(id);
    const { kind } = state.create;
    if (kind === 'network') return undefined;
    const { self } = this.session;
    const title = clean(state.title);
    const picture = pictureUrl(pictureOfOp(state.titled));
    const settings = {
      hasLinks: state.hasLinks || undefined,
      timer: state.timer || undefined,
      history: state.history || undefined,
    };
    const changed = await this.table.change(id, old => {
      const chat = old ?? newChat(id, { kind }, this.session.env.now());
      const next = withMembership({ ...chat, title, picture, ...settings }, state, self, this.session.env.now());
      return old && JSON.stringify(next) === JSON.stringify(chat) ? old : next;
    });
    await this.storeMembers(changed!, state);
    if (changed!.last?.hasDeletes) await this.messages.changeChat(id);
    return changed;
  }

  private async storeMembers(chat: Chat, state: GroupState): Promise<void> {
    const { members } = this.session.store.tables;
    const now = makesContacts(chat) ? [...membersOf(state).keys()] : undefined;
    if (members.at(chat.id).peek()?.join() !== now?.join()) await members.change(chat.id, () => now);
  }

  /** Lists a group that is too large to resolve, so that the user can learn why it shows nothing, and can leave it. */
  private async tooLarge(id: ChatId): Promise<Chat | undefined> {
    const create = (await this.session.store.tables.group.read(id))?.ops.find(({ op }) => op === 'create');
    if (!create || create.kind === 'network') return undefined;
    const chat = newChat(id, { kind: create.kind }, this.session.env.now());
    return this.table.change(id, old => old ?? { ...chat, title: clean(create.title ?? ''), role: 'member' });
  }

  private isBlocked(address: Address): boolean {
    return this.session.store.tables.person.at(address).peek()?.blocked === true;
  }

  /** Updates a conversation after new messages were stored; `live` ones count as unread. */
  async received(id: ChatId, messages: readonly Message[], live: boolean): Promise<void> {
    const { self } = this.session;
    if (!messages.some(isShown)) return;
    await this.messages.changeChat(id, old => {
      const shown = messages.filter(one => isShown(one) && !this.isBlocked(one.author) && !isDeleted(old, one));
      if (shown.length === 0) return old;
      const newest = shown.reduce((a, b) => (compareHlc(a.hlc, b.hlc) >= 0 ? a : b));
      const order = compareHlc(newest.hlc, old.last?.hlc ?? '0');
      // The message of the preview is already counted, also if the list brought it before its event.
      const uncounted = live ? shown.filter(({ hlc }) => hlc !== old.last?.hlc) : [];
      const unread = uncounted.filter(message => isUnread(old, message, self)).length;
      const isNews = (order > 0 || uncounted.length > 0) && !isBeforeJoining(old, newest);
      return {
        // The user may have archived the chat while a message was in the outbox.
        ...(isNews && !newest.local ? backInList(old, this.session.env.now(), live ? undefined : newest.hlc) : old),
        ...(isNews && { unlisted: false }),
        accepted: old.accepted || messages.some(({ author, hlc }) => author === self && accepts(old, hlc)),
        answered: old.answered || (old.last !== undefined && (old.last.author === self) !== (newest.author === self)),
        ...(order >= 0 && { last: this.messages.previewOf(id, newest), time: timeOf(newest.hlc) }),
        unread: Math.min(MAX_UNREAD, old.unread + unread),
        unreadCapped: old.unreadCapped || old.unread + unread > MAX_UNREAD,
      };
    });
  }

  /** Takes the messages of somebody who was just blocked out of the previews and the unread counts of groups. */
  async hideMessagesOf(blocked: Address): Promise<void> {
    const { store, self } = this.session;
    for (const id of this.table.ids.peek()) {
      const chat = this.table.at(id).peek()!;
      const isLast = chat.last?.author === blocked;
      if (chat.peer || (!isLast && chat.unread === 0)) continue;
      const unread = await this.storedUnread(chat);
      const theirs = unread.filter(({ author }) => author === blocked).length;
      const hidden = Math.max(theirs, Number(isLast && isUnread(chat, chat.last!, self)));
      const others = unread.filter(({ author }) => !this.isBlocked(author)).length;
      const earlier = isLast
        ? await store.db.messagesBefore(this.table.numberOf(id)!, orderAfter(chat.last!.hlc), MAX_UNREAD)
        : [];
      const shown = earlier.filter(one => isShown(one) && !this.isBlocked(one.author) && !isDeleted(chat, one)).at(-1);
      await this.messages.changeChat(id, old => {
        const counted = { ...old, unread: Math.max(old.unread - hidden, Math.min(old.unread, others)) };
        if (old.last?.author !== blocked) return counted;
        return {
          ...counted,
          last: shown && this.messages.previewOf(id, shown),
          time: shown ? timeOf(shown.hlc) : old.time,
        };
      });
    }
  }

  /** Applies a read position of another person, or of the user on another device. */
  async read({ chat_id: id, author, position, hlc }: WireRead): Promise<void> {
    require(isHash(id) && isHlc(position) && isHlc(hlc), 'fields');
    if (author !== this.session.self) return this.readBy(id, new Map([[author, { position, ts: timeOf(hlc) }]]));
    await this.accept(id, position);
    await this.moveTo(id, position, false);
  }

  /**
   * Marks a chat as accepted on this device.
   * @param hlc of the user's op or read position that accepts it; absent if the user accepts it here and now
   */
  async accept(id: ChatId, hlc?: string): Promise<void> {
    if (this.table.at(id).peek()?.accepted === false)
      await this.table.change(id, old => (old && (!hlc || accepts(old, hlc)) ? { ...old, accepted: true } : old));
  }

  private async readBy(id: ChatId, readings: ReadonlyMap<Address, WireReading>): Promise<void> {
    await this.table.change(id, old => old && withReadings(old, readings));
  }

  /** Asks how far the members of a group have read. */
  async askReads(id: ChatId): Promise<void> {
    const { members } = await this.session.api.get<{ members: { address: Address; read?: WireReading }[] }>(
      `/groups/${id}/members?limit=${MAX_READINGS}`,
    );
    const readings = members.flatMap(({ address, read }): [Address, WireReading][] =>
      read && address !== this.session.self ? [[address, read]] : [],
    );
    await this.readBy(id, new Map(readings));
  }

  /** Advances the user's read position; `untold` if this device still has to send it to the node. */
  async moveTo(id: ChatId, position: string, untold: boolean): Promise<void> {
    const chat = this.table.at(id).peek();
    if (!chat || compareHlc(chat.position, position) >= 0) return;
    const stored = await this.storedUnread({ ...chat, position });
    const unread = stored.filter(({ author }) => !this.isBlocked(author)).length;
    await this.table.change(id, old => {
      if (!old || compareHlc(old.position, position) >= 0) return old;
      return { ...old, position, unread, unreadCapped: unread >= MAX_UNREAD, untold: untold || old.untold };
    });
  }

  /** Corrects the node's count, which includes messages that have disappeared. All unread ones must be stored. */
  async recount(id: ChatId): Promise<void> {
    const chat = this.table.at(id).peek()!;
    const unread = (await this.storedUnread(chat)).filter(({ author }) => !this.isBlocked(author)).length;
    if (unread < Math.min(chat.unread, MAX_UNREAD))
      await this.table.change(id, old => (old?.unread === chat.unread ? { ...old, unread, unreadCapped: false } : old));
  }

  /** The unread messages on this device, also those of blocked people. */
  private async storedUnread(chat: Chat): Promise<Message[]> {
    const { store, self } = this.session;
    const after = await store.db.messagesAfter(
      this.table.numberOf(chat.id)!,
      orderAfter(unreadAfter(chat)),
      MAX_UNREAD,
    );
    return after.filter(message => isUnread(chat, message, self));
  }

  /** Whether the user sends read receipts. */
  get tellsReads(): boolean {
    return this.session.store.tables.settings.at('settings').peek()?.tellReads ?? true;
  }

  /** Sends the pending read positions of accepted conversations to the node. */
  async sendReadReceipts(): Promise<void> {
    for (const id of this.table.ids.peek()) {
      const chat = this.table.at(id).peek();
      if (!chat?.untold || !chat.accepted || isFormerDialog(chat, this.session)) continue;
      const { position } = chat;
      const write = await this.session.api.prepare(
        'POST',
        `${pathOf(chat)}/messages/read`,
        { position },
        'read',
        readContent(id, position),
      );
      await this.session.api.write(write);
      await this.table.change(id, old => old && { ...old, untold: old.position !== position });
    }
  }
}
