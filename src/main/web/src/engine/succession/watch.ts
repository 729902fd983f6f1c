/** Notices who is out of the private network. The node's word is only the reason to look at the signed ops. */
import { computed, effect } from '@preact/signals';
import type { Address } from '../../model';
import { type Cancel, within } from '../environment';
import { tolerate } from '../errors';
import type { User } from '../user';
import type { KeyChanges } from './rules';

/** No event tells of changes in the roster. */
const CHECK_ALL_MS = 5 * 60_000;
const FRESH_MS = 10_000;
/** The first look at a large roster takes longer than a message should wait. */
const PATIENCE_MS = 10_000;

export class RosterWatch {
  private running: Promise<unknown> = Promise.resolve();
  private queued: Promise<KeyChanges> | undefined;
  private verified = 0;

  constructor(private readonly user: User) {}

  private known(address: Address) {
    return this.user.session.store.tables.person.at(address).peek();
  }

  /** Looks at the roster's ops, with a request that starts after this call. */
  verify(): Promise<KeyChanges> {
    this.queued ??= this.running.then(async () => {
      this.queued = undefined;
      const changes = await (await import('./roster')).verifyRoster(this.user);
      this.verified = this.user.session.env.now();
      return changes;
    });
    this.running = this.queued.catch(() => undefined);
    return this.queued;
  }

  /** Updates what is known about some people, unless that was done within `maxAge`. */
  async check(people: readonly Address[], maxAge = FRESH_MS): Promise<void> {
    if (!this.user.network.roster) return;
    await this.user.network.departures.check(people, maxAge);
    const gone = people.flatMap(one => this.known(one) ?? []).filter(one => one.outside || one.out);
    const isNews = gone.some(({ outside, out }) => Boolean(outside) !== Boolean(out));
    if (isNews || (gone.length > 0 && Math.abs(this.user.session.env.now() - this.verified) >= maxAge))
      await this.verify();
  }

  /** The people who may get a key. If the ops cannot be checked, whoever the node calls gone gets none. */
  async withoutOut(people: readonly Address[]): Promise<Address[]> {
    if (!this.user.network.roster) return [...people];
    await this.user.network.departures.check(people);
    const checking = this.check(people).then(() => true, tolerate(this.user.session.env, false));
    const isChecked = await within(this.user.session.env, PATIENCE_MS, checking);
    return people.filter(one => !this.known(one)?.out && (isChecked || !this.known(one)?.outside));
  }

  /** Checks everybody the user knows: on each connection, with each new chat or person, and regularly. */
  start(): () => void {
    const { status, contacts, session, successors } = this.user;
    const { chat, network, person } = session.store.tables;
    const isDue = computed(() => status.value.state === 'live' && network.get('current')?.roster !== undefined);
    const size = computed(() => [chat.ids.value.length, person.ids.value.length, contacts.fellows.value.size].join());
    let cancelTimer: Cancel | undefined;
    let fellows: ReadonlySet<Address> = new Set();
    const checkAll = (): void => {
      // Whoever has just left the user's groups may be about to name a successor.
      const all = [...fellows, ...(fellows = contacts.fellows.peek()), ...successors.replaced.peek()];
      all.push(...chat.ids.peek().flatMap(id => chat.at(id).peek()!.peer ?? []));
      all.push(...person.ids.peek().filter(one => this.known(one)!.formerSelf ?? this.known(one)!.continuedAs));
      session.background(
        this.check(
          [...new Set(all)].filter(one => one !== session.self),
          0,
        ),
      );
      cancelTimer = session.env.after(CHECK_ALL_MS, checkAll);
    };
    return effect(() => {
      if (!isDue.value || !size.value) return undefined;
      // Many chats in a row share one check.
      cancelTimer = session.env.after(1_000, checkAll);
      return () => cancelTimer?.();
    });
  }
}
