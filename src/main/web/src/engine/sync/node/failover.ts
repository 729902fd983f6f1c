/**
 * Failover: uses the home node, which serves the web client, while it works, and otherwise another known node. Runs
 * only in the leader.
 */
import { blake3 } from '@noble/hashes/blake3.js';
import { computed, effect } from '@preact/signals';
import type { Time } from '../../../model';
import { hex, utf8 } from '../../base/bytes';
import { timeoutSignal, within } from '../../base/environment';
import { reportIfUnexpected, required, tolerate } from '../../base/errors';
import { Queue } from '../../base/queue';
import { retryWhileDue } from '../../base/retry';
import type { NetworkState, WireNode } from '../network';
import type { Session } from '../session';
import type { KnownNode, NodeList } from '../../store/documents';
import { ApiError, type NodeInfo, Unreachable } from './api';
import { Siblings } from './siblings';

/** The backoff for retrying the home node is a quarter of its downtime so far, within these limits. */
const [MIN_BACKOFF_MS, MAX_BACKOFF_MS] = [15_000, 300_000];
/**
 * The hedging delay: if the current node has not responded by then, the others are probed too, and the first response
 * wins.
 */
export const HEAD_START_MS = 1_500;
const PROBE_MS = 10_000;

/** The failover candidates: the home node's new URL, and the other nodes. */
export function othersIn(list: NodeList | undefined, base: string): KnownNode[] {
  if (!list) return [];
  const renamed = list.newUrl && !list.homeRemoved ? [{ url: list.newUrl, peer: list.home }] : [];
  return [...renamed, ...list.nodes.filter(({ url, peer }) => peer !== list.home && url !== base)];
}

/** The base URL for links and for a move: that of the node in use, and never a former one. */
export const publicUrlOf = ({ api, store }: Session): string => {
  const list = store.tables.nodes.get('current');
  return list?.away?.url ?? list?.newUrl ?? api.base;
};

/** Whether an error warrants a failover. A rejection of the user does not, since other nodes would respond alike. */
const isFailure = (e: unknown): boolean => !(e instanceof ApiError) || e.status >= 500 || e.code === 'wrong_node';

export class Failover {
  private checking: Promise<void> | undefined;
  private readonly learning = new Queue();

  private triedHome = 0;

  constructor(
    private readonly session: Session,
    private readonly network: NetworkState,
    private readonly end: AbortSignal,
  ) {}

  private get table() {
    return this.session.store.tables.nodes;
  }

  private get list(): NodeList | undefined {
    return this.table.at('current').peek();
  }

  private get others(): KnownNode[] {
    return othersIn(this.list, this.session.api.base);
  }

  /**
   * Probes other nodes whenever a request is slow or fails, and calls `switched` after a failover. Returns a stop
   * function.
   */
  start(switched: () => void): () => void {
    const peer = computed(() => this.table.get('current')?.away?.peer);
    const listedUrl = computed(() => this.network.nodes.value?.find(node => node.this)?.url);
    let last = peer.peek();
    const stops = [
      effect(() => {
        if (peer.value !== last) queueMicrotask(switched);
        last = peer.value;
      }),
      this.network.nodes.subscribe(nodes => nodes && this.learn(() => this.learnRoster(nodes))),
      listedUrl.subscribe(url => url && this.learn(() => this.checkForNewUrl(url))),
      retryWhileDue(
        this.session,
        computed(() => peer.value !== undefined),
        () => this.tryHome(),
      ),
    ];
    this.session.api.onSlow = () => this.session.background(this.check());
    return () => stops.forEach(stop => stop());
  }

  failed(e: unknown): void {
    if (isFailure(e)) this.session.background(this.check());
  }

