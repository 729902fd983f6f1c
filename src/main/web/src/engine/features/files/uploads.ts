/** Uploads the files of outbox messages without blocking other messages. Runs only in the leader. */
import { effect, type ReadonlySignal, untracked } from '@preact/signals';
import { type Problem, Refusal } from '../../../model';
import { reportIfUnexpected } from '../../base/errors';
import { backOff } from '../../base/retry';
import { encryptedFiles } from '../../protocol/files/item';
import { isHeld } from '../../store/chat-state';
import type { Chat, Outgoing } from '../../store/documents';
import { bytesToSend, filesToSend, isEncrypted, needsUpload } from '../../store/messages/outgoing';
import type { Sealer } from '../../sync/e2ee/sealer';
import { ApiError, hasCode } from '../../sync/node/api';
import { isRemoval, isTemporary, problemOf } from '../../sync/node/problems';
import type { Session } from '../../sync/session';
import { SMALL_FILE_BYTES } from './connections';
import type { Encryptor } from './encryptor';
import type { FileApi, Transfer } from './file-api';
import type { StoredFiles } from './stored-files';
import { uploadFiles } from './upload-files';

/** The maximum number of consecutive restarts of an upload whose file record or hash list the node has lost. */
const RESTARTS = 3;

interface Parts {
  readonly session: Session;
  readonly api: FileApi;
  readonly held: StoredFiles;
  readonly encryptor: Encryptor;
  /** A separate instance from the outbox's `Sealer`, which remembers the chat keys that it has created. */
  readonly sealer: Sealer;
  readonly isLive: ReadonlySignal<boolean>;
  readonly largest: ReadonlySignal<number>;
  progress(message: string, bytes: number): void;
}

/** Small and large uploads have separate FIFO queues, which avoids head-of-line blocking. */
type Lane = 'small' | 'large';

const laneOf = (outgoing: Outgoing): Lane => (bytesToSend(outgoing) > SMALL_FILE_BYTES ? 'large' : 'small');

export class Uploads {
  private readonly running = new Map<Lane, { readonly id: string; readonly stop: AbortController }>();
  private isStopped = false;

  constructor(private readonly parts: Parts) {}

  private get tables() {
    return this.parts.session.store.tables;
  }

  /** Starts uploading, and returns a stop function. */
  start(): () => void {
    const stop = effect(() => this.schedule());
    return () => {
      stop();
      this.isStopped = true;
      this.running.forEach(({ stop }) => stop.abort());
    };
  }

  private schedule(): void {
    const { outgoing, chat } = this.tables;
    const waiting = outgoing
      .all()
      .filter(one => needsUpload(one) && !one.problem && !isHeld(chat.get(one.chat), one))
      .filter(one => !chat.get(one.chat)?.joinLost);
    const due = this.parts.isLive.value && !this.isStopped ? waiting : [];
    for (const { id, stop } of this.running.values()) if (!due.some(one => one.id === id)) stop.abort();
    for (const one of due) if (!this.running.has(laneOf(one))) untracked(() => this.begin(one));
  }

  private begin(outgoing: Outgoing): void {
    const [lane, stop] = [laneOf(outgoing), new AbortController()];
    this.running.set(lane, { id: outgoing.id, stop });
    const work = this.persist(outgoing.id, { isUrgent: lane === 'small', signal: stop.signal });
    this.parts.session.loop(work);
    // Back off if even the failure cannot be stored, to avoid a busy loop.
    void work
      .catch(() => backOff(this.parts.session.env, Infinity, stop.signal))
      .then(() => {
        this.running.delete(lane);
        this.schedule();
      });
  }

  /** Retries an upload until it succeeds or the node rejects it. */
  private async persist(id: string, transfer: Transfer): Promise<void> {
    const { signal } = transfer;
    const { outgoing } = this.tables;
    if (!isEncrypted(outgoing.peekRequired(id))) return this.parts.encryptor.settle(id);
    for (let failures = 0, restarts = 0; !signal.aborted; failures++) {
      try {
        await this.parts.session.activity.track(
          this.upload(outgoing.peekRequired(id), transfer, () => (failures = restarts = 0)),
        );
        return void (await outgoing.change(id, old => old && { ...old, uploaded: this.parts.session.env.now() }));
      } catch (e) {
        if (signal.aborted) return reportIfUnexpected(this.parts.session.env, e);
        const problem = this.problemOf(e);
        const isTransient = hasCode(e, 'no_file', 'list_missing')
          ? restarts++ < RESTARTS
          : this.isTransient(e, problem, id);
        if (!isTransient || problem.code === 'node_full')
          return void (await outgoing.change(id, old => old && { ...old, problem }));
        await backOff(this.parts.session.env, failures, signal, e instanceof ApiError ? e.retryAfterMs : 0);
      }
    }
  }

  /**
   * Whether an upload should be retried. As for texts, that includes a wrong clock and a node that has lost the user's
   * join.
   */
  private isTransient(e: unknown, { code }: Problem, id: string): boolean {
    const { chat, outgoing } = this.tables;
    const isMember = chat.at(outgoing.at(id).peek()?.chat ?? '').peek()?.role !== undefined;
    const isJoinLost = (hasCode(e, 'not_member') && isMember) || (hasCode(e, 'not_invited') && !isRemoval(e));
    return isTemporary(e) || code === 'clock' || isJoinLost;
  }

  private problemOf(e: unknown): Problem {
    if (hasCode(e, 'file_too_large')) return { code: 'file_too_large', limit: this.parts.largest.peek() };
    return problemOf(this.parts.session.env, e, this.tables.network.at('current').peek()?.roster?.settings.quota);
  }

  private async upload(outgoing: Outgoing, transfer: Transfer, advanced: () => void): Promise<void> {
    const { id } = outgoing;
    const files = filesToSend(outgoing) ?? [];
    const chat = await this.check(outgoing);
    // From now on the node may have records, which a cancel must withdraw.
    if (!(await this.tables.outgoing.change(id, old => (old && !old.announced ? { ...old, announced: true } : old))))
      return;
    const progress = (done: number): void => this.parts.progress(id, done);
    await uploadFiles(this.parts, chat, encryptedFiles(files), transfer, {
      isAnnounced: outgoing.announced === true,
      progress,
      advanced,
    });
  }

  /** Fails before the upload if the message could not be signed or encrypted after it. */
  private async check({ chat: id }: Outgoing): Promise<Chat> {
    const { api } = this.parts.session;
    const chat = this.tables.chat.at(id).peek();
    if (!chat) throw new Refusal({ code: 'not_member' });
    // The node may have been replaced, and records are signed for it.
    await api.node(true);
    await api.signingTime();
    await this.parts.sealer.audienceOf(chat);
    return chat;
  }
}
