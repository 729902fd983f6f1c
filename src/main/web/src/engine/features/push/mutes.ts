/**
 * Uploads the muted chats and blocked people, for which nodes must send no push. Every device does so on behalf of the
 * user's offline devices.
 */
import type { Cancel } from '../../base/environment';
import { reportIfUnexpected } from '../../base/errors';
import { type Entry, Kind } from '../../protocol/shared-entries';
import { Api, hasCode } from '../../sync/node/api';
import { othersIn } from '../../sync/node/failover';
import type { Session } from '../../sync/session';
import { addressIn, chatIn } from '../devices/fields';

/** A node's limit on muted chats, and on blocked people. */
const MAX = 500;
const RETRY_MS = 30_000;

/** The body of `PUT /push`; undefined if the user has never muted or blocked. */
export function mutesIn(entries: readonly Entry[], { self, env, store }: Session): string | undefined {
  const all = entries
    .filter(({ kind }) => kind === Kind.muted || kind === Kind.blocked)
    .sort((a, b) => b.time - a.time);
  if (all.length === 0) return undefined;
  const muted = all
    .filter(({ kind, value }) => kind === Kind.muted && /^0000[0-7].{11}$/.test(value))
    .map(({ key, value }) => ({ chat_id: chatIn(key, self), until_ts: parseInt(value, 16) }))
    .filter(one => one.chat_id && one.until_ts > env.now());
  const keys = all.flatMap(({ kind, key, value }) => (kind === Kind.blocked && value === '01' && addressIn(key)) || []);
  // Only a person's current key can write.
  const blocked = [...new Set(keys.map(key => store.personMap.peek().currentKey(key)))];
  return JSON.stringify({ muted: muted.slice(0, MAX), blocked: blocked.slice(0, MAX) });
}

/** Uploads the mute list. For privacy, it skips a node at which the user has no push subscription. */
async function uploadMutes(api: Api, body: string): Promise<void> {
  try {
    const { subscriptions } = await api.get<{ subscriptions: unknown[] }>('/push');
    if (subscriptions.length > 0) await api.request('PUT', '/push', body);
  } catch (e) {
    // A node without push support responds with `unavailable`.
    if (!hasCode(e, 'unavailable')) throw e;
  }
}

/** Uploads the mute list to all nodes, since the user's other devices may have subscribed at any of them. */
export class MuteUploader {
  private body = '';
  /** The mute list last uploaded to each node, by URL. */
  private readonly uploaded = new Map<string, string>();
  private readonly busy = new Set<string>();
  private cancelRetry: Cancel | undefined;

  constructor(
    private readonly session: Session,
    private readonly end: AbortSignal,
  ) {
    end.addEventListener('abort', () => this.cancelRetry?.());
  }

  tell(entries: readonly Entry[]): void {
    this.body = mutesIn(entries, this.session) ?? '';
    if (this.body) this.uploadToAll();
  }

  private uploadToAll(): void {
    const { api, store } = this.session;
    const list = store.tables.nodes.at('current').peek();
    const home = list?.homeRemoved ? [] : [list && { url: api.base, peer: list.home }];
    for (const node of [...home, ...othersIn(list, api.base)])
      this.session.background(this.uploadToNode(api.forNode(node)));
  }

  /** Each node gets one request at a time. A node that hangs does not hold up the others. */
  private async uploadToNode(node: Api): Promise<void> {
    const { url } = node;
    if (this.busy.has(url)) return;
    this.busy.add(url);
    try {
      while (this.uploaded.get(url) !== this.body && !this.end.aborted) {
        const { body } = this;
        this.uploaded.delete(url);
        await uploadMutes(node, body);
        this.uploaded.set(url, body);
      }
    } catch (e) {
      reportIfUnexpected(this.session.env, e);
      this.cancelRetry?.();
      if (!this.end.aborted) this.cancelRetry = this.session.env.after(RETRY_MS, () => this.uploadToAll());
    } finally {
      this.busy.delete(url);
    }
  }
}