  /**
   * Handles each response of the current node to `GET /node`. Fails if the client has switched to another node instead.
   */
  async answered(info: NodeInfo): Promise<void> {
    const { api } = this.session;
    if (api.isAway) return;
    if (this.others.length > 0 && !this.isHome(info.peer_id)) await this.check();
    if (api.isAway) throw new Unreachable('another node has the address');
    this.learn(() => this.learnNewUrl(info));
    if (info.access !== 'private' && !this.network.roster) this.learn(() => this.learnSetting(info));
  }

  /** Whether a peer is the home node, or its replacement according to the roster. */
  private isHome(peer: string): boolean {
    const { network, home, homeRemoved, nodes } = required(this.list, 'nodes');
    if (network === undefined) return true;
    return peer === home ? !homeRemoved : nodes.some(one => one.peer === peer && one.url === this.session.api.base);
  }

  private check(): Promise<void> {
    return (this.checking ??= this.choose()
      .catch(tolerate(this.session.env))
      .finally(() => (this.checking = undefined)));
  }

  private async choose(): Promise<void> {
    const away = this.list?.away;
    const others = this.others.filter(({ peer }) => peer !== away?.peer);
    if (this.end.aborted || (!away && others.length === 0)) return;
    let works = false;
    const present = this.probe(away).then(
      () => void (works = true),
      e => (isFailure(e) ? Promise.reject(e) : void (works = true)),
    );
    await within(
      this.session.env,
      HEAD_START_MS,
      present.catch(() => undefined),
    );
    const candidates = works ? [] : away ? [undefined, ...others] : others;
    const chosen = await Promise.any([
      present.then(() => away),
      ...candidates.map(node => this.probe(node).then(() => node)),
    ]).catch(({ errors }: AggregateError) => {
      errors.forEach(e => reportIfUnexpected(this.session.env, e));
      return null;
    });
    if (chosen === null) return;

    if (chosen !== away) await this.use(chosen, away);
  }

  /**
   * Health check: fails unless a node has the expected peer id and serves the user. A removed node, or one without a
   * store, does not.
   * @param node undefined for the home node
   */
  private async probe(node: KnownNode | undefined): Promise<NodeInfo> {
    // Behind a load balancer a sibling may respond, as long as it accepts requests signed for the home node.
    const siblings = new Siblings(this.session.env, () => (this.list?.homeRemoved ? undefined : this.list?.home));
    const api = this.session.api.forNode(node, timeoutSignal(this.session.env, PROBE_MS), siblings);
    const expected = async (): Promise<NodeInfo> => {
      const info = await api.node();
      if (!node && !this.isHome(info.peer_id)) throw new Unreachable('another node has the address');
      return info;
    };
    const info = await expected();
    await api.get('/conversations?limit=1').finally(expected);
    return info;
  }

  /** Fails back to the home node if it is healthy and has caught up. Returns the delay until the next attempt. */
  private async tryHome(): Promise<number> {
    const { env } = this.session;
    const goneMs = this.triedHome - (this.list?.switched ?? 0);
    const pauseMs = Math.min(MAX_BACKOFF_MS, Math.max(MIN_BACKOFF_MS, goneMs / 4));
    const waitedMs = Math.abs(env.now() - this.triedHome);
    if (waitedMs < pauseMs) return pauseMs - waitedMs;
    this.triedHome = env.now();
    const info = await this.probe(undefined).catch(tolerate(env));
    const away = this.list?.away;
    if (away && info && !info.network.catching_up) await this.use(undefined, away);
    return pauseMs;
  }

  /** Switches to a node, unless the client has already left `from`, or the roster has removed that node. */
  private async use(node: KnownNode | undefined, from: NodeList['away']): Promise<void> {
    if (!from) this.triedHome = this.session.env.now();
    await this.table.change('current', old =>
      old && old.away?.peer === from?.peer ? withNode(old, node, this.session.api.base, this.session.env.now()) : old,
    );
  }

