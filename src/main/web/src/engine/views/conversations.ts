/** The view models of the chat list, with one signal per conversation. */
import { computed, type ReadonlySignal } from '@preact/signals';
import type { Address, ChatId, Conversation, Encryption, Line, NewAccount, Person, Restart } from '../../model';
import { required } from '../base/errors';
import { computedFor } from '../base/signals';
import { DAY } from '../base/time';
import type { Deletions } from '../features/deletions';
import type { Files } from '../features/files/files';
import { vacanciesIn } from '../features/succession/groups';
import type { Successors } from '../features/succession/successors';
import type { Typing } from '../features/typing';
import { TIMER } from '../protocol/content';
import { isValidOffer } from '../protocol/conversation/offers';
import { type GroupState, membersOf, type Op } from '../protocol/group';
import { keyOf } from '../protocol/identity';
import { compareHlc, timeOf } from '../protocol/records';
import { resolved } from '../protocol/rules/resolve';
import {
  isBeforeJoining,
  isUndecryptableForNewcomer,
  isHeld,
  isOfShownType,
  listedUnreadOf,
  mutedUntil,
  unreadMentions,
  unreadOf,
} from '../store/chat-state';
import { hasAdminLeft, hasDeparted, lastAdminDeparture } from '../store/departures';
import type { Chat, Outgoing } from '../store/documents';
import { factsOf } from '../store/messages/facts';
import { timerOf } from '../store/messages/outgoing';
import { MAX_UNREAD } from '../store/messages/summary';
import { isOwn } from '../store/persons';
import type { Status } from '../store/status';
import { identityOf, type People } from '../sync/people';
import type { Session } from '../sync/session';
import type { Clock } from './clock';
import type { Contacts } from './contacts';
import type { Contents } from './contents';
import { isUndelivered, nodesWith, progressOf, readingOf, storedOn } from './delivery';

const UNKNOWN: Encryption = { state: 'unknown' };

/** For how long the list tells an admin about a member's new account. The chat itself keeps asking. */
const RETURNING_MS = 30 * DAY;

/** The list that shows a chat. */
type List = 'accepted' | 'requests' | 'hidden';

export class Conversations {
  /** The view of a conversation, whose document must exist. */
  readonly at = computedFor(id => this.show(this.chats.getRequired(id)));
  readonly listOf = computedFor(id => this.chooseList(this.chats.getRequired(id)));
  /** A group that the user stays in remains accepted when she deletes its chat, although no list has it then. */
  readonly isAccepted = computedFor(id => {
    const chat = this.chats.getRequired(id);
    return (chat.role ? this.listByOrigin(chat) : this.listOf(id).value) === 'accepted';
  });

  /** Conversations that the user takes part in or that come from contacts or colleagues, the latest first. */
  readonly accepted = computed(() => this.sorted('accepted'));
  /** The accepted conversations that are not archived, pinned ones first. */
  readonly main = computed(() => {
    const all = this.accepted.value;
    const pinnedAt = ({ id }: Conversation): number => required(this.chats.getRequired(id).pinned, 'pin');
    const pins = all.filter(({ pinned }) => pinned).sort((a, b) => pinnedAt(a) - pinnedAt(b));
    return [...pins, ...all.filter(({ pinned, archived }) => !pinned && !archived)];
  });
  readonly archived = computed(() => this.accepted.value.filter(({ archived }) => archived));
  /** Conversations that strangers began and the user has not accepted. */
  readonly requests = computed(() => this.sorted('requests'));
  /** Groups to which a blocked person added the user. */
  readonly hidden = computed(() => this.sorted('hidden'));

  /** A revision string that changes whenever a chat is deleted or restored, or a message is edited or removed. */
  readonly deletionMark = computed(() =>
    [
      this.contents.revision.value,
      ...this.deletions.beginning.value,
      ...this.chats.all().flatMap(chat => chat.deleted?.time ?? []),
    ].join(),
  );

  /** The newest message of each chat that waits to be sent. */
  private readonly outbox = computed(() => {
    const { outgoing } = this.session.store.tables;
    const waiting = outgoing.all().filter(one => isOfShownType(one.content) && !isHeld(this.chats.get(one.chat), one));
    return new Map(waiting.map((one): [ChatId, Outgoing] => [one.chat, one]));
  });

