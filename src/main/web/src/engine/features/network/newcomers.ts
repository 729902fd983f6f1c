/**
 * Fetches the names and keys of people who have just joined by a link. They publish them only after the join, and no
 * event tells the group or the link's maker about that.
 */
import type { Address } from '../../../model';
import type { Cancel } from '../../base/environment';
import { tolerate } from '../../base/errors';
import { keyOf } from '../../protocol/identity';
import { identityOf, type People } from '../../sync/people';
import type { Session } from '../../sync/session';

const FIRST_PAUSE_MS = 500;
const LAST_PAUSE_MS = 32_000;
/** As many as one request can ask for. Whoever is left out is fetched with their first message. */
const MAX_AWAITED = 256;

export class Newcomers {
  private readonly awaited = new Set<Address>();
  private cancelTimer: Cancel | undefined;
  private pauseMs = FIRST_PAUSE_MS;

  constructor(
    private readonly session: Session,
    private readonly people: People,
    private readonly end: AbortSignal,
  ) {
    end.addEventListener('abort', () => this.cancelTimer?.());
  }

  expect(newcomer: Address): void {
    if (this.awaited.size >= MAX_AWAITED) return;
    this.awaited.add(newcomer);
    // Many joins in a row share one request, and don't put it off.
    if (this.cancelTimer === undefined || this.pauseMs > FIRST_PAUSE_MS) this.askIn(FIRST_PAUSE_MS);
  }

  private askIn(ms: number): void {
    this.cancelTimer?.();
    this.pauseMs = ms;
    if (!this.end.aborted) this.cancelTimer = this.session.env.after(ms, () => this.session.background(this.ask()));
  }

  private async ask(): Promise<void> {
    this.cancelTimer = undefined;
    await this.people.askAll([...this.awaited], 0).catch(tolerate(this.session.env));
    const { person } = this.session.store.tables;
    for (const one of this.awaited) if (keyOf(identityOf(person.at(one).peek()))) this.awaited.delete(one);
    if (this.cancelTimer !== undefined) return;
    if (this.pauseMs >= LAST_PAUSE_MS) this.awaited.clear();
    if (this.awaited.size > 0) this.askIn(2 * this.pauseMs);
  }
}
