/** Notices who is out of the private network. The node's word is only the reason to look at the signed ops. */
import { computed, effect } from '@preact/signals';
import { type Address, Refusal } from '../../../model';
import type { Cancel } from '../../base/environment';
import type { User } from '../../user';
import { changesOf, verifyRoster } from '../../sync/roster';
import type { KeyChanges } from '../../protocol/rules/key-changes';

/** No event tells of changes in the roster. */
const CHECK_ALL_MS = 5 * 60_000;
const FRESH_MS = 10_000;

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
      const changes = await verifyRoster(this.user);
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

  /**
   * What the roster's ops on this device say, and the cursor after them. They are fetched if the device has none. There
   * is no cursor without a roster, or if the device cannot follow it: then `goneAmong` must make up for that.
   */
  async stored(): Promise<{ readonly changes?: KeyChanges; readonly cursor?: string }> {
    const { network, groups, session } = this.user;
    const id = network.roster?.id;
    if (!id) return {};
    if (!(await session.store.tables.group.read(id)))
      await this.verify().catch(e => (e instanceof Refusal ? undefined : Promise.reject(e)));
    const { ops = [], cursor } = (await session.store.tables.group.read(id)) ?? {};
    const state = groups.resolve(ops);
    return state ? { changes: changesOf(id, state, ops), cursor: cursor || undefined } : {};
  }

  /** Those of these people whom the node calls gone, or whom earlier ops have shown to be out. */
  async goneAmong(people: readonly Address[]): Promise<Address[]> {
    if (!this.user.network.roster) return [];
    await this.user.network.departures.check(people);
    return people.filter(one => this.known(one)?.out || this.known(one)?.outside);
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
