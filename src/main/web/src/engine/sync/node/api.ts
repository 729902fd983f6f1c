/**
 * The HTTP client for the current node. It authenticates requests by signing them with the user's key, corrects the
 * clock, and converts error responses to `ApiError`. Each tab has its own instances.
 */
import { signal } from '@preact/signals';
import { type Access, Refusal, type Time } from '../../../model';
import { childController } from '../../base/abort';
import { Activity } from '../../base/activity';
import { utf8 } from '../../base/bytes';
import { clocksOf, type Environment, timeoutSignal } from '../../base/environment';
import { ExpectedError } from '../../base/errors';
import { type RecordKind, type Signable, signingString } from '../../protocol/records';
import type { Signature, SignedWrite, Signer } from '../../protocol/signing';
import type { NodeAddress } from '../../store/documents';
import { isLoginChallenge } from './login';
import { Siblings } from './siblings';

const TIMEOUT_MS = 20_000;
const SLOW_MS = 2_500;
/** Two devices that a node accepts may differ by this much. */
const MAX_POSTDATING_MS = 60_000;
/** The number of attempts for a request that a load balancer may route to a better node. */
const BALANCER_ATTEMPTS = 3;
/** The number of attempts for an operator's request behind a load balancer, where only one node accepts it. */
const OPERATOR_ATTEMPTS = 24;

export interface NodeInfo {
  /** The peer id to sign for. With siblings it need not be that of the node that has answered. */
  readonly peer_id: string;
  readonly has_siblings?: boolean;
  /** The node's current and former URLs; set only if its URL has changed. */
  readonly url?: string;
  readonly former_urls?: readonly string[];
  readonly access?: Access;
  readonly message_days?: number;
  readonly file_days?: number;
  readonly largest_file?: number;
  readonly other_nodes?: readonly { readonly url: string; readonly peer_id: string }[];
  /** The number of connected peers. */
  readonly peers?: number;
  readonly network: { readonly catching_up: boolean };
}

/** The error codes on which the client branches. Nodes may send others too. */
export type ErrorCode =
  | 'disk_low'
  | 'erased'
  | 'expired'
  | 'file_too_large'
  | 'group_busy'
  | 'group_frozen'
  | 'group_full'
  | 'internal'
  | 'invitation_ended'
  | 'list_missing'
  | 'malformed'
  | 'moved_on'
  | 'no_file'
  | 'node_removed'
  | 'not_admin'
  | 'not_found'
  | 'not_invited'
  | 'not_member'
  | 'not_operator'
  | 'not_ready'
  | 'not_this_node'
  | 'overloaded'
  | 'piece_missing'
  | 'purged'
  | 'quota_exceeded'
  | 'rate_limited'
  | 'refused'
  | 'stale_prev'
  | 'stale_timestamp'
  | 'store_timeout'
  | 'unavailable'
  | 'validation'
  | 'wrong_node';

/** The node refused a request. */
export class ApiError extends ExpectedError {
  constructor(
    readonly status: number,
    readonly code: ErrorCode,
    /** The human-readable message. Code must not branch on it. */
    readonly detail: string,
    readonly retryAfterMs: number,
    readonly requestId: string | undefined,
    readonly results: readonly OpResult[],
    /** All members of the error response, including those that only some errors have. */
    readonly members: { readonly [name: string]: unknown } = {},
  ) {
    super(`${status} ${code}: ${detail}`);
  }
}

export const hasCode = (e: unknown, ...codes: ErrorCode[]): e is ApiError =>
  e instanceof ApiError && codes.includes(e.code);

export interface OpResult {
  readonly status: 'accepted' | 'committed' | 'replicated' | 'known' | 'rejected';
  readonly hlc?: string;
  readonly code?: ErrorCode;
  /** With `stale_prev`: the limited ops that the op must also reference. */
  readonly unseen?: readonly string[];
}

/** A request got no response from any node. */
export class Unreachable extends ExpectedError {}

/** The body of a request that is no JSON, with its BLAKE3 hash. */
interface Binary {
  readonly bytes: Uint8Array;
  readonly digest: Uint8Array;
}

type Outgoing = Omit<RequestInit, 'headers'> & {
  readonly headers?: Record<string, string>;
  /** The response of a long poll is late by design, so waiting for it is neither activity nor a sign of a slow node. */
  readonly isLongPoll?: boolean;
};

