/** The outbox: sends the user's messages, even much later, and never twice. */
import type { Problem } from '../model';
import { Refusal } from '../model';
import { ApiError, Unreachable } from './node/api';
import { base64, concat, unbase64 } from './bytes';
import { isHeld } from './chat-state';
import type { Chats } from './chats';
import { encodeReplyTo, encodeFileItem, type FileItem } from './content';
import { messageContent, messageId, pathOf } from './records';
import type { Sealer } from './e2ee/sealer';
import type { Session } from './session';
import type { Chat, Outgoing, OutgoingFile, Signed } from './store/documents';

/** The type of records whose encrypted content does not count as unread. */
const NOT_FOR_READING = 3;

/** How often to check whether the device's clock was corrected. */
const CLOCK_CHECK_MS = 30_000;

interface Sent {
  readonly hlc: string;
}

export type Outcome =
  /** Only failed messages are left. */
  | 'done'
  /** The node does not answer. */
  | 'unreachable'
  /** The node accepts nothing now, or the device's clock is wrong: try again later. */
  | { readonly problem: Problem; readonly retryMs: number };

export class Outbox {
  constructor(
    private readonly session: Session,
    private readonly sealer: Sealer,
    private readonly chats: Chats,
  ) {}

  private get table() {
    return this.session.store.tables.outgoing;
  }

  /** Sends all waiting messages, in the order in which they were written. */
  async send(): Promise<Outcome> {
    for (const id of this.table.ids.peek()) {
      const outgoing = this.table.at(id).peek();
      if (!outgoing || outgoing.problem || isHeld(this.session.store.tables.chat.at(outgoing.chat).peek(), outgoing))
        continue;
      try {
        await this.sendOne(outgoing);
      } catch (e) {
        if (e instanceof Unreachable) return 'unreachable';
        const problem = problemOf(e, this.session.store.tables.network.at('current').peek()?.roster?.settings.quota);
        if (problem.code === 'clock') return { problem, retryMs: CLOCK_CHECK_MS };
        if (e instanceof ApiError && isRetryable(e)) return { problem, retryMs: e.retryAfterMs };
        await this.table.change(id, old => old && { ...old, problem });
      }
    }
    return 'done';
  }

  private async sendOne(outgoing: Outgoing): Promise<void> {
    const chat = this.session.store.tables.chat.at(outgoing.chat).peek();
    if (!chat) throw new Refusal({ code: 'not_member' });
    let { signed } = outgoing;
    let hlc = signed && (await this.sendAgain(signed));
    if (!hlc) {
      const fresh = await this.sign(chat, outgoing);
      // If another tab has signed the message first, its version is sent.
      const stored = await this.table.change(
        outgoing.id,
        old => old && (old.signed?.id === outgoing.signed?.id ? { ...old, signed: fresh } : old),
      );
      if (!stored) return;
      signed = stored.signed!;
      hlc = (await this.session.api.write<Sent>(signed.write)).hlc;
    }
    await this.keep(outgoing, signed!, hlc);
  }

  /** Resends a signed message. Returns its hlc if a node has it, undefined if it must be signed again. */
  private async sendAgain({ write, id }: Signed): Promise<string | undefined> {
    try {
      return (await this.session.api.write<Sent>(write)).hlc;
    } catch (e) {
      if (!(e instanceof ApiError && isOutdated(e))) throw e;
    }
    await this.session.api.node(true);
    try {
      // Another node may have received and forwarded it.
      return (await this.session.api.get<Sent>(`/records/${id}`)).hlc;
    } catch (e) {
      if (e instanceof ApiError && e.code === 'not_found') return undefined;
      throw e;
    }
  }