  private readonly timers = computed(() => {
    const { outgoing } = this.session.store.tables;
    return outgoing
      .all()
      .flatMap(({ chat, content }) => (content.type === TIMER ? { chat, seconds: content.seconds } : []));
  });

  // Per-chat signals, so that a row is not recomputed on every change of the outbox or the status.
  private readonly waitingIn = computedFor(id => this.outbox.value.get(id));
  private readonly timerToSend = computedFor(id => this.timers.value.findLast(({ chat }) => chat === id)?.seconds);
  private readonly changesOfLast = computedFor(id => this.contents.unsent(this.chats.getRequired(id).last ?? {}));
  private readonly nodesWithLast = computedFor(id =>
    nodesWith(this.chats.getRequired(id).last?.hlc ?? '0', this.status.value),
  );
  /** The old key of a member whose new account is not in the group yet. */
  private readonly returningTo = computedFor(id => {
    const { successors } = this;
    const isRecent = (old: Address): boolean =>
      this.clock.isBefore(required(successors.of(old), 'succession').time + RETURNING_MS);
    const ops = successors.replaced.value.some(isRecent) ? this.loadOps(id) : undefined;
    const state = ops && resolved(ops);
    const vacancies = state ? vacanciesIn(state, ops, successors) : [];
    return vacancies.find(({ old, next }) => isRecent(old) && !this.people.at(next).value.outside)?.old;
  });
  private readonly isPurged = computedFor(id => this.session.store.purges.value.ofChat(id).length > 0);
  private readonly isOffline = computed(() => this.status.value.state !== 'live');

  constructor(
    private readonly session: Session,
    private readonly people: People,
    private readonly contacts: Contacts,
    private readonly contents: Contents,
    private readonly deletions: Deletions,
    private readonly typing: Typing,
    private readonly files: Files,
    private readonly status: ReadonlySignal<Status>,
    private readonly clock: Clock,
    private readonly successors: Successors,
  ) {}

  private get chats() {
    return this.session.store.tables.chat;
  }

  private sorted(list: List): Conversation[] {
    return this.chats.ids.value
      .filter(id => this.listOf(id).value === list)
      .map(id => this.at(id).value)
      .sort((a, b) => b.time - a.time);
  }

  private chooseList(chat: Chat): List | undefined {
    const { id, peer, accepted, unlisted, last, role, draft } = chat;
    if (unlisted || this.deletions.beginning.value.includes(id)) return undefined;
    if (this.successors.continuedIn(id).value) return undefined;
    const hasMessages = last || this.earlierOf(id).some(one => one.last);
    const isEmpty = !hasMessages && !draft && !this.waitingIn(id).value;
    // The user's own dialog also carries the device map, so it is listed only if it has notes.
    if (peer === this.session.self) return isEmpty ? undefined : 'accepted';
    // The device map outlasts the messages and the name of a deleted account.
    if (peer && isEmpty && this.isForgotten(peer)) return undefined;
    if (!accepted && !hasMessages && !role) return undefined;
    return this.listByOrigin(chat);
  }

  private listByOrigin({ peer, addedBy, accepted }: Chat): List | undefined {
    const from = peer ?? (accepted ? undefined : addedBy);
    const person = from ? this.session.store.tables.person.get(from) : undefined;
    if (from && this.people.isBlocked(from)) return peer ? undefined : 'hidden';
    if (accepted || (from && (this.people.isColleague(from) || this.contacts.has(from)))) return 'accepted';
    // A colleague's chat does not turn into a request when that colleague leaves or changes keys.
    return person?.succession || (from && hasDeparted(this.session.store, from)) ? 'accepted' : 'requests';
  }

  private isForgotten(peer: Address): boolean {
    const { outside, name } = this.showPeer(peer);
    return outside === true && !name;
  }

  /** A dialog keeps the name of a deleted account, if this device has it. */
  private showPeer(peer: Address): Person {
    const person = this.people.at(peer).value;
    return person.deleted ? this.people.show(peer) : person;
  }

