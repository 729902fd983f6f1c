/** What the requests of a page share so that they work behind a load balancer, where each may reach another node. */
import type { Environment } from '../../base/environment';

/** How many own writes a request names, and how many ops that were events. */
const MAX_WRITES = 8;
const MAX_SEEN_OPS = 4;
/** By then every node has a record, by sync if gossip has lost it. */
const LIFETIME_MS = 30_000;
const TOKEN = /^[a-z0-9.]{1,128}$/;
const OP = 'member.';

interface Named {
  readonly token: string;
  readonly user?: string;
  readonly at: number;
}

export class Siblings {
  /** What the node has said last; undefined before its first answer. */
  exist: boolean | undefined;
  private chosen: string | undefined;
  private refused: string | undefined;
  /** The first node that has answered at this URL, until another one has. */
  private first: string | undefined;
  /** Whether several nodes have answered at this URL. */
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

  /** The peer id to sign for. Siblings accept each other's, so the page keeps one, and sees no change of node. */
  choose(answering: string): string {
    this.answered(answering);
    const known = this.chosen ?? this.remembered();
    return (this.chosen = this.exist && known && known !== this.refused ? known : answering);
  }

  answered(peer: string): void {
    this.isBalanced ||= (this.first ??= peer) !== peer;
  }

  /** Called when the page goes on at another URL. */
  forgetAnswers(): void {
    [this.first, this.isBalanced] = [undefined, false];
  }

  /** Called when a peer id is of no use any more. The next node that answers takes its place. */
  refuse(peer: string | undefined): void {
    this.refused = peer;
    if (this.chosen === peer) this.chosen = undefined;
  }

  /** Keeps the tokens of the header `X-Written`. */
  wrote(user: string, header: string): void {
    const tokens = header.split(',', MAX_WRITES).filter(token => TOKEN.test(token));
    this.writes = [...this.writes, ...tokens.map(token => ({ token, user, at: this.env.now() }))].slice(-MAX_WRITES);
  }

  /** The same for an op that one node has sent, since the next request may be about its group. */
  saw(op: string): void {
    if (this.exist && /^[0-9a-f]{64}$/.test(op))
      this.seenOps = [...this.seenOps, { token: OP + op, at: this.env.now() }].slice(-MAX_SEEN_OPS);
  }

  /** The header for a request of a user; empty for none. An op may let another key in. */
  written(user: string): string {
    const named = [...this.seenOps, ...this.writes].filter(
      one => Math.abs(this.env.now() - one.at) <= LIFETIME_MS && (one.user === user || one.token.startsWith(OP)),
    );
    return [...new Set(named.map(({ token }) => token))].join();
  }
}
