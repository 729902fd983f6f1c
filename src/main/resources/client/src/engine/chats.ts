/** The list of conversations, with their details, newest messages and read positions. */
import type { Address, ChatId, Role } from '../model';
import { ASKS_FOR_KEYS, GIVES_KEYS } from './e2ee/earlier';
import { membersOf } from './group';
import { attachmentIn } from './content';
import type { Groups } from './groups';
import { requestsAfter } from './key-requests';
import { clean } from './names';
import type { Opener } from './opener';
import { compareHlc, dialogId, pathOf, readContent, timeOf } from './records';
import { isSealed } from './e2ee/sealed';
import type { Session } from './session';
import { orderAfter } from './store/database';
import type { Chat, Message, Preview } from './store/documents';
import { controlOf, type WireConversation, type WireRead, type WireReading } from './wire';

const PREVIEW_CHARS = 140;
const MAX_UNREAD = 1_000;
/** The maximum number of read positions kept for a group. */
const MAX_READINGS = 256;
/** The type of a message that says that a group continues as another one. */
export const MOVED = 10;

const newChat = (id: ChatId, about: Pick<Chat, 'kind' | 'peer'>): Chat => ({
  id,
  ...about,
  title: '',
  accepted: false,
  time: Date.now(),
  unread: 0,
  unreadCapped: false,
  position: '0',
  reads: {},
  muted: false,
  draft: '',
  plain: false,
});

const SHOWN: readonly number[] = [0, MOVED, ASKS_FOR_KEYS, GIVES_KEYS];

/** Whether a message is displayed. An undecryptable message that is not a text was meant for others. */
export const isShown = ({ type, closed }: Pick<Message, 'type' | 'closed'>): boolean => (closed ? type === 0 : SHOWN.includes(type));

const later = (a: string, b: string): string => (compareHlc(a, b) < 0 ? b : a);

export class Chats {
  constructor(
    private readonly session: Session,
    private readonly groups: Groups,
    private readonly opener: Opener,
  ) {}

  private get table() {
    return this.session.store.tables.chat;
  }

  /** Returns the dialog with a person, and creates it if necessary. */
  async dialog(peer: Address): Promise<Chat> {
    const id = dialogId(this.session.self, peer);
    return (await this.table.change(id, old => old ?? newChat(id, { kind: 'dm', peer })))!;
  }

  /** Updates a group from its ops; undefined if the group is unknown and has no ops. */
  async group(id: ChatId): Promise<Chat | undefined> {
    const state = await this.groups.state(id);
    if (!state) return this.table.at(id).peek();
    const role: Role | undefined = membersOf(state).get(this.session.self);
    const title = clean(state.title);
    const addedBy = state.memberships.filter(({ user, until }) => user === this.session.self && until === undefined).at(-1)?.addedBy;
    const byFriend = addedBy !== undefined && this.isFriend(addedBy);
    return this.table.change(id, old => {
      const chat = old ?? newChat(id, { kind: state.create.kind });
      const next = { ...chat, title, role, addedBy, accepted: chat.accepted || byFriend };
      return old && JSON.stringify(next) === JSON.stringify(chat) ? old : next;
    });
  }

  /** Whether the address is the user's own, or belongs to an unblocked person with an accepted dialog. */
  private isFriend(address: Address): boolean {
    const talks = this.table.at(dialogId(this.session.self, address)).peek()?.accepted === true;
    return address === this.session.self || (talks && !this.isBlocked(address));
  }

  private isBlocked(address: Address): boolean {
    return this.session.store.tables.person.at(address).peek()?.blocked === true;
  }

  /** Stores a conversation from the node's list. */
  async list(listed: WireConversation): Promise<void> {
    const { chat_id: id, kind, peer } = listed;
    if (kind === 'dm' ? dialogId(this.session.self, peer!) !== id : !(await this.group(id))) return;
    const known = this.table.at(id).peek();
    const isKnown = known?.last?.hlc === listed.last?.hlc && known?.last?.closed !== 'waiting';
    const newest = listed.last && !isKnown ? await this.preview(id, kind === 'dm', listed.last) : undefined;
    await this.table.change(id, old => {
      const chat = old ?? newChat(id, { kind, peer });
      // A newer message may have arrived while the key was fetched.
      const last = newest && isShown(newest) && chat.last?.hlc === known?.last?.hlc ? newest : chat.last;
      const position = later(chat.position, listed.read_position);
      const ahead = compareHlc(chat.position, listed.read_position) > 0;
      return {
        ...chat,
        accepted: chat.accepted || listed.accepted,
        position,
        last,
        time: last ? timeOf(last.hlc) : chat.time,
        unread: ahead ? chat.unread : listed.unread,
        unreadCapped: ahead ? chat.unreadCapped : listed.unread_capped,
      };
    });
    if (peer && listed.peer_read) await this.readBy(id, new Map([[peer, listed.peer_read]]));
  }

