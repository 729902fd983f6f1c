/**
 * Session consistency behind a load balancer, where each request may reach another sibling: a stable peer id to sign
 * for, and read-your-writes tokens.
 */
import type { Environment } from '../../base/environment';

/** The maximum number of tokens per request: for the user's writes, and for ops received as events. */
const MAX_WRITES = 8;
const MAX_SEEN_OPS = 4;
/** The lifetime of a write token. By then every node has the record, by anti-entropy sync if gossip has missed it. */
const LIFETIME_MS = 30_000;
const TOKEN = /^[a-z0-9.]{1,128}$/;
const OP = 'member.';

interface Named {
  readonly token: string;
  readonly user?: string;
  readonly at: number;
}

export class Siblings {
  /** Whether the node has reported siblings; undefined before its first response. */
  exist: boolean | undefined;
  private chosen: string | undefined;
  private refused: string | undefined;
  /** The first node that has responded at this URL, until another one does. */
  private first: string | undefined;
  /** Whether several nodes have responded at this URL. */
  isBalanced = false;
  private writes: Named[] = [];
  private seenOps: Named[] = [];

  /** @param remembered the peer id that an earlier visit has signed for */
  constructor(
    private readonly env: Environment,
    readonly remembered: () => string | undefined = () => undefined,
  ) {}

  /** The last result of {@link choose}. */
  get lastChosen(): string | undefined {
    return this.chosen;
  }

  /** Returns the peer id to sign for. Siblings accept each other's ids, so the client sticks to one. */
  choose(answering: string): string {
    this.answered(answering);
    const known = this.chosen ?? this.remembered();
    return (this.chosen = this.exist && known && known !== this.refused ? known : answering);
  }

  answered(peer: string): void {
    this.isBalanced ||= (this.first ??= peer) !== peer;
  }

  /** Resets the load balancer detection, after a switch to another URL. */
  forgetAnswers(): void {
    [this.first, this.isBalanced] = [undefined, false];
  }

  /** Discards a peer id that is no longer accepted. That of the next responding node replaces it. */
  refuse(peer: string | undefined): void {
    this.refused = peer;
    if (this.chosen === peer) this.chosen = undefined;
  }

  /** Stores the read-your-writes tokens from the header `X-Written`. */
  wrote(user: string, header: string): void {
    const tokens = header.split(',', MAX_WRITES).filter(token => TOKEN.test(token));
    this.writes = [...this.writes, ...tokens.map(token => ({ token, user, at: this.env.now() }))].slice(-MAX_WRITES);
  }

  /** Stores a token for an op from an event, since the next request may concern its group and reach another sibling. */
  saw(op: string): void {
    if (this.exist && /^[0-9a-f]{64}$/.test(op))
      this.seenOps = [...this.seenOps, { token: OP + op, at: this.env.now() }].slice(-MAX_SEEN_OPS);
  }

  /**
   * The `X-Written` header for a user's request; empty for none. Op tokens apply to all keys, since an op may admit
   * another key.
   */
  written(user: string): string {
    const named = [...this.seenOps, ...this.writes].filter(
      one => Math.abs(this.env.now() - one.at) <= LIFETIME_MS && (one.user === user || one.token.startsWith(OP)),
    );
    return [...new Set(named.map(({ token }) => token))].join();
  }
}
