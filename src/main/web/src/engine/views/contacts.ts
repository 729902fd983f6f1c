/**
 * The people whom the user knows: those with an accepted dialog, and the members of accepted groups. A group that is
 * listed only because a contact added the user makes no contacts, so trust does not spread from group to group.
 */
import { computed } from '@preact/signals';
import type { Address, ChatId } from '../../model';
import { makesContacts } from '../sync/chats';
import { computedFor, computedList } from '../base/signals';
import { isOwn } from '../store/persons';
import type { People } from '../sync/people';
import type { Session } from '../sync/session';

export class Contacts {
  private readonly acceptedPeer = computedFor(id =>
    this.tables.chat.getRequired(id).accepted ? this.tables.chat.getRequired(id).peer : undefined,
  );
  private readonly isJoined = computedFor(id => makesContacts(this.tables.chat.getRequired(id)));

  /** The groups whose members are contacts. */
  readonly groups = computedList(() => this.tables.chat.ids.value.filter(id => this.isJoined(id).value));

  /** The other members of the user's accepted groups. */
  readonly coMembers = computed(() => {
    const all = new Set(this.groups.value.flatMap(id => this.tables.members.get(id) ?? []));
    all.delete(this.session.self);
    return all;
  });

  private readonly peerList = computedList(() =>
    this.tables.chat.ids.value.flatMap(id => this.acceptedPeer(id).value ?? []),
  );
  private readonly peers = computed(() => new Set(this.peerList.value));

  /** All contacts, sorted by name, with unnamed ones last. */
  readonly all = computed(() => {
    const { compare } = new Intl.Collator();
    return [...new Set([...this.peers.value, ...this.coMembers.value])]
      .map(address => this.people.at(address).value)
      .filter(one => !isOwn(this.session, one.address) && !one.blocked && !one.replaced && !one.outside)
      .sort((a, b) => Number(!a.name) - Number(!b.name) || compare(a.name, b.name) || (a.address < b.address ? -1 : 1));
  });

  constructor(
    private readonly session: Session,
    private readonly people: People,
  ) {}

  private get tables() {
    return this.session.store.tables;
  }

  /** Whether somebody is known to the user, blocked or not. */
  has(address: Address): boolean {
    return this.coMembers.value.has(address) || this.peers.value.has(address);
  }

  groupsWith(address: Address): ChatId[] {
    return this.groups.value.filter(id => this.tables.members.get(id)?.includes(address));
  }
}
