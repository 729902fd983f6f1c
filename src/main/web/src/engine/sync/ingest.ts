/**
 * The single entry point for messages, whether from the event stream, a history page or the outbox. It deduplicates
 * them, verifies their signatures, decrypts them and commits them. Ingestion is idempotent. It runs on the main thread,
 * and yields to the event loop during large batches.
 */
import type { ChatId, MessageId } from '../../model';
import { tolerate } from '../base/errors';
import { processIsolated } from '../base/isolation';
import { chunks } from '../base/lists';
import { pacer } from '../base/pace';
import { contentIn, EDIT, KEY_REQUEST, NOT_FOR_READING, SHARED, TEXT } from '../protocol/content';
import { orderOf } from '../protocol/cursors';
import { isAmendable } from '../protocol/extensions';
import { mayRespond } from '../protocol/group';
import { timeOf } from '../protocol/records';
import { isHash, isHlc, signedMessageOf, type WireMessage } from '../protocol/wire';
import { isBeforeJoining } from '../store/chat-state';
import type { Chat, Message, Outgoing, SignedCopy } from '../store/documents';
import { knownAmong, type Listing } from '../store/inventory';
import type { ExtraWrites, Messages } from '../store/messages/messages';
import { REUPLOAD_MS } from '../store/signed';
import type { GrantReader } from './e2ee/grant-reader';
import type { KeyStore } from './e2ee/key-store';
import type { Opener } from './e2ee/opener';
import { storeKeyRequests } from './e2ee/pending-requests';
import { Undecrypted, type Waiting } from './e2ee/undecrypted';
import type { Groups } from './groups';
import type { Reader } from './reader';
import type { Roster } from './roster';
import type { Session } from './session';
import { noteUnprocessed } from './unprocessed';

/** How many stored messages are decrypted in one transaction. */
const OPENED_AT_ONCE = 500;

interface IngestOptions
  extends Pick<ExtraWrites, 'edit' | 'cursor'>, Pick<Listing, 'range'>, Pick<Message, 'renewedPins'> {
  readonly pause?: () => Promise<void>;
}

const markUnread = (chat: Chat): Chat => ({ ...chat, markedUnread: true });

const positionOf = ({ hlc, msg_id: id }: WireMessage): string => orderOf({ hlc, id });

/**
 * Limits a renewed record to a pinned text or its edit. No node has authorized it, so a removed key could have signed
 * it, for example as a delete. An event is not accepted either, since it would come back without its amendments.
 */
function restrictRenewed(message: Message): Message {
  if (!message.renewedPins || message.closed === 'waiting') return message;
  const { renewedPins, ...opened } = message;
  const content = opened.closed ? undefined : contentIn(opened);
  const isPinned = renewedPins.includes(content?.type === EDIT ? content.target : opened.id);
  if (isPinned && !(content?.type === TEXT && isAmendable(content))) return opened;
  const { id, author, ts, hlc, encrypted } = opened;
  return { id, author, ts, hlc, encrypted, type: NOT_FOR_READING, text: '', control: '', closed: 'damaged' };
}

export class Ingest {
  readonly undecrypted: Undecrypted;

  /**
   * @param ingestShared gets the messages with the settings that the user's devices share
   * @param becameUnread gets the texts whose keys came only after the user had read past them
   */
  constructor(
    private readonly session: Session,
    private readonly groups: Groups,
    private readonly roster: Roster,
    private readonly reader: Reader,
    private readonly opener: Opener,
    private readonly keys: KeyStore,
    private readonly grants: GrantReader,
    private readonly messages: Messages,
    private readonly ingestShared: (messages: readonly Message[]) => Promise<void>,
    private readonly becameUnread: (chat: ChatId, texts: readonly Message[]) => void,
  ) {
    this.undecrypted = new Undecrypted(session);
  }

  private get tables() {
    return this.session.store.tables;
  }

