/**
 * Tracks the successors of replaced keys. A dialog belongs to two keys, so each key change starts a new one. These are
 * stored separately and only displayed as one, since an admin can still override an accepted successor.
 */
import { computed, type ReadonlySignal } from '@preact/signals';
import type { Address, ChatId, Time } from '../../../model';
import { required } from '../../base/errors';
import { append } from '../../base/lists';
import { computedFor, computedList } from '../../base/signals';
import { DAY } from '../../base/time';
import { dialogId } from '../../protocol/records';
import type { Succession } from '../../protocol/rules/key-changes';
import { wasOwn } from '../../store/persons';
import type { Session } from '../../sync/session';

/** How long a key that a lock-out has named stands in for its owner in her groups, while she awaits a link. */
const STAND_IN_MS = 30 * DAY;

const NONE: readonly string[] = [];

export class Successors {
  private readonly isFormer = computedFor(address => wasOwn(this.tables.person.get(address)));
  /** The user's earlier keys. */
  readonly former = computedList(() => this.tables.person.ids.value.filter(one => this.isFormer(one).value));
  private readonly hasSuccession = computedFor(address => this.tables.person.get(address)?.succession !== undefined);
  private readonly peerOf = computedFor(id => this.tables.chat.get(id)?.peer);

  /** The keys that were replaced. */
  readonly replaced = computedList(() => this.session.store.personMap.value.replaced);

  /** The dialog that should continue each dialog with a replaced key, and its peer. It may not exist yet. */
  readonly continuations: ReadonlySignal<ReadonlyMap<ChatId, { readonly id: ChatId; readonly peer: Address }>> =
    computed(() => {
      if (this.replaced.value.length + this.former.value.length === 0) return new Map();
      return new Map(
        this.tables.chat.ids.value.flatMap(old => {
          const oldPeer = this.peerOf(old).value;
          const peer = oldPeer && this.accepted(oldPeer);
          const id = peer && this.dialogWith(peer).value;
          return id && id !== old ? [[old, { id, peer }] as const] : [];
        }),
      );
    });

  private readonly dialogWith = computedFor(peer => dialogId(this.session.self, peer));

  private readonly earlierDialogs = computed(() => {
    const all = new Map<ChatId, ChatId[]>();
    for (const [old, { id }] of this.continuations.value) append(all, id, old);
    return all;
  });

  /** The newer dialog under which a dialog is shown in the chat list, if any. */
  readonly continuedIn = computedFor((old): ChatId | undefined => {
    const id = this.continuations.value.get(old)?.id;
    return id && this.peerOf(id).value && id;
  });

  /** The dialogs that a dialog continues. */
  readonly earlier = computedFor<readonly ChatId[]>((id, old = NONE) => {
    const now = this.earlierDialogs.value.get(id) ?? NONE;
    return now.join() === old.join() ? old : now;
  });

  /** The predecessor of a key. */
  readonly before = computedFor(address => this.replaced.value.find(old => this.of(old)?.next === address));

  constructor(private readonly session: Pick<Session, 'self' | 'store'>) {}

  private get tables() {
    return this.session.store.tables;
  }

  of(address: Address): Succession | undefined {
    return this.hasSuccession(address).value ? this.tables.person.getRequired(address).succession : undefined;
  }

  /** Returns the old key that has named a key in a lock-out, unless that has become its next key. Reactive. */
  lockedKeyNaming(key: Address): Address | undefined {
    return this.replaced.value.find(old => {
      const { next, named } = required(this.of(old), 'succession');
      return next !== key && named?.includes(key);
    });
  }

  /** Whether the owner of a locked key is still expected to return with the key that her lock-out has named. */
  awaitsLink(old: Address): boolean {
    const { next, time } = required(this.of(old), 'succession');
    return !next && this.session.store.env.now() - time < STAND_IN_MS;
  }

  /** Returns the retired keys that have neither a next key nor a live replacement link. Reactive. */
  withoutLink(clock: { isBefore(time: Time): boolean }): Address[] {
    const all = this.replaced.value;
    const rivals = new Set(all.flatMap(old => required(this.of(old), 'succession').rivals));
    return all.filter(old => {
      const { next, linkExpires = 0 } = required(this.of(old), 'succession');
      const isSettled = next || rivals.has(old) || this.tables.person.getRequired(old).isLockOutDismissed;
      return !isSettled && !clock.isBefore(linkExpires);
    });
  }

  /** Whether dialogs continue with a key's successor. A cosigned one needs no tap, unless the user had verified the key. */
  isAccepted(old: Address): boolean {
    if (this.former.value.includes(old)) return true;
    const { next, isCosigned } = this.of(old) ?? {};
    if (next === undefined) return false;
    const { continuedAs, checked } = this.tables.person.getRequired(old);
    return continuedAs === next || (isCosigned === true && !checked);
  }

  /** Returns a key and its chain of successors, whether or not the user has accepted them. */
  chain(address: Address): Address[] {
    return this.session.store.personMap.value.chain(address);
  }

  /** The newest key of a person that the user has accepted. */
  private accepted(address: Address): Address {
    if (this.former.value.includes(address)) return this.session.self;
    const chain = this.chain(address);
    return chain.find(one => !this.isAccepted(one)) ?? address;
  }
}
