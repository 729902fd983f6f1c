/** Posts chat keys to their readers. */
import type { Address, MessageId } from '../../../model';
import { concat } from '../../base/bytes';
import { type BoxToSeal, sleep } from '../../base/environment';
import { chunks } from '../../base/lists';
import { pacer } from '../../base/pace';
import { GRANT } from '../../protocol/content';
import type { ChatKey } from '../../protocol/e2ee/chat-key';
import { encodeGrant, grantInfo, MAX_SEEN } from '../../protocol/e2ee/grant';
import { sealBox } from '../../protocol/e2ee/hpke';
import { MAX_NAMED } from '../../protocol/records';
import type { ChatAddress } from '../../store/documents';
import { ApiError } from '../node/api';
import { postUnshown } from '../post';
import type { Session } from '../session';
import { type Audiences, isMovedOn, MAX_REFUSALS, type Snapshot } from './audiences';

/** For fewer boxes, starting a worker takes longer than sealing them. */
const MIN_BOXES_FOR_WORKER = 16;
/** A browser opens six connections to a node, and the event stream needs one. */
const PARALLEL_GRANTS = 4;
/** A longer wait for the node's rate limit is left to the outbox, which tells the user. */
const MAX_PAUSE_MS = 10_000;

interface Unposted {
  readonly to: readonly Address[];
  readonly control: Uint8Array;
}

export class GrantWriter {
  constructor(
    private readonly session: Session,
    private readonly audiences: Audiences,
  ) {}

  /**
   * Grants keys to those of the readers who have a public key, and returns the id of the last grant.
   * @param readers in ascending order
   * @param isStillRight whether the rest may be posted after the audience has changed; else it fails with `moved_on`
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
    for (let refusals = 0; left.length > 0;) {
      const batch = left.slice(0, PARALLEL_GRANTS);
      const results = await Promise.allSettled(batch.map(grant => this.post(chat, grant, audience)));
      const posted = results.flatMap(result => (result.status === 'fulfilled' ? result.value : []));
      const failure: unknown = results.find(result => result.status === 'rejected')?.reason;
      left = left.filter((_, i) => results[i]?.status !== 'fulfilled');
      last = posted.at(-1) ?? last;
      refusals = posted.length > 0 ? 0 : refusals + 1;
      if (!failure) continue;
      // Giving up would waste the grants so far, so it goes on after the refusals that pass.
      if (!(failure instanceof ApiError) || refusals >= MAX_REFUSALS) throw failure;
      const isShortPause = failure.code === 'rate_limited' && failure.retryAfterMs <= MAX_PAUSE_MS;
      if (isShortPause) await sleep(this.session.env, failure.retryAfterMs);
      else if (!isMovedOn(failure) || !isStillRight((audience = await this.catchUp(chat, failure)))) throw failure;
    }
    return last;
  }

  private async catchUp(chat: ChatAddress, refusal: ApiError): Promise<Snapshot> {
    await this.audiences.refresh(chat, refusal);
    return this.audiences.of(chat);
  }

  private async post(chat: ChatAddress, grant: Unposted, { conditions }: Snapshot): Promise<MessageId> {
    return (await postUnshown(this.session, chat, { msg_type: GRANT, text: '', ...grant }, { conditions })).msg_id;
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
    const boxes = chunks(await this.sealAll([...jobs.values()]), MAX_NAMED);
    return chunks([...jobs.keys()], MAX_NAMED).map((to, i) => ({
      to,
      control: encodeGrant({ seen, boxes: boxes[i]! }),
    }));
  }

  private async sealAll(jobs: readonly BoxToSeal[]): Promise<Uint8Array[]> {
    const { env } = this.session;
    const fromWorker = jobs.length >= MIN_BOXES_FOR_WORKER && (await env.sealInWorker(jobs));
    if (fromWorker) return fromWorker;
    const pause = pacer(env);
    const boxes: Uint8Array[] = [];
    for (const job of jobs) {
      boxes.push(await sealBox(job));
      await pause();
    }
    return boxes;
  }
}