  /** Ingests records of a stored chat, and skips those that fail. Returns the new messages that have their own row. */
  async take(
    id: ChatId,
    wires: readonly WireMessage[],
    { range, renewedPins, pause = pacer(this.session.env), ...along }: IngestOptions = {},
  ): Promise<Message[]> {
    const chat = this.tables.chat.peekRequired(id);
    const ephemeral = wires.filter(({ to, until }) => to && until);
    if (ephemeral.length > 0) this.session.store.publishEphemeral(ephemeral);
    const grants = wires.filter(({ to, until }) => to && !until);
    if (grants.length > 0) await this.grants.take(chat, grants);
    const listed = wires
      .filter(({ to, hlc, msg_id }) => !to && isHlc(hlc) && isHash(msg_id))
      // The stream also delivers others' re-uploads from before the user joined.
      .filter(({ author, hlc }) => author === this.session.self || timeOf(hlc) >= (chat.readableFrom ?? 0));
    const known = await knownAmong(this.session.store.db, this.tables.chat.requiredNumber(id), listed.map(positionOf));
    const incoming = listed.filter(wire => !known.has(positionOf(wire)));
    const genuine = await this.reader.verify(chat, incoming, pause);
    if (!chat.peer && genuine.length > 0) await this.requireOps(id, genuine);
    const isListed = this.session.store.tables.chat.peekRequired(id).listed;
    if (genuine.length > 0) await this.roster.requireAuthors(isListed ? genuine.map(({ author }) => author) : []);
    const invalid = range ? incoming.filter(wire => !genuine.includes(wire)).map(positionOf) : [];
    const added: Message[] = [];
    const commit = async (some: readonly WireMessage[], listing: Omit<Listing, 'valid'>, extra?: typeof along) => {
      const opened = await this.reader.open(chat, some, pause);
      const valid = renewedPins ? opened.map(message => restrictRenewed({ ...message, renewedPins })) : opened;
      // No node has authorized a renewed record, so this device must not vouch for it by a re-upload.
      const signed = renewedPins ? [] : this.signedCopiesOf(chat, some);
      added.push(...(await this.store(chat, valid, { ...extra, listing: { ...listing, valid }, signed })));
    };

    // Usually one transaction stores the messages together with the progress of the sync.
    let isComplete = false;
    const failed = await processIsolated(this.session.env, genuine, async some => {
      if (some !== genuine) return commit(some, { invalid: [], known });
      await commit(some, { invalid, known, range }, along);
      isComplete = true;
    });
    if (!isComplete) {
      await noteUnprocessed(
        this.session,
        id,
        failed.map(({ msg_id }) => msg_id),
      );
      const stored = genuine.filter(wire => !failed.includes(wire)).map(positionOf);
      await commit([], { invalid, known: new Set([...known, ...stored]), range }, along);
    }
    if (grants.length > 0 || genuine.length > 0) added.push(...(await this.openWaiting(id)));
    return added;
  }

  /** Decrypts the stored messages whose keys have come. */
  async openWaiting(id: ChatId): Promise<Message[]> {
    const [waiting, keys] = [await this.undecrypted.of(id), await this.keys.of(id)];
    const added: Message[] = [];
    const openable = waiting.filter(({ keyId }) => keys.has(keyId));
    for (const chunk of chunks(openable, OPENED_AT_ONCE)) {
      const failed = await processIsolated(this.session.env, chunk, async some => {
        added.push(...(await this.openStored(id, some)));
      });
      await noteUnprocessed(
        this.session,
        id,
        failed.map(one => one.id),
      );
    }
    const late = new Set(
      this.tables.chat
        .at(id)
        .peek()
        ?.late?.map(one => one.id),
    );
    const unread = added.filter(one => late.has(one.id));
    if (unread.length > 0) this.becameUnread(id, unread);
    return added;
  }

