/**
 * Re-uploads the records that a node has lost, for example in a restore from a backup: the local ops, the user's own
 * recent messages, and the deletes in her groups if she is an admin. Runs only in the leader tab.
 */
import type { ChatId, MessageId, Time } from '../../model';
import { utf8 } from '../base/bytes';
import { type Cancel, withJitter } from '../base/environment';
import { reportOrRethrow, tolerate } from '../base/errors';
import { append, chunks } from '../base/lists';
import { computedList } from '../base/signals';
import { DAY, MINUTE } from '../base/time';
import { filesOf, TEXT } from '../protocol/content';
import { type EncryptedFile, encryptedFiles } from '../protocol/files/item';
import type { Op } from '../protocol/group';
import { isSigned, opsToReupload } from '../protocol/rules/reupload';
import { resolved } from '../protocol/rules/resolve';
import { require, type WireMessage } from '../protocol/wire';
import type { Group, NodeState, Outgoing } from '../store/documents';
import { filesToSend } from '../store/messages/outgoing';
import { eraseSigned, expireSigned, REUPLOAD_MS, signedCopyOf, signedSince } from '../store/signed';
import { ChatJobs } from './chat-jobs';
import type { Groups } from './groups';
import type { ErrorCode } from './node/api';
import type { Session } from './session';
import type { StatusBoard } from './status';

/** The node's batch limits for querying missing records and for re-uploading them. */
const MAX_ASKED = 2_000;
const MAX_ASKED_FILES = 256;
const MAX_RECORDS = 100;
const MAX_BYTES = 400_000;

/**
 * A node can lose records newer than the stored event cursor without causing a resync. So each connection checks the
 * records since the previous one, with this overlap.
 */
const OVERLAP_MS = 2 * MINUTE;

/**
 * The delay before a write is checked again. Behind a load balancer, the acknowledging node can fail while the stream
 * stays up.
 */
const CHECK_AFTER_WRITE_MS = MINUTE;

const INITIAL_BACKOFF_MS = 2_000;
const MAX_BACKOFF_MS = 10 * MINUTE;

/** The error codes after which a re-upload is not retried. */
const FINAL: readonly string[] = ['purged', 'erased', 'expired', 'malformed'] satisfies ErrorCode[];

/** How many messages of a chat are marked as not delivered. */
const MAX_MARKED = 200;

type Kind = 'ops' | 'messages' | 'files';

export interface OwnFile {
  readonly chat: ChatId;
  readonly item: EncryptedFile;
}

/** Starts to re-upload the files that are stored locally. Returns their chats, and calls `done` on completion. */
export type UploadAgain = (files: readonly OwnFile[], done: () => void) => Promise<ChatId[]>;

/** The records that one run checks: all of those in `chats`, and elsewhere those after `since`. */
interface Scope {
  readonly since: Time;
  readonly chats: ReadonlySet<ChatId>;
}

export class Reupload {
  private readonly jobs: ChatJobs;
  private readonly waiting: (() => void)[] = [];
  private readonly rejoined = computedList(() =>
    this.tables.chat.ids.value.filter(id => this.tables.chat.getRequired(id).isHandBackDue),
  );
  private pauseMs = INITIAL_BACKOFF_MS;
  private cancelCheck: Cancel | undefined;
  private lastRun: Time = 0;

  constructor(
    private readonly session: Session,
    private readonly board: StatusBoard,
    private readonly groups: Groups,
    private readonly uploadAgain: UploadAgain,
    end: AbortSignal,
  ) {
    this.jobs = new ChatJobs(session, end, () => this.run());
    const stop = this.rejoined.subscribe(ids => ids.length > 0 && this.runSoon());
    end.addEventListener('abort', () => {
      stop();
      this.cancelCheck?.();
    });
  }

  private get tables() {
    return this.session.store.tables;
  }

  /** Starts a run, and resolves once the ops are re-uploaded or the run has failed. */
  opsReuploaded(): Promise<void> {
    this.pauseMs = INITIAL_BACKOFF_MS;
    return new Promise(resolve => {
      this.waiting.push(resolve);
      this.runSoon();
    });
  }

  /** Retries rejected re-uploads, which new ops may have authorized. */
  retry(): void {
    if (this.tables.node.at('current').peek()?.unreturned?.length) this.runSoon();
  }

  /** Called when a node has acknowledged a message of the user. */
  wrote(outgoing: Outgoing): void {
    // A run checks only the files of sent texts, but a node can also lose files while their text is in the outbox.
    if (filesToSend(outgoing) && outgoing.time <= this.lastRun) this.runSoon();
    if (!this.session.api.siblings.isBalanced) return;
    this.cancelCheck ??= this.session.env.after(CHECK_AFTER_WRITE_MS, () => {
      this.cancelCheck = undefined;
      this.runSoon();
    });
  }