  private async sign(chat: Chat, { type, text, replyTo, plain, to, ...outgoing }: Outgoing): Promise<Signed> {
    await this.session.api.node(this.session.api.isClockWrong);
    if (this.session.api.isClockWrong) throw new Refusal({ code: 'clock', ms: this.session.api.clockErrorMs });
    const file = outgoing.file && (await this.sendFile(chat, outgoing.id, outgoing.file, plain));
    const control = concat(
      unbase64(outgoing.control),
      encodeReplyTo(replyTo),
      file ? encodeFileItem(file) : new Uint8Array(),
    );
    const sealed = await this.sealer.seal(chat, { type, text, control }, plain, to);
    const message = sealed
      ? { msg_type: type === 0 ? 0 : NOT_FOR_READING, text: '', control: sealed.control }
      : { msg_type: type, text, control };
    const bytes = messageContent({ ...message, chat_id: chat.id, kind: chat.kind, peer: chat.peer });
    const body = { ...message, control: message.control.length > 0 ? base64(message.control) : undefined };
    const write = await this.session.api.prepare('POST', `${pathOf(chat)}/messages`, body, 'message', bytes);
    const id = messageId(this.session.self, write.ts, bytes);
    return { write, id, control: base64(control), encrypted: sealed !== undefined, sealedFor: sealed?.sealedFor };
  }

  /** Sends the parts of a file, which must precede its message. */
  private async sendFile(chat: Chat, id: string, file: OutgoingFile, plain: boolean): Promise<FileItem> {
    // A trial encryption, to fail before the upload if the message cannot be encrypted.
    await this.sealer.seal(chat, { type: 0, text: '', control: new Uint8Array() }, plain);
    return (await import('./files')).sendParts(this.session, chat, id, file);
  }

  /** Moves a sent message from the outbox to the chat's history. */
  private async keep({ id: local, chat, type, text, to }: Outgoing, signed: Signed, hlc: string): Promise<void> {
    const {
      write: { ts },
      id,
      control,
      encrypted,
      sealedFor,
    } = signed;
    if (!to) this.sealer.accepted(chat, ts);
    const message = { id, author: this.session.self, ts, hlc, type, text, control, encrypted, sealedFor, local };
    await this.session.store.addMessages(chat, [message]);
    await this.chats.received(chat, [message], false);
    for (const answer of this.table.ids.peek()) {
      if (this.table.at(answer).peek()?.replyTo === local)
        await this.table.change(answer, old => old && { ...old, replyTo: id });
    }
    await this.table.change(local, () => undefined);
  }
}

/** Whether a request must be signed again. */
const isOutdated = ({ code }: ApiError): boolean => code === 'stale_timestamp' || code === 'wrong_node';

/** Whether the same request can succeed later. */
export const isRetryable = (e: ApiError): boolean =>
  isOutdated(e) || ['rate_limited', 'overloaded', 'unavailable', 'store_timeout', 'internal'].includes(e.code);

export const isTemporary = (e: unknown): boolean =>
  e instanceof Unreachable || (e instanceof ApiError && isRetryable(e));

/** What the node says in `detail` when it refuses a write for lack of space. */
const DISK_FULL = 'the disk is nearly full';

/**
 * Converts an error to a problem that the page can show.
 * @param quota the user's quota in bytes, for errors of messages
 */
export function problemOf(e: unknown, quota = 0): Problem {
  if (e instanceof Refusal) return e.problem;
  if (e instanceof Unreachable) return { code: 'offline' };
  if (!(e instanceof ApiError)) return { code: 'refused', detail: String(e) };
  switch (e.code) {
    case 'rate_limited':
    case 'overloaded':
      return { code: 'busy', until: Date.now() + e.retryAfterMs };
    case 'unavailable':
      return { code: e.detail.includes(DISK_FULL) ? 'node_full' : 'node_unavailable' };
    case 'store_timeout':
      return { code: 'node_unavailable' };
    case 'not_member':
    case 'not_admin':
    case 'group_busy':
    case 'group_frozen':
    case 'not_invited':
    case 'node_removed':
    case 'disk_low':
      return { code: e.code };
    case 'too_many_invitations':
      return { code: 'too_many_links' };
    case 'quota_exceeded':
      return { code: e.code, limit: quota };
    case 'stale_prev':
      return { code: 'group_changed' };
    default:
      return { code: 'refused', detail: e.detail, ...(e.requestId && { requestId: e.requestId }) };
  }
}