  private async openStored(id: ChatId, waiting: readonly Waiting[]): Promise<Message[]> {
    const [chat, number] = [this.tables.chat.peekRequired(id), this.tables.chat.requiredNumber(id)];
    const stored = await Promise.all(waiting.map(one => this.session.store.db.message(number, one.id)));
    const opened = await this.opener.open(
      chat,
      stored.flatMap(message => (message?.closed ? message : [])),
    );
    const closed = new Set(opened.filter(({ closed }) => closed === 'waiting').map(message => message.id));
    const decrypted = opened.filter(message => !closed.has(message.id)).map(restrictRenewed);
    // Texts from before the join are never counted as unread, so the chat gets the mark instead.
    const along = (await this.hasRequestedHistory(chat, waiting, decrypted)) ? { edit: markUnread } : undefined;
    const added = await this.store(chat, decrypted, along);
    this.undecrypted.remove(
      id,
      waiting.filter(one => !closed.has(one.id)),
    );
    return added;
  }

  /**
   * Whether this device had to ask the members for the key of a text from before the join. The user's later devices
   * find that key among the grants.
   */
  private async hasRequestedHistory(
    chat: Chat,
    waiting: readonly Waiting[],
    decrypted: readonly Message[],
  ): Promise<boolean> {
    const history = decrypted.filter(one => one.type === TEXT && !one.closed && isBeforeJoining(chat, one));
    if (history.length === 0) return false;
    const ids = new Set(history.map(({ id }) => id));
    const { sent } = (await this.tables.keyRequests.read(chat.id)) ?? {};
    return waiting.some(({ id, keyId }) => ids.has(id) && sent?.keyIds.includes(keyId));
  }

  /**
   * Ensures that a group's ops are stored before its messages. If an author appears unauthorized, it fetches newer ops.
   */
  private async requireOps(id: ChatId, wires: readonly WireMessage[]): Promise<void> {
    const state = await this.groups.state(id);
    if (!state) this.groups.require((await this.groups.refresh(id)).ops);
    else if (!wires.every(({ author, hlc }) => mayRespond(state, author, hlc)))
      await this.groups.refresh(id).catch(tolerate(this.session.env));
  }

  private async store(chat: Chat, messages: readonly Message[], along?: ExtraWrites): Promise<Message[]> {
    if (messages.length === 0 && !along) return [];
    const { self } = this.session;
    const shared = messages.filter(({ type, encrypted, closed }) => type === SHARED && encrypted && !closed);
    if (shared.length > 0 && chat.peer === self) await this.ingestShared(shared);
    await storeKeyRequests(
      this.session,
      chat.id,
      messages.filter(({ type, encrypted }) => type === KEY_REQUEST && !encrypted),
    );
    return this.messages.add(
      chat.id,
      messages.map(message => (message.author === self ? this.withOutbox(message) : message)),
      along,
    );
  }

  private outgoingOf(id: MessageId): Outgoing | undefined {
    const { outgoing } = this.tables;
    const all = outgoing.peekAll();
    return all.find(({ signed, attempts }) => signed?.id === id || attempts?.includes(id));
  }

  /** Gives a sent message its outbox id, by which the UI knows it. */
  private withOutbox(message: Message): Message {
    const outgoing = this.outgoingOf(message.id);
    return outgoing
      ? { ...message, local: outgoing.id, attempts: outgoing.attempts?.filter(id => id !== message.id) }
      : message;
  }

  /** Any member can become an admin, who re-uploads the deletes of those who have left. */
  private signedCopiesOf({ peer }: Chat, wires: readonly WireMessage[]): SignedCopy[] {
    return wires
      .filter(({ author, erases }) => author === this.session.self || (erases && !peer))
      .filter(({ ts }) => ts > this.session.env.now() - REUPLOAD_MS)
      .map(wire => {
        const withdraws = wire.erases && this.outgoingOf(wire.msg_id)?.withdraws;
        return { wire: signedMessageOf(wire), ...(withdraws && { withdraws }) };
      });
  }
}
