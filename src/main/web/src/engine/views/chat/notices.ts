import type { Message } from '../../../model';
import { computedList } from '../../base/signals';
import { timeOf } from '../../protocol/records';
import { missingPeriods } from '../../store/coverage';
import type { Message as Stored } from '../../store/documents';
import type { ChatScope, Parts } from './scope';

/** The lines of a timeline that are not messages, such as membership changes and expired periods. */
export class Notices {
  /** The other readers who have replaced their public key. */
  private readonly resetBy = computedList(() => {
    const { store, self } = this.parts.session;
    const { peer } = this.scope.peek();
    const readers = peer ? [peer] : this.scope.view.members.value.map(({ person }) => person.address);
    return readers.filter(one => one !== self && store.tables.person.get(one)?.keyChanged);
  });

  constructor(
    private readonly scope: ChatScope,
    private readonly parts: Pick<Parts, 'conversation' | 'group' | 'people' | 'session'>,
  ) {}

  /** Returns the notices for the period of the visible messages, unsorted. */
  among(stored: readonly Stored[]): Message[] {
    const deletedAt = this.scope.deletedAt.value;
    // A blocked user's membership changes stay visible, since they determine who can read. Their titles and other
    // content are hidden.
    const events = (
      this.parts.group?.events(
        stored[0]?.hlc,
        this.scope.view.earlier.value === 'end',
        this.scope.view.later.value ? (stored.at(-1)?.hlc ?? '0') : undefined,
      ) ?? this.renaming(stored)
    ).filter(
      ({ author, content, time }) =>
        time > deletedAt &&
        (!['title', 'picture', 'description', 'pins'].includes(content.type) || !this.scope.isHidden(author.address)),
    );
    return [...events, ...[...this.expired(stored), ...this.resets(stored)].filter(({ time }) => time > deletedAt)];
  }

  /**
   * Returns a notice for each period whose messages may have expired unfetched, if it concerns the chat and the window.
   */
  private expired(stored: readonly Stored[]): Message[] {
    const { session, people } = this.parts;
    const { joined } = this.scope.peek();
    const first = (this.scope.view.earlier.value === 'end' ? [stored[0]?.hlc, joined] : [stored[0]?.hlc]).flatMap(
      hlc => hlc ?? [],
    );
    const last = this.scope.view.later.value ? timeOf(stored.at(-1)?.hlc ?? '0') : Infinity;
    return missingPeriods(session.store)
      .filter(({ to }) => first.some(hlc => timeOf(hlc) < to) && to <= last)
      .map(period => ({
        id: `expired-${period.to}`,
        author: people.at(session.self).value,
        own: false,
        time: period.to,
        content: { type: 'expired', ...period },
        encrypted: false,
      }));
  }

  /** Returns a notice for each reader's change of encryption key that was seen within the window's time range. */
  private resets(stored: readonly Stored[]): Message[] {
    if (!stored[0]) return [];
    const [first, last] = [timeOf(stored[0].hlc), this.scope.view.later.value ? timeOf(stored.at(-1)!.hlc) : Infinity];
    return this.resetBy.value.flatMap((address): Message | [] => {
      const time = this.parts.session.store.tables.person.get(address)!.keyChanged!;
      const author = this.parts.people.at(address).value;
      const line = { id: `reset-${address}`, author, own: false, time, encrypted: false };
      return first < time && time <= last ? { ...line, content: { type: 'reset' } } : [];
    });
  }

  private renaming(stored: readonly Stored[]): Message[] {
    const { peer } = this.parts.conversation.value;
    const former = peer && this.parts.session.store.tables.person.get(peer.address)?.formerName;
    if (!former || !stored[0] || former.until < timeOf(stored[0].hlc)) return [];
    const content = { type: 'renamed', from: former.name, to: peer.name } as const;
    return [{ id: `renamed-${former.until}`, author: peer, own: false, time: former.until, content, encrypted: false }];
  }
}