export class Api {
  /** The requests in progress. A stream counts until its headers have arrived. */
  readonly activity = new Activity();
  /** Called when a response is slow to arrive. */
  onSlow = (): void => undefined;
  private info: Promise<NodeInfo> | undefined;
  /** The peer id of the failover node that `info` describes. */
  private infoOf: string | undefined;
  private running = new AbortController();
  /** The timeouts of the requests that wait for a response, each with the time at which it began. */
  private readonly timeouts = new Map<AbortController, Time>();

  /**
   * @param base the base URL of the home node. Paths are appended to it, and are signed without it.
   * @param away returns the failover node in use, if any
   * @param end aborts all requests
   */
  constructor(
    readonly env: Environment,
    readonly base: string,
    readonly signer: Signer,
    private readonly away: () => NodeAddress | undefined = () => undefined,
    private readonly end?: AbortSignal,
    readonly siblings = new Siblings(env),
  ) {}

  /** The base URL of the node in use. */
  get url(): string {
    return this.away()?.url ?? this.base;
  }

  /** The peer id that the node in use had at an earlier visit. */
  get knownPeer(): string | undefined {
    return this.away()?.peer ?? this.siblings.remembered();
  }

  get isAway(): boolean {
    return this.away() !== undefined;
  }

  /** Returns a client for the same node that signs with another key. */
  signedBy(signer: Signer): Api {
    const api = new Api(this.env, this.base, signer, this.away, undefined, this.siblings);
    [api.info, api.infoOf] = [this.info, this.infoOf];
    return api;
  }

  /**
   * Returns a client for a node that need not be the one in use. It has its own clock, so that node's time does not become
   * the device's.
   * @param node undefined for the home node
   */
  forNode(node: NodeAddress | undefined, end?: AbortSignal, siblings?: Siblings): Api {
    const clocks = clocksOf(this.env.clock.deviceNow, this.env.monotonic);
    const env = { ...this.env, ...clocks, isLoginRequired: signal(false) };
    return new Api(env, this.base, this.signer, () => node, end, siblings);
  }

  /** Aborts the requests in flight, after a switch to another node. */
  abortRunning(): void {
    this.running.abort();
    this.running = new AbortController();
  }

  /** Lets the slow requests time out now, since their connections may have died while the page was suspended. */
  abortStalled(): void {
    for (const [timeout, began] of this.timeouts)
      if (Math.abs(this.env.clock.deviceNow() - began) > SLOW_MS) timeout.abort();
  }

  /** The node's info, cached unless `fresh`. */
  node(fresh = false): Promise<NodeInfo> {
    const peer = this.away()?.peer;
    if (!this.info || fresh || peer !== this.infoOf) {
      const asked = this.activity.track(this.ask(peer));
      this.infoOf = peer;
      this.info = asked;
      asked.catch(() => {
        if (this.info === asked) this.info = undefined;
      });
    }
    return this.info;
  }

  private async ask(expected: string | undefined): Promise<NodeInfo> {
    const info = await jsonOf<NodeInfo>(await this.fetch('/node', {}));
    this.siblings.exist = info.has_siblings === true;
    if (expected && info.peer_id !== expected && !this.siblings.exist)
      throw new Unreachable('another node has the address');
    return { ...info, peer_id: expected ?? this.siblings.choose(info.peer_id) };
  }

  /** Returns the corrected time for a record. Fails if the node would reject it. */
  async signingTime(): Promise<Time> {
    const { clock } = this.env;
    await this.node(clock.mayHaveJumped || !clock.isCorrectable);
    if (!clock.isCorrectable) throw clock.refusal();
    return clock.now();
  }

  /**
   * Returns the device's own time, for a record that the node must not date: it ends a role, or erases what came before it.
   * Fails if the node would reject that time.
   */
  async ownSigningTime(): Promise<Time> {
    const { clock } = this.env;
    await this.node(clock.mayHaveJumped || !clock.agrees);
    if (!clock.agrees) throw clock.refusal();
    return clock.deviceNow();
  }

  /** Sends a signed GET. */
  async get<T>(path: string): Promise<T> {
    return this.activity.track(jsonOf<T>(await this.request('GET', path)));
  }

  /** Sends a signed POST whose body is not itself a record. */
  async post<T>(path: string, body: unknown): Promise<T> {
    return this.activity.track(jsonOf<T>(await this.request('POST', path, JSON.stringify(body))));
  }

