/** The people whom the user knows. */
import { computed } from '@preact/signals';
import type { Address, ChatId } from '../../model';
import { membersOf } from '../group';
import type { Groups } from '../groups';
import type { People } from '../people';
import type { Session } from '../session';

export class Contacts {
  readonly all = computed(() => {
    const { chat } = this.session.store.tables;
    const known = chat.ids.value.flatMap(id =>
      chat.get(id)!.accepted ? (chat.get(id)!.peer ?? this.membersOf(id)) : [],
    );
    return [...new Set(known)]
      .filter(address => address !== this.session.self)
      .map(address => this.people.at(address).value)
      .filter(({ blocked }) => !blocked)
      .sort((a, b) => a.name.localeCompare(b.name));
  });

  constructor(
    private readonly session: Session,
    private readonly people: People,
    private readonly groups: Groups,
  ) {}

  groupsWith(address: Address): ChatId[] {
    return this.session.store.tables.chat.ids.value.filter(id => this.membersOf(id).includes(address));
  }

  private membersOf(id: ChatId): Address[] {
    const { chat, group } = this.session.store.tables;
    const { kind, accepted, role } = chat.get(id)!;
    const ops = kind === 'group' && accepted && role && group.get(id)?.ops;
    const state = ops && this.groups.resolve(ops);
    return state ? [...membersOf(state).keys()] : [];
  }
}
