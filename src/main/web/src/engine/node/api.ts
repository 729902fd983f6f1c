/** Signed requests to one node. */
import { type Access, Refusal } from '../../model';
import { utf8 } from '../bytes';
import { type RecordKind, type Signable, signingString } from '../records';
import type { Signature, Signer } from '../signing';

const TIMEOUT_MS = 20_000;
/** The node accepts signatures that are up to 30 seconds old. */
const MAX_CLOCK_ERROR_MS = 20_000;
/**
 * The largest clock correction, enough for a missed change to daylight saving time. It is limited because a dishonest
 * node could keep requests dated in the future and replay them later.
 */
const MAX_CORRECTION_MS = 2 * 3_600_000;

export interface NodeInfo {
  readonly peer_id: string;
  readonly version: string;
  readonly access?: Access;
  readonly message_days?: number;
  readonly file_days?: number;
  readonly largest_file?: number;
  readonly limits: { readonly [name: string]: number };
  readonly network: { readonly catching_up: boolean; readonly peers?: readonly Peer[] };
}

interface Peer {
  readonly peer_id: string;
  readonly sync: readonly { readonly domain: string; readonly equal_ms_ago: number | null }[];
}

/** The node refused a request. */
export class ApiError extends Error {
  constructor(
    readonly status: number,
    readonly code: string,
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

export interface OpResult {
  readonly op_id: string;
  readonly status: 'accepted' | 'committed' | 'known' | 'rejected';
  readonly hlc?: string;
  readonly code?: string;
  /** With `stale_prev`: the ops of links and nodes that the op must name too. */
  readonly unseen?: readonly string[];
}

/** No node answered. */
export class Unreachable extends Error {}

/** A signed write. It is idempotent: if it is sent again, the node stores it only once. */
export interface SignedWrite extends Signature {
  readonly method: 'POST' | 'PUT' | 'DELETE';
  readonly path: string;
  readonly body: string;
  readonly ts: number;
  readonly node: string;
}

/** The body of a request that is no JSON, with its BLAKE3 hash. */
interface Binary {
  readonly bytes: Uint8Array;
  readonly digest: Uint8Array;
}

export class Api {
  private info: Promise<NodeInfo> | undefined;
  private clockError = 0;

  /** @param base the node's base URL. Paths are appended to it, and are signed without it. */
  constructor(
    readonly base: string,
    readonly signer: Signer,
  ) {}

  /** How far this device's clock is behind that of the node, in milliseconds. */
  get clockErrorMs(): number {
    return this.clockError;
  }

  get isClockWrong(): boolean {
    return Math.abs(this.clockError) > MAX_CLOCK_ERROR_MS;
  }

  /** The node's info, cached unless `fresh`. */
  node(fresh = false): Promise<NodeInfo> {
    if (!this.info || fresh) {
      const asked = this.ask();
      this.info = asked;
      asked.catch(() => {
        if (this.info === asked) this.info = undefined;
      });
    }
    return this.info;
  }

  private async ask(): Promise<NodeInfo> {
    const sent = Date.now();
    const response = await this.fetch('/node', {});
    const date = Date.parse(response.headers.get('date') ?? '');
    // The Date header has a resolution of one second.
    if (date) this.clockError = Math.abs(date - sent) < 2_000 ? 0 : date + 500 - (sent + Date.now()) / 2;
    return jsonOf(response);
  }

  /** Sends a signed GET. It is signed with the node's time, unless the clocks differ by more than two hours. */
  async get<T>(path: string): Promise<T> {
    return jsonOf(await this.request('GET', path));
  }

  /** Sends a signed POST whose body is not itself a record. */
  async post<T>(path: string, body: unknown): Promise<T> {
    return jsonOf(await this.request('POST', path, JSON.stringify(body)));
  }

  /** Sends a signed request; resolves when the headers of the response have arrived. */
  async request(
    method: 'GET' | SignedWrite['method'],
    path: string,
    body: string | Binary = '',
    init: RequestInit = {},
  ): Promise<Response> {
    for (let attempt = 0; ; attempt++) {
      const { peer_id: node } = await this.node(attempt > 0);
      const correction = Math.max(-MAX_CORRECTION_MS, Math.min(this.clockError, MAX_CORRECTION_MS));
      const ts = Math.round(Date.now() + correction);
      const signature = await this.sign(
        { method, path, ...(typeof body === 'string' ? { body: utf8(body) } : { digest: body.digest }) },
        ts,
        node,
      );
      try {
        return await this.fetch(path, {
          method,
          body: typeof body === 'string' ? body || null : (body.bytes as BufferSource),
          ...init,
          headers: { ...this.headers({ ...signature, ts, node }, body), ...init.headers },
        });
      } catch (e) {
        const outdated = e instanceof ApiError && (e.code === 'wrong_node' || e.code === 'stale_timestamp');
        if (!outdated) throw e;
        if (attempt > 0) throw correction === this.clockError ? e : new Refusal({ code: 'clock', ms: this.clockError });
      }
    }
  }

  /**
   * Signs a record, which every node will verify. It uses this device's time, never the node's.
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
    const { peer_id: node } = await this.node();
    const ts = Math.max(Date.now(), replacedTs + 1);
    const signature = await this.sign({ record, content }, ts, node);
    return { ...signature, method, path, body: body === undefined ? '' : JSON.stringify(body), ts, node };
  }

  async write<T>(write: SignedWrite): Promise<T> {
    const init = { method: write.method, body: write.body || null, headers: this.headers(write, write.body) };
    return jsonOf(await this.fetch(write.path, init));
  }

  /** Creates a signature. Group ops need it directly, because their signature is in the body. */
  sign(signed: Signable, ts: number, node: string): Promise<Signature> {
    return this.signer.sign(signingString(signed, this.signer.address, ts, node));
  }

  private headers(signed: Signature & { ts: number; node: string }, body: string | Binary): Record<string, string> {
    return {
      'X-User': this.signer.address,
      'X-Ts': String(signed.ts),
      'X-Node': signed.node,
      'X-Sig': signed.sig,
      'X-Sig-Version': String(signed.sig_version),
      ...(body && { 'Content-Type': typeof body === 'string' ? 'application/json' : 'application/octet-stream' }),
    };
  }

  private async fetch(path: string, init: RequestInit): Promise<Response> {
    let response: Response;
    try {
      response = await fetch(this.base.replace(/\/$/, '') + path, {
        cache: 'no-store',
        credentials: 'omit',
        redirect: 'error',
        signal: AbortSignal.timeout(TIMEOUT_MS),
        ...init,
      });
    } catch (e) {
      throw new Unreachable(`no answer to ${init.method ?? 'GET'} ${path.split('?')[0]}`, { cause: e });
    }
    if (response.ok) return response;
    throw await errorOf(response);
  }
}

/** The connection can break after the status has arrived. */
const jsonOf = <T>(response: Response): Promise<T> =>
  response
    .json()
    .catch(cause => Promise.reject(cause instanceof SyntaxError ? cause : new Unreachable('broken off', { cause })));

async function errorOf(response: Response): Promise<ApiError | Unreachable> {
  const problem = await response.json().catch(() => ({}));
  // An error without a code comes from a proxy.
  if (typeof problem.code !== 'string') return new Unreachable(`a status of ${response.status}`);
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