  /**
   * Sends a signed request; resolves when the headers of the response have arrived.
   * @param peer the peer id to try first, which saves asking for it
   */
  async request(
    method: 'GET' | SignedWrite['method'],
    path: string,
    body: string | Binary = '',
    init: Outgoing = {},
    peer?: string,
  ): Promise<Response> {
    for (let attempt = 0; ; attempt++) {
      const { url } = this;
      const node = attempt === 0 && peer ? peer : (await this.node(attempt > 0)).peer_id;
      const ts = this.env.now();
      const correction = path.startsWith('/events') && this.correctionHeader();
      const signature = await this.sign(
        { method, path, ...(typeof body === 'string' ? { body: utf8(body) } : { digest: body.digest }) },
        ts,
        node,
      );
      if (url !== this.url) throw new Unreachable('another node is in use now');
      try {
        return await this.fetch(path, {
          method,
          body: typeof body === 'string' ? body || null : (body.bytes as BufferSource),
          ...init,
          headers: { ...this.headers({ ...signature, ts, node }, body), ...correction, ...init.headers },
        });
      } catch (e) {
        if (attempt > 0 || !hasCode(e, 'wrong_node', 'stale_timestamp')) throw e;
      }
    }
  }

  /** Tells the node what was added to the device's clock, so that it can notice that its own is wrong. */
  private correctionHeader(): Record<string, string> {
    const { clock } = this.env;
    const skewMs = clock.skewMs.peek();
    return clock.isCorrectable && skewMs !== 0 ? { 'X-Clock-Correction': String(skewMs) } : {};
  }

  /**
   * Signs a record, which every node will verify.
   * @param replacedTs the signed time of a record that this one replaces; it is signed later than that
   */
  async prepare(
    method: SignedWrite['method'],
    path: string,
    body: unknown,
    record: RecordKind,
    content: Uint8Array,
    replacedTs = 0,
  ): Promise<SignedWrite> {
    const now = await this.signingTime();
    // The replaced record is from before a clock was put back. Waiting for its time would hold up the chat.
    if (replacedTs > now + MAX_POSTDATING_MS) throw new Refusal({ code: 'texts_ahead', ms: replacedTs - now });
    const ts = Math.max(now, replacedTs + 1);
    const { peer_id: node } = await this.node();
    const signature = await this.sign({ record, content }, ts, node);
    return { ...signature, method, path, body: body === undefined ? '' : JSON.stringify(body), ts, node };
  }

  /** Signs a write for the node in use, if it was signed for another. Its time stays, and so does the record's id. */
  async signAgain(write: SignedWrite, record: RecordKind, content: Uint8Array): Promise<SignedWrite> {
    const { peer_id: node } = await this.node();
    return node === write.node ? write : { ...write, ...(await this.sign({ record, content }, write.ts, node)), node };
  }

  async write<T>(write: SignedWrite, options?: Pick<RequestInit, 'keepalive'>): Promise<T> {
    const init = {
      ...options,
      method: write.method,
      body: write.body || null,
      headers: this.headers(write, write.body),
    };
    return this.activity.track(jsonOf<T>(await this.fetch(write.path, init)));
  }

  /** Creates a signature. Group ops need it directly, because their signature is in the body. */
  sign(signed: Signable, ts: number, node: string): Promise<Signature> {
    return this.signer.sign(signingString(signed, this.signer.address, ts, node));
  }

  private headers(signed: Signature & { ts: number; node: string }, body: string | Binary): Record<string, string> {
    const written = this.siblings.written(this.signer.address);
    return {
      'X-User': this.signer.address,
      'X-Ts': String(signed.ts),
      'X-Node': signed.node,
      'X-Sig': signed.sig,
      'X-Sig-Version': String(signed.sig_version),
      ...(written && { 'X-Written': written }),
      ...(body && { 'Content-Type': typeof body === 'string' ? 'application/json' : 'application/octet-stream' }),
    };
  }

  /** Sends a request. It has a timeout, unless the caller brings a signal of its own. */
  private async fetch(path: string, init: Outgoing): Promise<Response> {
    if (init.signal) return this.fetchBalanced(path, init, init.signal);
    const timeout = childController(timeoutSignal(this.env, TIMEOUT_MS));
    this.timeouts.set(timeout, this.env.clock.deviceNow());
    return this.fetchBalanced(path, init, timeout.signal).finally(() => this.timeouts.delete(timeout));
  }

