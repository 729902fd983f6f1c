/** The conversations of the list, as signals that change one by one. */
import { computed, type ReadonlySignal } from '@preact/signals';
import type { ChatId, Conversation, Encryption, Line } from '../../model';
import { Cache } from '../cache';
import { MAX_READERS } from '../e2ee/sealed';
import { membersOf } from '../group';
import type { Groups } from '../groups';
import { keyOf } from '../identity';
import { identityOf, type People } from '../people';
import type { Session } from '../session';
import type { Chat, Outgoing } from '../store/documents';
import { contentOf } from './contents';

const UNKNOWN: Encryption = { state: 'unknown' };

export class Conversations {
  private readonly views = new Cache<ChatId, ReadonlySignal<Conversation>>(10_000);

  /** Conversations that the user takes part in, the latest first. */
  readonly accepted = computed(() => this.sorted(chat => chat.accepted));
  /** The accepted ones that are not archived, the pinned ones first. */
  readonly main = computed(() => {
    const rank = ({ id }: Conversation): number => this.chats.get(id)!.pinned ?? Number.MAX_SAFE_INTEGER;
    return this.accepted.value.filter(({ archived }) => !archived).sort((a, b) => rank(a) - rank(b));
  });
  readonly archived = computed(() => this.accepted.value.filter(({ archived }) => archived));
  /** Conversations that others began and the user has not accepted. */
  readonly requests = computed(() =>
    this.sorted(chat => !chat.accepted && (chat.last !== undefined || chat.role !== undefined)),
  );

  /** Groups to which a blocked person added the user. */
  readonly hidden = computed(() => this.sorted(chat => !chat.peer, true));

  /** The newest message of each chat that waits to be sent. */
  private readonly waiting = computed(() => {
    const { outgoing } = this.session.store.tables;
    return new Map(outgoing.ids.value.map(id => outgoing.get(id)!).map((one): [ChatId, Outgoing] => [one.chat, one]));
  });

  constructor(
    private readonly session: Session,
    private readonly people: People,
    private readonly groups: Groups,
  ) {}

  private get chats() {
    return this.session.store.tables.chat;
  }

  private sorted(wanted: (chat: Chat) => boolean, blocked = false): Conversation[] {
    return this.chats.ids.value
      .filter(id => wanted(this.chats.get(id)!) && this.isBlocked(this.chats.get(id)!) === blocked)
      .filter(id => this.chats.get(id)!.deleted !== (this.chats.get(id)!.last?.hlc ?? '0'))
      .map(id => this.at(id).value)
      .sort((a, b) => b.time - a.time);
  }

  /**
   * Whether this is a dialog with a blocked person, or an unaccepted group to which a blocked person added the user.
   */
  private isBlocked(chat: Chat): boolean {
    const who = chat.peer ?? (chat.accepted ? undefined : chat.addedBy);
    return who !== undefined && this.session.store.tables.person.get(who)?.blocked === true;
  }

  /** The view of a conversation, whose document must exist. */
  at(id: ChatId): ReadonlySignal<Conversation> {
    return this.views.of(id, () => computed(() => this.show(this.chats.get(id)!)));
  }

  private show(chat: Chat): Conversation {
    const { id, kind, peer, title, role, unread, unreadCapped, muted, draft } = chat;
    const mutedUntil = muted === true ? Infinity : muted || 0;
    const line = this.lineOf(chat);
    return {
      id,
      kind: kind === 'dm' ? 'dialog' : kind,
      ...(peer && { peer: this.people.at(peer).value }),
      title,
      ...(role && { role }),
      ...(line && { last: line }),
      time: line?.time ?? chat.time,
      unread,
      unreadCapped,
      encryption: this.encryptionOf(chat),
      pinned: chat.pinned !== undefined,
      archived: chat.archived === true,
      muted: mutedUntil > Date.now(),
      ...(mutedUntil > Date.now() && { mutedUntil }),
      draft,
    };
  }

  private lineOf({ id, last, time }: Chat): Line | undefined {
    const { self } = this.session;
    const outgoing = this.waiting.value.get(id);
    if (outgoing)
      return { author: this.people.at(self).value, own: true, content: contentOf(outgoing), time: outgoing.time };
    return (
      last && { author: this.people.at(last.author).value, own: last.author === self, content: contentOf(last), time }
    );
  }

  private encryptionOf({ id, kind, peer }: Chat): Encryption {
    if (kind === 'channel') return { state: 'plain', reason: 'channel' };
    if (peer) return this.encryptionWith(peer);
    const ops = this.session.store.tables.group.get(id)?.ops;
    const state = ops && this.groups.resolve(ops);
    if (!state) return UNKNOWN;
    const members = [...membersOf(state).keys()];
    if (members.length > MAX_READERS) return { state: 'plain', reason: 'too_many' };
    const without = members.filter(member => {
      const person = this.session.store.tables.person.get(member);
      return person !== undefined && person.asked > 0 && !keyOf(identityOf(person));
    });
    return { state: 'encrypted', without: without.map(member => this.people.at(member).value) };
  }

  private encryptionWith(peer: string): Encryption {
    const person = this.session.store.tables.person.get(peer);
    if (!person?.asked) return UNKNOWN;
    if (keyOf(identityOf(person))) return { state: 'encrypted', without: [] };
    return { state: 'plain', reason: person.hadKey ? 'key_withdrawn' : 'no_key' };
  }
}