  /** Schedules a run. One job covers all chats, so that their requests are batched. */
  private runSoon(): void {
    this.jobs.run('all');
  }

  /** Checks for lost records, and re-uploads them. Returns the delay in milliseconds until a retry. */
  private async run(): Promise<number | undefined> {
    const { env, store } = this.session;
    const waiting = this.waiting.splice(0);
    const node = this.tables.node.at('current').peek();
    // Skip the run when offline, since the next connection starts one anyway.
    if (!node || (waiting.length === 0 && !this.board.isLive.peek())) return undefined;
    this.lastRun = env.now();
    const began = env.clock.earliestNow();
    const rejoined = this.rejoined.peek();
    const scope = { since: node.checkedUpTo ?? 0, chats: new Set([...(node.unreturned ?? []), ...rejoined]) };
    try {
      const refused = await this.reuploadOps(scope).finally(() => waiting.forEach(resolve => resolve()));
      await expireSigned(store.db, began - REUPLOAD_MS);
      const unreturned = [...new Set([...refused, ...(await this.reuploadMessages(scope))])];
      const isSame = (old: NodeState): boolean => old.epoch === node.epoch && old.servedBy === node.servedBy;
      await this.tables.node.change('current', old =>
        old && isSame(old) ? { ...old, checkedUpTo: began - OVERLAP_MS, unreturned } : old,
      );
      for (const id of rejoined) await this.tables.chat.change(id, old => old && { ...old, isHandBackDue: undefined });
      if (unreturned.length === 0) return undefined;
    } catch (e) {
      reportOrRethrow(env, e);
    }
    this.pauseMs = Math.min(MAX_BACKOFF_MS, 2 * this.pauseMs);
    return withJitter(this.pauseMs, env.random);
  }

  /** Re-uploads missing ops. Returns the chats with temporarily rejected ones. */
  private async reuploadOps({ since, chats }: Scope): Promise<ChatId[]> {
    const roster = this.tables.network.at('current').peek()?.roster;
    const isDue = (id: ChatId): boolean => {
      const { peer, lastOp = 0 } = this.tables.chat.peekRequired(id);
      return !peer && (lastOp >= since || chats.has(id));
    };
    const groups = new Map<ChatId, Group['ops']>();
    // The roster comes first, since it authorizes everything else in the network.
    for (const id of [...(roster ? [roster.id] : []), ...this.tables.chat.ids.peek().filter(isDue)])
      groups.set(id, (await this.tables.group.read(id))?.ops ?? []);
    const asked = [...groups].flatMap(([id, ops]) =>
      ops.filter(op => isSigned(op) && (op.ts >= since || chats.has(id))),
    );
    const missing = await this.missing(
      'ops',
      asked.map(({ op_id }) => op_id),
    );
    const isAdminOf = (ops: readonly Op[]): boolean => resolved(ops)?.admins.includes(this.session.self) === true;
    const refused: ChatId[] = [];
    for (const [id, ops] of groups) {
      if (!ops.some(({ op_id }) => missing.has(op_id))) continue;
      const units = opsToReupload(ops, missing, isAdminOf(ops));
      const answers = await this.post(
        'ops',
        units.map(unit => unit.map(op => ({ ...op, chat_id: id }))),
      );
      if ([...answers.values()].some(code => code && !FINAL.includes(code))) refused.push(id);
      if (this.tables.chat.at(id).peek()?.joinLost) await this.groups.refresh(id).catch(tolerate(this.session.env));
    }
    return refused;
  }

  /** Re-uploads missing messages and files. Returns the chats in which some are still missing. */
  private async reuploadMessages({ since, chats }: Scope): Promise<ChatId[]> {
    const { db } = this.session.store;
    const asked: Pick<WireMessage, 'msg_id' | 'chat_id' | 'author'>[] = [];
    const files: OwnFile[] = [];
    for await (const page of signedSince(db, chats.size > 0 ? 0 : since)) {
      const wires = page
        .map(({ wire }) => wire)
        .filter(wire => (wire.ts >= since || chats.has(wire.chat_id)) && this.mayPost(wire));
      asked.push(...wires.map(({ msg_id, chat_id, author }) => ({ msg_id, chat_id, author })));
      files.push(...(await Promise.all(wires.map(wire => this.filesOf(wire)))).flat());
    }
    const missing = await this.missing(
      'messages',
      asked.map(({ msg_id }) => msg_id),
    );
    const refused = new Set<MessageId>();
    for (const ids of chunks(
      asked.map(({ msg_id }) => msg_id).filter(id => missing.has(id)),
      MAX_RECORDS,
    ))
      for (const id of await this.reuploadCopies(ids)) refused.add(id);
    await this.markUndelivered(
      asked.filter(({ author }) => author === this.session.self),
      refused,
    );
    const lost = await this.missing(
      'files',
      files.map(({ item }) => item.id),
    );
    const uploading = await this.uploadAgain(
      files.filter(({ item }) => lost.has(item.id)),
      () => this.runSoon(),
    );
    return [...asked.filter(({ msg_id }) => refused.has(msg_id)).map(({ chat_id }) => chat_id), ...uploading];
  }

