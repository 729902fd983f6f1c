/**
 * Distributes chat keys: encrypts them for each reader with HPKE, in a Web Worker if there are many, and posts the key
 * grants.
 */
import type { Address, MessageId } from '../../../model';
import { concat } from '../../base/bytes';
import { type BoxToSeal, sleep } from '../../base/environment';
import { required } from '../../base/errors';
import { chunks } from '../../base/lists';
import { pacer } from '../../base/pace';
import { Queue } from '../../base/queue';
import { GRANT } from '../../protocol/content';
import type { ChatKey } from '../../protocol/e2ee/chat-key';
import { encodeGrant, grantInfo, MAX_SEEN } from '../../protocol/e2ee/grant';
import { sealBox } from '../../protocol/e2ee/hpke';
import { MAX_NAMED } from '../../protocol/records';
import type { ChatAddress } from '../../store/documents';
import { ApiError, Unreachable } from '../node/api';
import { postUnshown } from '../post';
import type { Session } from '../session';
import { type Audiences, isPreconditionFailure, MAX_REFUSALS, type Snapshot } from './audiences';

/** For fewer recipients, starting a Web Worker takes longer than encrypting on the main thread. */
const MIN_BOXES_FOR_WORKER = 16;
/** The batch size after a failure. On a slow link, all grants together can exceed the timeout of a request. */
const SMALL_BATCH = 4;
/** The longest backoff for the node's rate limit. Longer waits are left to the outbox, which informs the user. */
const MAX_BACKOFF_MS = 10_000;

interface Unposted {
  readonly to: readonly Address[];
  /** The encoded grant, once it is encrypted for all recipients. */
  readonly control: Promise<Uint8Array>;
}

export class GrantWriter {
  constructor(
    private readonly session: Session,
    private readonly audiences: Audiences,
  ) {}

  /**
   * Grants keys to the readers who have a public key, and returns the id of the last grant. Each grant is posted as
   * soon as it is encrypted.
   * @param readers in ascending order
   * @param isStillRight whether to continue after the audience has changed; otherwise it fails with `moved_on`
   */
  async grant(
    chat: ChatAddress,
    keys: readonly ChatKey[],
    readers: readonly Address[],
    audience: Snapshot,
    isStillRight: (audience: Snapshot) => boolean,
  ): Promise<MessageId | undefined> {
    let left = await this.seal(chat, keys, readers, audience.removals.slice(0, MAX_SEEN));
    let last: MessageId | undefined;
    for (let refusals = 0, size = left.length; left.length > 0;) {
      const batch = left.slice(0, size);
      const results = await Promise.allSettled(batch.map(grant => this.post(chat, grant, audience)));
      const posted = results.flatMap(result => (result.status === 'fulfilled' ? result.value : []));
      const failure: unknown = results.find(result => result.status === 'rejected')?.reason;
      left = left.filter((_, i) => results[i]?.status !== 'fulfilled');
      last = posted.at(-1) ?? last;
      refusals = posted.length > 0 ? 0 : refusals + 1;
      if (!failure) continue;
      if (
        batch.length > SMALL_BATCH &&
        (failure instanceof Unreachable || (failure instanceof ApiError && !isPreconditionFailure(failure)))
      ) {
        size = SMALL_BATCH;
        continue;
      }
      // Retry after transient rejections, since giving up would waste the grants posted so far.
      if (!(failure instanceof ApiError) || refusals >= MAX_REFUSALS) throw failure;
      const isShortPause = failure.code === 'rate_limited' && failure.retryAfterMs <= MAX_BACKOFF_MS;
      if (isShortPause) await sleep(this.session.env, failure.retryAfterMs);
      else if (!isPreconditionFailure(failure) || !isStillRight((audience = await this.catchUp(chat, failure))))
        throw failure;
    }
    return last;
  }

  private async catchUp(chat: ChatAddress, refusal: ApiError): Promise<Snapshot> {
    await this.audiences.refresh(chat, refusal);
    return this.audiences.of(chat);
  }

  private async post(chat: ChatAddress, grant: Unposted, { conditions }: Snapshot): Promise<MessageId> {
    const fields = { msg_type: GRANT, text: '', to: grant.to, control: await grant.control };
    return (await postUnshown(this.session, chat, fields, { conditions })).msg_id;
  }

  private async seal(
    { id }: ChatAddress,
    keys: readonly ChatKey[],
    readers: readonly Address[],
    seen: readonly string[],
  ): Promise<Unposted[]> {
    const { env, self } = this.session;
    const content = concat(...keys.map(({ bytes }) => bytes));
    const pause = pacer(env);
    const jobs = new Map<Address, BoxToSeal>();
    for (const reader of readers) {
      const publicKey = this.audiences.publicKeyOf(reader);
      if (publicKey)
        jobs.set(reader, { publicKey, info: grantInfo({ chat: id, author: self }, reader, seen), content });
      await pause();
    }
    const batches = chunks([...jobs.values()], MAX_NAMED);
    const fromWorker = jobs.size >= MIN_BOXES_FOR_WORKER ? env.sealInWorker(batches) : [];
    const queue = new Queue();
    return chunks([...jobs.keys()], MAX_NAMED).map((to, i) => ({
      to,
      control: queue.run(async () =>
        encodeGrant({
          seen,
          boxes: (await fromWorker[i]) ?? (await this.sealHere(required(batches[i], 'batch'), pause)),
        }),
      ),
    }));
  }

  private async sealHere(jobs: readonly BoxToSeal[], pause: () => Promise<void>): Promise<Uint8Array[]> {
    const boxes: Uint8Array[] = [];
    for (const job of jobs) {
      boxes.push(await sealBox(job));
      await pause();
    }
    return boxes;
  }
}
