/** Ensures that the node has the user's identity, and reports if another device has replaced the encryption key. */
import type { Cancel } from '../base/environment';
import { ApiError, hasCode, Unreachable } from './node/api';
import { isRetryable, problemOf } from './node/problems';
import type { OwnIdentity } from './own-identity';
import type { Session } from './session';
import type { StatusBoard } from './status';

const CHECK_AGAIN_MS = 5_000;

export class IdentityWatch {
  private cancelTimer: Cancel | undefined;

  constructor(
    private readonly session: Session,
    private readonly identity: OwnIdentity,
    private readonly board: StatusBoard,
    private readonly end: AbortSignal,
  ) {
    end.addEventListener('abort', () => this.cancelTimer?.());
  }

  check(): void {
    this.session.background(this.checked());
  }

  /** Called for an event about the user's identity. One of the replay needs no check, since going live makes one. */
  changed(): void {
    if (this.board.isListening.peek()) this.check();
  }

  /** Starts the identity check of a new account; undefined for any other. */
  checkedIfNew(): Promise<void> | undefined {
    return this.identity.isNew ? this.checked() : undefined;
  }

  /** Called after each refusal while the user waits for approval. */
  introduce(): void {
    this.session.background(this.identity.introduce());
  }

  /** Checks the identity, and retries after any failure: nobody can message the user until the key is published. */
  async checked(): Promise<void> {
    this.cancelTimer?.();
    try {
      this.board.report('keys', await this.identity.check());
      if (this.identity.isPostponed) this.checkIn(CHECK_AGAIN_MS);
    } catch (e) {
      this.checkIn(e instanceof ApiError && isRetryable(e) ? e.retryAfterMs : CHECK_AGAIN_MS);
      // Connection and access errors are reported by the event stream instead.
      if (!(e instanceof Unreachable) && !hasCode(e, 'not_invited'))
        this.board.report('keys', problemOf(this.session.env, e));
    }
  }

  private checkIn(ms: number): void {
    this.cancelTimer?.();
    if (!this.end.aborted)
      this.cancelTimer = this.session.env.after(ms, () => this.board.isLive.peek() && this.check());
  }
}
