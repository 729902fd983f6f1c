/** Exchanges session descriptions as signed records, which are encrypted for one addressee and bypass the outbox. */
import { type Address, type ChatId, Refusal } from '../../../model';
import { fromJson, fromUtf8, unhex, utf8 } from '../../base/bytes';
import { Queue } from '../../base/queue';
import { openBox, sealBox } from '../../protocol/e2ee/hpke';
import { privateKeyOf } from '../../protocol/e2ee/keys';
import { contextBytes } from '../../protocol/e2ee/sealed';
import { hash } from '../../protocol/records';
import { checkMessage, controlOf, require, type WireMessage } from '../../protocol/wire';
import { identitiesOf, isPreconditionFailure } from '../../sync/e2ee/audiences';
import { postMessage, signMessage } from '../../sync/post';
import type { UserContext } from '../feature';
import { PRESENCE_MS } from './call-state';

const DESCRIPTION = 21;
const MEDIA_SECTIONS = 3;
export const MAX_CANDIDATES = 64;
/** The limit for records that wait to be verified. The sender's next attempt makes up for one that is dropped. */
const MAX_QUEUED_CHARS = 2 << 20;

/** An offer or an answer with all candidates so far. Each supersedes the earlier ones, so their order does not matter. */
export interface Description {
  /** The sender's device id. */
  readonly from: string;
  /** Counts the offers of a connection, from 1. An answer repeats the number of its offer. */
  readonly generation: number;
  readonly sdp: string;
  readonly candidates: readonly string[];
}

export interface Endpoint {
  readonly user: Address;
  readonly device: string;
}

export const supersedes = (one: Description, other: Description | undefined): boolean =>
  !other || (one.generation - other.generation || one.candidates.length - other.candidates.length) > 0;

/** The HPKE `info`. The addressee's device id is new for each join, so a record cannot be replayed in another call. */
const infoOf = (chat: ChatId, author: Address, { user, device }: Endpoint): Uint8Array =>
  hash('parley/call/description/1', contextBytes({ chat, author }), unhex(user), unhex(device));

function parse(bytes: Uint8Array): Description {
  const { from, generation, sdp, candidates } = fromJson(fromUtf8(bytes)) ?? {};
  require(typeof from === 'string' && Number.isSafeInteger(generation) && typeof sdp === 'string', 'a description');
  // Each further section would cost the receiver a transceiver, and enlarge its answer.
  require(sdp.split('\nm=').length <= 1 + MEDIA_SECTIONS, 'audio, video and data');
  require(Array.isArray(candidates) && candidates.length <= MAX_CANDIDATES, 'a list of candidates');
  require(candidates.every(one => typeof one === 'string'), 'candidates');
  return { from, generation, sdp, candidates };
}

export class Signalling {
  private readonly queue = new Queue();
  private queuedChars = 0;

  constructor(
    private readonly context: UserContext,
    private readonly chatId: ChatId,
    private readonly device: string,
  ) {}

  private get chat() {
    return this.context.session.store.tables.chat.peekRequired(this.chatId);
  }

  /** Posts a description. If this device's view of the members or of their keys was outdated, it catches up and fails. */
  async send(to: Endpoint, description: Description): Promise<void> {
    const { session, audiences, people } = this.context;
    const { chat } = this;
    if (!audiences.publicKeyOf(to.user)) await people.ask(to.user, 0);
    const { readers, conditions } = await audiences.of(chat);
    const publicKey = audiences.publicKeyOf(to.user);
    if (!publicKey || !readers.has(to.user)) throw new Refusal({ code: 'no_reader' });
    const identities = identitiesOf(session, [to.user]);
    const content = utf8(JSON.stringify(description));
    const control = await sealBox({ publicKey, info: infoOf(chat.id, session.self, to), content });
    const fields = { msg_type: DESCRIPTION, text: '', control, to: [to.user], until: session.env.now() + PRESENCE_MS };
    try {
      await postMessage(session, chat, await signMessage(session, chat, fields), { ...conditions, identities });
    } catch (e) {
      if (isPreconditionFailure(e)) await Promise.all([audiences.refresh(chat, e), people.ask(to.user, 0)]);
      throw e;
    }
  }

  /** Calls `listener` with the authentic descriptions for this device. Returns an unsubscribe function. */
  subscribe(listener: (author: Address, description: Description) => void): () => void {
    const { store, background } = this.context.session;
    return store.onEphemeral(wire => {
      if (wire.msg_type !== DESCRIPTION || wire.chat_id !== this.chatId || wire.kind !== this.chat.kind) return;
      const chars = JSON.stringify(wire).length;
      if (this.queuedChars + chars > MAX_QUEUED_CHARS) return;
      this.queuedChars += chars;
      const opened = this.queue.run(() => this.open(wire)).finally(() => (this.queuedChars -= chars));
      background(opened.then(description => description && listener(wire.author, description)));
    });
  }

  private async open(wire: WireMessage): Promise<Description | undefined> {
    const { session, audiences } = this.context;
    checkMessage(wire, session.self);
    const secret = session.store.tables.account.at('me').peek()?.secret;
    if (!secret || !(await audiences.of(this.chat)).readers.has(wire.author)) return undefined;
    const info = infoOf(this.chatId, wire.author, { user: session.self, device: this.device });
    const content = await openBox(privateKeyOf(unhex(secret)), info, controlOf(wire));
    return content && parse(content);
  }
}