  private mayPost({ chat_id, author }: WireMessage): boolean {
    const { peer, role } = this.tables.chat.at(chat_id).peek() ?? {};
    return author === this.session.self ? !!(peer ?? role) : role === 'admin';
  }

  /** The files of a text, unless the nodes have deleted them by now. */
  private async filesOf({ chat_id: chat, msg_id: id, msg_type: type, ts }: WireMessage): Promise<OwnFile[]> {
    const { fileDays } = this.board.status.peek();
    if (type !== TEXT || (fileDays && ts <= this.session.env.now() - fileDays * DAY)) return [];
    const message = await this.session.store.db.message(this.tables.chat.requiredNumber(chat), id);
    return encryptedFiles(message ? filesOf(message) : []).map(item => ({ chat, item }));
  }

  /** Re-uploads signed copies of messages. Returns the ids of temporarily rejected ones. */
  private async reuploadCopies(ids: readonly MessageId[]): Promise<MessageId[]> {
    const { db } = this.session.store;
    // Read the copies as late as possible, since the user may have deleted a text meanwhile.
    const copies = (await Promise.all(ids.map(id => signedCopyOf(db, id)))).flatMap(copy => copy ?? []);
    for (const { wire, withdraws = [] } of copies) {
      const { id, kind, peer } = this.tables.chat.peekRequired(wire.chat_id);
      for (const file of withdraws) await this.tables.withdrawal.change(file, () => ({ id, kind, peer }));
    }
    const answers = await this.post(
      'messages',
      copies.map(({ wire }) => [wire]),
    );
    const final = ids.filter(id => FINAL.includes(answers.get(id) ?? ''));
    if (final.length > 0) await db.write(write => eraseSigned(write, final));
    return ids.filter(id => answers.get(id) && !final.includes(id));
  }

  private async markUndelivered(
    asked: readonly Pick<WireMessage, 'msg_id' | 'chat_id'>[],
    refused: ReadonlySet<MessageId>,
  ) {
    const { chat } = this.tables;
    const byChat = new Map<ChatId, MessageId[]>();
    for (const { msg_id, chat_id } of asked) append(byChat, chat_id, msg_id);
    for (const [id, ids] of byChat) {
      const known = chat.peekRequired(id).undelivered ?? [];
      const now = [...known.filter(one => !ids.includes(one)), ...ids.filter(one => refused.has(one))].slice(
        -MAX_MARKED,
      );
      if (now.join() !== known.join()) await chat.change(id, old => old && { ...old, undelivered: now });
    }
  }

  private async missing(kind: Kind, ids: readonly string[]): Promise<Set<string>> {
    const missing = new Set<string>();
    for (const some of chunks(ids, kind === 'files' ? MAX_ASKED_FILES : MAX_ASKED)) {
      const answer = await this.session.api.post<Record<Kind, string[]>>('/records/missing', { [kind]: some });
      require(Array.isArray(answer[kind]), 'a list of ids');
      for (const id of answer[kind].slice(0, some.length)) missing.add(id);
    }
    return missing;
  }

  /**
   * Posts records, and returns each one's error code; undefined on success.
   * @param units groups of records that must be sent in the same request
   */
  private async post(kind: Kind, units: readonly (readonly object[])[]): Promise<Map<string, string | undefined>> {
    const answers = new Map<string, string | undefined>();
    for (const records of inRequests(units)) {
      const { results } = await this.session.api.post<{ results: { id: string; status: string; code?: string }[] }>(
        '/records',
        { [kind]: records },
      );
      require(Array.isArray(results) && results.length === records.length, 'a result for each record');
      for (const { id, status, code = 'refused' } of results) answers.set(id, status === 'rejected' ? code : undefined);
    }
    return answers;
  }
}

function inRequests(units: readonly (readonly object[])[]): object[][] {
  const requests: object[][] = [];
  let bytes = 0;
  for (const unit of units) {
    const length = utf8(JSON.stringify(unit)).length;
    const last = requests.at(-1);
    const fits = last && last.length + unit.length <= MAX_RECORDS && bytes + length <= MAX_BYTES;
    if (fits) last.push(...unit);
    else requests.push([...unit]);
    bytes = fits ? bytes + length : length;
  }
  return requests;
}