  /** Repeats a request at once if a load balancer may choose another node for it. */
  private async fetchBalanced(path: string, init: Outgoing, own: AbortSignal): Promise<Response> {
    const { url } = this;
    const signal = firstOf(own, this.end ?? this.running.signal);
    for (let attempt = 1; ; attempt++) {
      try {
        const response = this.fetchOnce(path, { ...init, signal });
        return await (init.isLongPoll ? response : this.activity.track(response));
      } catch (e) {
        if (attempt < attemptsAfter(e, this.siblings.exist) && !signal.aborted && url === this.url) continue;
        if (hasCode(e, 'wrong_node', 'not_this_node')) {
          this.siblings.refuse(init.headers?.['X-Node']);
          this.info = undefined;
        }
        throw e;
      }
    }
  }

  private async fetchOnce(path: string, { isLongPoll, ...init }: Outgoing): Promise<Response> {
    const { clock } = this.env;
    const sent = clock.deviceNow();
    const isHome = !this.isAway && !this.env.isSelfHosted;
    const cancelTimer = isLongPoll ? undefined : this.env.after(SLOW_MS, this.onSlow);
    let response: Response;
    try {
      response = await fetch(this.url.replace(/\/$/, '') + path, {
        cache: 'no-store',
        redirect: 'manual',
        ...init,
      });
    } catch (e) {
      throw new Unreachable(`no answer to ${init.method ?? 'GET'} ${path.split('?')[0]}`, { cause: e });
    } finally {
      cancelTimer?.();
    }
    if (isLoginChallenge(response)) {
      // Cookies go only to the page's own origin, so no login helps with another node.
      if (isHome) this.env.isLoginRequired.value = true;
      void response.body?.cancel().catch(() => undefined);
      throw new Unreachable('a login is required');
    }
    // A host may let unsigned requests pass without a session, since other nodes send them too.
    if (response.ok && init.headers?.['X-Sig']) this.env.isLoginRequired.value = false;
    const written = response.headers.get('x-written');
    if (written) this.siblings.wrote(this.signer.address, written);
    const error = response.ok ? undefined : await errorOf(response);
    const isStale = hasCode(error, 'stale_timestamp');
    // Other responses may come from a cache.
    const date = (isStale || (!error && path === '/node')) && dateOf(response);
    if (date) clock.compare(sent, date);
    if (error) throw isStale && !clock.isCorrectable ? clock.refusal() : error;
    return response;
  }
}

/** The node's time; NaN if it is missing. A proxy may have put its own into `Date`. */
// oxlint-disable-next-line no-restricted-globals -- parsing reads no clock
const dateOf = ({ headers }: Response): Time => Date.parse(headers.get('x-date') ?? '');

/** A reverse proxy could not reach any node. */
class BadGateway extends Unreachable {}

/** The total number of attempts for a request that fails with this error. */
function attemptsAfter(e: unknown, hasSiblings: boolean | undefined): number {
  if (e instanceof BadGateway) return hasSiblings === false ? 1 : BALANCER_ATTEMPTS;
  if (!(e instanceof ApiError)) return hasSiblings ? BALANCER_ATTEMPTS : 1;
  if (e.code === 'not_this_node') return OPERATOR_ATTEMPTS;
  const isOfOneNode = hasCode(e, 'unavailable', 'not_ready', 'node_removed');
  return isOfOneNode && hasSiblings !== false ? BALANCER_ATTEMPTS : 1;
}

/** Like `AbortSignal.any`, which older browsers lack. There, a request to a node that hangs runs into its timeout. */
const firstOf = (own: AbortSignal, shared: AbortSignal): AbortSignal => AbortSignal.any?.([own, shared]) ?? own;

/**
 * Parses a response body. The connection can break after the headers, and a body that is not JSON comes from a proxy.
 */
export const jsonOf = <T>(response: Response): Promise<T> =>
  response.json().catch(cause => Promise.reject(new Unreachable('no whole answer', { cause })));

async function errorOf(response: Response): Promise<ApiError | Unreachable> {
  const problem = await response.json().catch(() => ({}));
  // An error without a code comes from a proxy.
  if (typeof problem?.code !== 'string')
    return new ([502, 503, 504].includes(response.status) ? BadGateway : Unreachable)(`a status of ${response.status}`);
  const seconds = Number(response.headers.get('retry-after')) || 1;
  const requestId = response.headers.get('x-request-id') ?? undefined;
  return new ApiError(
    response.status,
    problem.code,
    String(problem.detail ?? ''),
    seconds * 1000,
    requestId,
    problem.results ?? [],
    problem,
  );
}
