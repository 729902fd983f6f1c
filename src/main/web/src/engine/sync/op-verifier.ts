/**
 * Verifies op ids from a node before the user signs them: an op with a missing ancestor never takes effect. Only unknown
 * ancestors are downloaded, so a flood of joins adds no cost.
 */
import { type ChatId, Refusal } from '../../model';
import { keepValid } from '../base/pace';
import type { Op } from '../protocol/group';
import { checkOp, isHash, require, type WireOp } from '../protocol/wire';
import type { Api } from './node/api';

const PAGE = 500;
/** The number of op ids per request, which keeps the URL short. */
const IDS_PER_REQUEST = 50;
/** The number of attempts to fetch an op, which a sibling behind a load balancer may not have yet. */
const ATTEMPTS = 3;
/** Bounds the download, since a hostile node could send ancestors forever. */
const MAX_DOWNLOADED = 100_000;

export class OpVerifier {
  readonly downloaded: WireOp[] = [];
  private readonly ops: Map<string, Op>;
  private readonly visited = new Set<string>();

  /** @param known ops of the chat that are verified already */
  constructor(
    private readonly api: Api,
    private readonly chat: ChatId,
    known: readonly Op[],
  ) {
    this.ops = new Map(known.map(op => [op.op_id, op]));
  }

  /**
   * Fails unless the ids and all their ancestors are signed ops of the chat. The verifier is unusable after a failure.
   */
  async verify(ids: readonly string[]): Promise<void> {
    require(ids.every(isHash), 'op ids');
    let [limit, attempts] = [1, ATTEMPTS];
    for (let missing = this.walk(ids); missing.length > 0; missing = this.walk(missing)) {
      if (attempts === 0) throw new Refusal({ code: 'node_withholds' });
      if (this.downloaded.length > MAX_DOWNLOADED) throw new Refusal({ code: 'group_too_large' });
      const asked = missing.slice(0, IDS_PER_REQUEST);
      // Pages grow along a chain of unknown ops. Many ids at once are joins, whose ancestors are few.
      limit = asked.length === IDS_PER_REQUEST ? IDS_PER_REQUEST : Math.min(PAGE, Math.max(asked.length, 4 * limit));
      await this.download(asked, limit);
      attempts = asked.some(id => this.ops.has(id)) ? ATTEMPTS : attempts - 1;
    }
  }

  /** Follows ids to their ancestors, and returns those that are missing. */
  private walk(ids: readonly string[]): string[] {
    // The set grows while it is iterated.
    const reached = new Set(ids);
    for (const id of reached) {
      const op = this.ops.get(id);
      if (!op || this.visited.has(id)) continue;
      this.visited.add(id);
      op.prev?.forEach(ancestor => reached.add(ancestor));
    }
    return [...reached].filter(id => !this.ops.has(id));
  }

  private async download(ids: readonly string[], limit: number): Promise<void> {
    const { api, chat } = this;
    const { ops } = await api.get<{ ops: WireOp[] }>(`/groups/${chat}/ops?limit=${limit}&ancestors_of=${ids.join()}`);
    const unknown = ops.slice(0, limit).filter(({ op_id }) => !this.ops.has(op_id));
    for (const op of await keepValid(api.env, unknown, one => checkOp(one, chat))) {
      this.ops.set(op.op_id, op);
      this.downloaded.push(op);
    }
  }
}