  private async preview(id: ChatId, dialog: boolean, last: NonNullable<WireConversation['last']>): Promise<Preview> {
    const { msg_id, author, ts, hlc, msg_type: type, text, control = '' } = last;
    if (!isSealed(text, controlOf(last))) return previewOf({ id: msg_id, author, ts, hlc, type, text, control, encrypted: false });
    const message = { id: msg_id, author, ts, hlc, type, text, control, encrypted: true, closed: 'waiting' } as const;
    const context = { chat: id, author, dialog };
    const opened = this.opener.preview(context, message);
    if (opened.closed !== 'waiting') return previewOf(opened);
    // The key is in an earlier message.
    await this.opener.keyOf(context, controlOf(last)).catch(() => undefined);
    return previewOf(this.opener.preview(context, message));
  }

  /** Updates a conversation after new messages were stored; `live` ones count as unread. */
  async received(id: ChatId, messages: readonly Message[], live: boolean): Promise<void> {
    const shown = messages.filter(message => isShown(message) && !this.isBlocked(message.author));
    const newest = shown.reduce<Message | undefined>((a, b) => (a && compareHlc(a.hlc, b.hlc) >= 0 ? a : b), undefined);
    const { self } = this.session;
    await this.table.change(id, old => {
      if (!old || !newest) return old;
      const isNewest = !old.last || compareHlc(old.last.hlc, newest.hlc) <= 0;
      const unread = live ? shown.filter(({ author, type, hlc }) => author !== self && type === 0 && compareHlc(hlc, old.position) > 0).length : 0;
      return {
        ...old,
        accepted: old.accepted || messages.some(({ author }) => author === self),
        answered: old.answered || (old.last !== undefined && (old.last.author === self) !== (newest.author === self)),
        asking: requestsAfter(messages, old, self),
        ...(isNewest && { last: previewOf(newest), time: timeOf(newest.hlc) }),
        unread: Math.min(MAX_UNREAD, old.unread + unread),
        unreadCapped: old.unreadCapped || old.unread + unread > MAX_UNREAD,
      };
    });
  }

  /** Applies a read position of another person, or of the user on another device. */
  read({ chat_id: id, author, position, hlc }: WireRead): Promise<void> {
    return author === this.session.self ? this.moveTo(id, position, false) : this.readBy(id, new Map([[author, { position, ts: timeOf(hlc) }]]));
  }

  private async readBy(id: ChatId, readings: ReadonlyMap<Address, WireReading>): Promise<void> {
    await this.table.change(id, old => {
      if (!old) return old;
      const news = [...readings].filter(([reader, { position }]) => compareHlc(old.reads[reader]?.position ?? '0', position) < 0);
      if (news.length === 0) return old;
      const reads = { ...old.reads, ...Object.fromEntries(news.map(([reader, { position, ts }]) => [reader, { position, time: ts }])) };
      return { ...old, reads: Object.fromEntries(Object.entries(reads).slice(-MAX_READINGS)) };
    });
  }

  /** Asks how far the members of a group have read. */
  async askReads(id: ChatId): Promise<void> {
    const { members } = await this.session.api.get<{ members: { address: Address; read?: WireReading }[] }>(`/groups/${id}/members?limit=${MAX_READINGS}`);
    const readings = members.flatMap(({ address, read }): [Address, WireReading][] => (read && address !== this.session.self ? [[address, read]] : []));
    await this.readBy(id, new Map(readings));
  }

  /** Advances the user's read position; `untold` if this device still has to send it to the node. */
  async moveTo(id: ChatId, position: string, untold: boolean): Promise<void> {
    const chat = this.table.at(id).peek();
    if (!chat || compareHlc(chat.position, position) >= 0) return;
    const unread = await this.countAfter(id, position);
    await this.table.change(id, old => {
      if (!old || compareHlc(old.position, position) >= 0) return old;
      return { ...old, position, unread, unreadCapped: unread >= MAX_UNREAD, untold: untold || old.untold };
    });
  }

  private async countAfter(id: ChatId, position: string): Promise<number> {
    const number = this.table.numberOf(id)!;
    const after = await this.session.store.db.messagesAfter(number, orderAfter(position), MAX_UNREAD);
    return after.filter(({ author, type }) => author !== this.session.self && type === 0 && !this.isBlocked(author)).length;
  }

  /** Sends the pending read positions of accepted conversations to the node. */
  async tellReads(): Promise<void> {
    for (const id of this.table.ids.peek()) {
      const chat = this.table.at(id).peek();
      if (!chat?.untold || !chat.accepted) continue;
      const { position } = chat;
      const write = await this.session.api.prepare('POST', `${pathOf(chat)}/messages/read`, { position }, 'read', readContent(id, position));
      await this.session.api.write(write);
      await this.table.change(id, old => old && { ...old, untold: old.position !== position });
    }
  }
}

export const previewOf = ({ author, hlc, type, text, control, closed }: Message): Preview => {
  const file = closed ? undefined : attachmentIn(control);
  return {
    author,
    hlc,
    type,
    text: clean(text.slice(0, 4 * PREVIEW_CHARS)).slice(0, PREVIEW_CHARS),
    ...(file && { file }),
    ...(closed && { closed }),
  };
};