  /** Serializes updates of the node list. A failed update is retried after the node's next response. */
  private learn(work: () => Promise<void>): void {
    // A hosted page needs its session, which reaches no other origin. Its failover is the application's load balancer.
    if (this.session.env.hosted) return;
    this.session.activity.track(this.learning.run(work)).catch(tolerate(this.session.env));
  }

  /**
   * A node announces its new URL once it has a certificate for it, which may be long after the client has connected.
   */
  private async checkForNewUrl(listed: string): Promise<void> {
    const { api } = this.session;
    if (api.isAway || !api.base.startsWith('https:') || api.base.startsWith(listed)) return;
    // A refresh through the session's own client would delay all of its requests by a round trip.
    await this.learnNewUrl(await api.forNode(undefined, this.end).node());
  }

  /** Only the home node is trusted for its new URL, since a move sends the user's keys there. */
  private async learnNewUrl(info: NodeInfo): Promise<void> {
    const { api, env } = this.session;
    const newUrl = info.former_urls && (await (await import('./node-list')).newUrlIn(env, info, api.base));
    if (newUrl === this.list?.newUrl || api.isAway) return;
    await this.table.change('current', old => ({ home: info.peer_id, nodes: [], ...old, newUrl }));
  }

  /**
   * In an open network only the home node's list of nodes is trusted, since that node already serves the client's code.
   */
  private async learnSetting({ peer_id: home, other_nodes: listed }: NodeInfo): Promise<void> {
    if (!listed?.length && !this.list) return;
    const { configuredNodes } = await import('./node-list');
    if (!this.session.api.isAway) await this.keep({ home, nodes: configuredNodes(listed, this.session.api.base) });
  }

  /** A node's list of other nodes is only a hint to verify the signed records again. */
  private async learnRoster(claimed: readonly WireNode[]): Promise<void> {
    const { api } = this.session;
    const network = this.network.roster?.id;
    const peer = api.isAway ? required(this.list, 'nodes').home : (await api.node()).peer_id;
    // A removed node could claim the peer id of another one.
    const home = this.list?.homeRemoved && !this.isHome(peer) ? this.list.home : peer;
    const said = JSON.stringify([network, home, claimed.map(({ address, url }) => [address, url])]);
    const claim = hex(blake3(utf8(said)));
    if (!network || claim === this.list?.claim) return;
    if (!this.list && !claimed.some(node => node.url && node.peer_id !== home)) return;
    const { verifiedNodes } = await import('./node-list');
    const known = this.list?.network === network ? this.list.nodes : [];
    const { isWhole, ...verified } = await verifiedNodes(this.session, network, home, known);
    await this.keep({ network, home, ...verified, claim: isWhole ? claim : undefined });
  }

  private async keep(learned: Omit<NodeList, 'newUrl' | 'away' | 'switched'>): Promise<void> {
    const { base } = this.session.api;
    const merge = (old: NodeList | undefined): NodeList => {
      const list = { ...learned, newUrl: old?.newUrl, away: old?.away, switched: old?.switched };
      const others = othersIn(list, base);
      const stays = others.find(({ peer }) => peer === list.away?.peer);
      if (stays) return stays.url === list.away?.url ? list : withNode(list, stays, base, this.session.env.now());
      // A node that was removed is left at once, even if no other one answers yet.
      if (list.homeRemoved && others.length > 0) return withNode(list, others[0], base, this.session.env.now());
      return list.away ? withNode(list, undefined, base, this.session.env.now()) : list;
    };
    if (JSON.stringify(merge(this.list)) !== JSON.stringify(this.list)) await this.table.change('current', merge);
  }
}

/** Returns the node list with another current node; undefined means the home node. */
function withNode(list: NodeList, node: KnownNode | undefined, base: string, switched: Time): NodeList {
  if (!node) return { ...list, away: undefined, switched };
  if (!othersIn(list, base).some(({ peer }) => peer === node.peer)) return list;
  return { ...list, away: { url: node.url, peer: node.peer }, switched };
}