  private show(chat: Chat): Conversation {
    const { id, kind, peer, draft, joined } = chat;
    const purged = !peer && this.isPurged(id).value;
    const { title = '', role, picture }: Partial<Chat> = purged ? {} : chat;
    const earlier = this.earlierOf(id);
    const line = [chat, ...earlier].reduce<Line | undefined>((found, one) => found ?? this.lineOf(one), undefined);
    const reaction = this.reactionIn(chat);
    const time = reaction ? timeOf(reaction.hlc) : line?.time;
    const newAccount = peer && this.newAccountOf(peer);
    const continuedIn = this.successors.continuedIn(id).value;
    const restart = role && this.restartOf(chat);
    const superseded = restart && chat.archived;
    const returning = role === 'admin' && !chat.listed && !superseded && this.returningTo(id).value;
    const muted = this.clock.isBefore(mutedUntil(chat));
    const typing = this.typing.in(id).value;
    const unread = [chat, ...earlier].reduce((sum, one) => sum + unreadOf(one) + (one.late?.length ?? 0), 0);
    return {
      id,
      kind: kind === 'dm' ? 'dialog' : kind,
      ...(peer && { peer: this.showPeer(peer) }),
      title,
      ...(picture && this.listOf(id).value === 'accepted' && { picture }),
      ...(typing.length > 0 && { typing: typing.map(address => this.people.at(address).value) }),
      ...(role && { role }),
      ...(purged && { purged }),
      ...(chat.listed && { listed: true }),
      ...(chat.handover === 'waiting' && !chat.listed && { awaitsAdmin: true }),
      ...(chat.joinLost && { joinLost: true }),
      ...(newAccount && { newAccount }),
      ...(continuedIn && { continuedIn }),
      ...(returning && { returning: this.people.at(returning).value }),
      ...(restart && { restart }),
      ...(superseded && { superseded }),
      ...(line && { last: line }),
      ...(reaction && { reaction: { author: this.people.at(reaction.author).value, emoji: reaction.emoji } }),
      ...(chat.peer && line?.own && !chat.answered && { awaitsReply: true }),
      time: joined ? Math.max(time ?? 0, timeOf(joined)) : (time ?? chat.time),
      unread: Math.min(unread, MAX_UNREAD),
      unreadCapped: unread > MAX_UNREAD || listedUnreadOf(chat)?.isCapped === true,
      ...(chat.markedUnread && { markedUnread: true }),
      mentioned: chat.unread > 0 && unreadMentions(chat).length > 0,
      timer: this.timerToSend(id).value ?? timerOf(chat, this.session.env.now()),
      history: chat.history === true,
      encryption: this.encryptionOf(chat),
      pinned: chat.pinned !== undefined,
      archived: chat.archived === true,
      muted,
      ...(muted && { mutedUntil: mutedUntil(chat) }),
      draft,
    };
  }

  /** The dialogs that a dialog continues, the newest first. */
  private earlierOf(id: ChatId): Chat[] {
    const all = this.successors.earlier(id).value.map(one => this.chats.getRequired(one));
    return all.sort((a, b) => b.time - a.time);
  }

  /** Returns a peer's key change that the user has not accepted yet. The dialogs with both keys show it. */
  private newAccountOf(peer: string): NewAccount | undefined {
    const { successors, people } = this;
    const old = successors.of(peer) ? peer : successors.before(peer).value;
    if (!old || successors.isAccepted(old)) return undefined;
    const { next, confirmedBy, time } = required(successors.of(old), 'succession');
    const { joinedAt = 0 } = this.session.store.tables.network.get('current') ?? {};
    const knewOldKey = time >= joinedAt || this.chats.ids.value.some(id => this.chats.getRequired(id).peer === old);
    if (!knewOldKey) return undefined;
    return {
      before: people.show(old),
      ...(next && { now: people.at(next).value }),
      ...(confirmedBy && { confirmedBy: people.at(confirmedBy).value }),
    };
  }

  /** Returns a group's ops, or undefined while they are read from disk. Reactive. */
  private loadOps(id: ChatId): readonly Op[] | undefined {
    const { group } = this.session.store.tables;
    if (!group.get(id)) this.session.background(group.read(id));
    return group.get(id)?.ops;
  }

