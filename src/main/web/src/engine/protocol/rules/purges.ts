/** Derives from the roster's signed ops which messages admins have purged, and who has deleted their account. */
import type { Address, ChatId, MessageId, Time } from '../../../model';
import { append } from '../../base/lists';
import type { GroupState, Op } from '../group';
import { listIn, Term } from '../terms';
import type { KeyChanges } from './key-changes';

const ID_BYTES = 32;
const ADDRESS_BYTES = 20;
/** How far an account deletion reaches past its signed time, since the user's other devices have other clocks. */
const DELETION_MARGIN_MS = 60_000;

/** An admin's purge or an account deletion. The term `strangers` is omitted: a node can fake it by withholding a join. */
export interface VerifiedPurge {
  /** The id of the op. */
  readonly id: string;
  readonly by: Address;
  /** The signed time up to which the records of `authors` are covered. */
  readonly until: Time;
  readonly records: readonly MessageId[];
  readonly chats: readonly ChatId[];
  readonly authors: readonly Address[];
}

export interface ReceivedPurge extends VerifiedPurge {
  /** When this device first saw the purge. The time for an undo starts then. */
  readonly receivedAt: Time;
}

export interface Purgeable {
  readonly id: MessageId;
  readonly author: Address;
  readonly ts: Time;
  /** The ids of other attempts to send the same text. */
  readonly attempts?: readonly MessageId[] | undefined;
}

/** Returns the purges and account deletions that are authorized and not cancelled, oldest first. */
export function purgesIn(state: GroupState, ops: readonly Op[], changes: KeyChanges): VerifiedPurge[] {
  const purges = ops.filter(({ op, op_id }) => op === 'purge' && state.authorized.has(op_id));
  const cancelled = new Set(purges.flatMap(op => listIn(op, Term.cancels, ID_BYTES)));
  return [...purges.map(adminPurge), ...changes.accountDeletions.map(op => accountDeletion(op, changes))]
    .filter(
      ({ id, records, chats, authors }) => !cancelled.has(id) && records.length + chats.length + authors.length > 0,
    )
    .sort((a, b) => a.until - b.until || (a.id < b.id ? -1 : 1));
}

/** The roster is derived again for each new op, so the terms of a purge are parsed only once. */
const parsed = new WeakMap<Op, VerifiedPurge>();

function adminPurge(op: Op): VerifiedPurge {
  const purge = parsed.get(op) ?? {
    id: op.op_id,
    by: op.author,
    until: op.ts,
    records: listIn(op, Term.records, ID_BYTES),
    chats: listIn(op, Term.chats, ID_BYTES),
    authors: listIn(op, Term.authors, ADDRESS_BYTES).map(address => `0x${address}`),
  };
  parsed.set(op, purge);
  return purge;
}

const accountDeletion = ({ op_id, author, ts }: Op, { people }: KeyChanges): VerifiedPurge => ({
  id: op_id,
  by: author,
  until: ts + DELETION_MARGIN_MS,
  records: [],
  chats: [],
  authors: [author, ...people.earlierKeys(author)],
});

/** Finds the purges that cover a record. */
export class PurgeIndex {
  private readonly byRecord = new Map<MessageId, ReceivedPurge[]>();
  private readonly byChat = new Map<ChatId, ReceivedPurge[]>();
  private readonly byAuthor = new Map<Address, ReceivedPurge[]>();

  constructor(readonly all: readonly ReceivedPurge[]) {
    for (const purge of all) {
      for (const id of purge.records) append(this.byRecord, id, purge);
      for (const chat of purge.chats) append(this.byChat, chat, purge);
      for (const author of purge.authors) append(this.byAuthor, author, purge);
    }
  }

  ofChat(chat: ChatId): readonly ReceivedPurge[] {
    return this.byChat.get(chat) ?? [];
  }

  /** @param ts the signed time of one of the author's records */
  ofAuthor(author: Address, ts: Time): readonly ReceivedPurge[] {
    return this.byAuthor.get(author)?.filter(({ until }) => ts <= until) ?? [];
  }

  ofMessage(chat: ChatId, { id, author, ts, attempts = [] }: Purgeable): readonly ReceivedPurge[] {
    if (this.all.length === 0) return this.all;
    const named = [id, ...attempts].flatMap(one => this.byRecord.get(one) ?? []);
    return [...named, ...this.ofAuthor(author, ts), ...this.ofChat(chat)];
  }
}
