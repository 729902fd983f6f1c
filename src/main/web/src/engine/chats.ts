/** The list of conversations, with their details, newest messages and read positions. */
import { effect } from '@preact/signals';
import type { Address, ChatId, Role } from '../model';
import { ASKS_FOR_KEYS, GIVES_KEYS } from './e2ee/key-messages';
import { membersOf } from './group';
import { attachmentIn } from './content';
import type { Groups } from './groups';
import { requestsAfter } from './e2ee/key-requests';
import { clean } from './names';
import { compareHlc, dialogId, pathOf, readContent, timeOf } from './records';
import type { Session } from './session';
import { orderAfter } from './store/database';
import type { Chat, Message, Preview } from './store/documents';
import { isAddress, isHash, isHlc, require, type WireRead, type WireReading } from './wire';

const PREVIEW_CHARS = 140;
const MAX_UNREAD = 1_000;
/** The maximum number of read positions kept for a group. */
const MAX_READINGS = 256;
/** The type of a message that says that a group continues as another one. */
export const MOVED = 10;

export const newChat = (id: ChatId, about: Pick<Chat, 'kind' | 'peer'>): Chat => ({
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
export const isShown = ({ type, closed }: Pick<Message, 'type' | 'closed'>): boolean =>
  closed ? type === 0 : SHOWN.includes(type);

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

export class Chats {
  constructor(
    private readonly session: Session,
    private readonly groups: Groups,
  ) {}

  private get table() {
    return this.session.store.tables.chat;
  }

  /** Returns the dialog with a person, and creates it if necessary. */
  async dialog(peer: Address): Promise<Chat> {
    require(isAddress(peer), 'address');
    const id = dialogId(this.session.self, peer);
    return (await this.table.change(id, old => old ?? newChat(id, { kind: 'dm', peer })))!;
  }

  /** Updates a group from its ops; undefined if the group is unknown and has no ops. */
  async group(id: ChatId): Promise<Chat | undefined> {
    require(isHash(id), 'ids');
    const state = await this.groups.state(id);
    if (!state) return this.table.at(id).peek() ?? this.tooLarge(id);
    const role: Role | undefined = membersOf(state).get(this.session.self);
    const title = clean(state.title);
    const addedBy = state.memberships
      .filter(({ user, until }) => user === this.session.self && until === undefined)
      .at(-1)?.addedBy;
    const byFriend = addedBy !== undefined && this.isFriend(addedBy);
    return this.table.change(id, old => {
      const chat = old ?? newChat(id, { kind: state.create.kind });
      const next = { ...chat, title, role, addedBy, accepted: chat.accepted || byFriend };
      return old && JSON.stringify(next) === JSON.stringify(chat) ? old : next;
    });
  }

  /**
   * Accepts the groups to which a friend added the user, also if the group was known before the friend. Returns how to
   * stop.
   */
  acceptGroupsOfFriends(): () => void {
    return effect(() => {
      const all = this.table.ids.value.map(id => this.table.get(id)!);
      const peers = new Set(all.map(({ accepted, peer }) => accepted && peer));
      const groups = all.filter(
        ({ accepted, addedBy }) => !accepted && addedBy && peers.has(addedBy) && !this.isBlocked(addedBy),
      );
      if (groups.length > 0)
        this.session.background(
          this.table.changeAll(new Map(groups.map(({ id }) => [id, old => old && { ...old, accepted: true }]))),
        );
    });
  }

  /** Lists a group that is too large to resolve, so that the user can learn why it shows nothing, and can leave it. */
  private async tooLarge(id: ChatId): Promise<Chat | undefined> {
    const create = (await this.session.store.tables.group.read(id))?.ops.find(({ op }) => op === 'create');
    return (
      create &&
      this.table.change(
        id,
        old => old ?? { ...newChat(id, { kind: create.kind }), title: clean(create.title ?? ''), role: 'member' },
      )
    );
  }

  /** Whether the address is the user's own, or belongs to an unblocked person with an accepted dialog. */
  private isFriend(address: Address): boolean {
    const talks = this.table.at(dialogId(this.session.self, address)).peek()?.accepted === true;
    return address === this.session.self || (talks && !this.isBlocked(address));
  }

  private isBlocked(address: Address): boolean {
    return this.session.store.tables.person.at(address).peek()?.blocked === true;
  }

  /** Updates a conversation after new messages were stored; `live` ones count as unread. */
  async received(id: ChatId, messages: readonly Message[], live: boolean): Promise<void> {
    const shown = messages.filter(message => isShown(message) && !this.isBlocked(message.author));
    const newest = shown.reduce<Message | undefined>((a, b) => (a && compareHlc(a.hlc, b.hlc) >= 0 ? a : b), undefined);
    const { self } = this.session;
    await this.table.change(id, old => {
      if (!old || !newest) return old;
      const isNewest = !old.last || compareHlc(old.last.hlc, newest.hlc) <= 0;
      // The message of the preview is already counted, also if the list brought it before its event.
      const uncounted = live ? shown.filter(({ hlc }) => hlc !== old.last?.hlc) : [];
      const unread = uncounted.filter(
        ({ author, type, hlc }) => author !== self && type === 0 && compareHlc(hlc, old.position) > 0,
      ).length;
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
  async read({ chat_id: id, author, position, hlc }: WireRead): Promise<void> {
    require(isHash(id) && isHlc(position) && isHlc(hlc), 'fields');
    if (author !== this.session.self) return this.readBy(id, new Map([[author, { position, ts: timeOf(hlc) }]]));
    await this.accept(id);
    await this.moveTo(id, position, false);
  }

  /** Marks a chat as accepted, because the user has signed something in it. */
  async accept(id: ChatId): Promise<void> {
    if (this.table.at(id).peek()?.accepted === false)
      await this.table.change(id, old => old && { ...old, accepted: true });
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
    const unread = await this.countAfter(id, position);
    await this.table.change(id, old => {
      if (!old || compareHlc(old.position, position) >= 0) return old;
      return { ...old, position, unread, unreadCapped: unread >= MAX_UNREAD, untold: untold || old.untold };
    });
  }

  private async countAfter(id: ChatId, position: string): Promise<number> {
    const number = this.table.numberOf(id)!;
    const after = await this.session.store.db.messagesAfter(number, orderAfter(position), MAX_UNREAD);
    return after.filter(({ author, type }) => author !== this.session.self && type === 0 && !this.isBlocked(author))
      .length;
  }

  /** Sends the pending read positions of accepted conversations to the node. */
  async sendReadReceipts(): Promise<void> {
    for (const id of this.table.ids.peek()) {
      const chat = this.table.at(id).peek();
      if (!chat?.untold || !chat.accepted) continue;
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