  /** Returns the offer of a new group that the user has followed or made, or else the earliest one that counts. */
  private restartOf(chat: Chat): Restart | undefined {
    const { id, moves, followed } = chat;
    const ops = moves && this.loadOps(id);
    const group = ops && resolved(ops);
    if (!group) return undefined;
    const { store } = this.session;
    const isInNetwork = (key: Address): boolean => !this.people.at(key).value.outside;
    const withoutAdminSince = hasAdminLeft(store, group, isInNetwork) ? undefined : lastAdminDeparture(store, group);
    const facts = { ...factsOf(this.session, chat, group), group, ops, withoutAdminSince, isInNetwork };
    const joined = moves.filter(({ to }) => to !== id && this.chats.get(to)?.role);
    const move =
      joined.find(({ to }) => to === followed) ??
      joined.find(({ author }) => author === this.session.self) ??
      joined.find(one => this.chats.get(one.to)?.addedBy === one.author && isValidOffer(one, facts));
    return move && { by: this.people.at(move.author).value, to: move.to };
  }

  /** Deleting a chat changes `last` but not the stored reaction, and an unsent text is more important. */
  private reactionIn({ id, last, reaction }: Chat): Chat['reaction'] {
    const isLatest = reaction && last && compareHlc(reaction.hlc, last.hlc) > 0;
    return isLatest && !this.waitingIn(id).value ? reaction : undefined;
  }

  private lineOf(chat: Chat): Line | undefined {
    const { id, last, time } = chat;
    const { self } = this.session;
    const outgoing = this.waitingIn(id).value;
    if (outgoing) {
      const delivery = progressOf(outgoing, this.isOffline.value, this.files.uploaded(outgoing));
      return {
        author: this.people.at(self).value,
        own: true,
        content: this.contents.shown(outgoing.content, this.contents.viewOfOutgoing(outgoing)).content,
        time: outgoing.time,
        delivery,
      };
    }
    if (!last || isUndecryptableForNewcomer(chat, last)) return this.joiningOf(chat);
    if (last.disappears !== undefined) {
      // The last message may have disappeared without being erased yet.
      this.clock.watch(last.disappears);
      if (last.disappears <= this.session.env.now()) return this.joiningOf(chat);
    }
    if (chat.role && chat.rejoined && isBeforeJoining(chat, last)) return this.joiningOf(chat);
    const own = isOwn(this.session, last.author);
    return {
      author: this.people.at(last.author).value,
      own,
      content: this.contents.preview(id, last, this.changesOfLast(id).value),
      time,
      ...(own &&
        !last.deleted && {
          delivery:
            (isUndelivered(chat, last) ? ({ state: 'lost' } as const) : undefined) ??
            readingOf(this.session, chat, last.hlc) ??
            storedOn(this.nodesWithLast(id).value),
        }),
    };
  }

  /** Returns the preview that says how the user joined a group. */
  private joiningOf({ role, joined, rejoined, addedBy, byLink, handover }: Chat): Line | undefined {
    if (!role || !joined || !addedBy) return undefined;
    const { self } = this.session;
    if (handover === 'done' && !rejoined)
      return { author: this.people.at(self).value, own: true, content: { type: 'new_account' }, time: timeOf(joined) };
    if (byLink) {
      const content = {
        type: 'member',
        change: 'joined',
        ...(addedBy !== self && { whom: this.people.at(addedBy).value }),
      } as const;
      return { author: this.people.at(self).value, own: true, content, time: timeOf(joined) };
    }
    const own = addedBy === self;
    return {
      author: this.people.at(addedBy).value,
      own,
      content: {
        type: 'member',
        change: own && !rejoined ? 'created' : 'added',
        ...(!own && { whom: this.people.at(self).value }),
      },
      time: timeOf(joined),
    };
  }

  private stateOf(id: ChatId): GroupState | undefined {
    const ops = this.session.store.tables.group.get(id)?.ops;
    return ops && resolved(ops);
  }

  private encryptionOf({ id, peer }: Chat): Encryption {
    if (peer) return this.encryptionWith(peer);
    const state = this.stateOf(id);
    if (!state) return UNKNOWN;
    const members = [...membersOf(state).keys()];
    const without = members.filter(member => {
      const person = this.session.store.tables.person.get(member);
      const isKeyless = person !== undefined && person.asked > 0 && !person.out && !keyOf(identityOf(person));
      return isKeyless && !this.successors.lockedKeyNaming(member);
    });
    return { state: 'encrypted', without: without.map(member => this.people.at(member).value) };
  }

  private encryptionWith(peer: string): Encryption {
    const person = this.session.store.tables.person.get(peer);
    if (!person?.asked) return UNKNOWN;
    if (keyOf(identityOf(person))) return { state: 'encrypted', without: [] };
    return { state: 'no_key' };
  }
}
