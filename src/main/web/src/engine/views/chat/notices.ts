import { computed } from '@preact/signals';
import type { Message } from '../../../model';
import { computedList } from '../../base/signals';
import { isMisleading } from '../../protocol/names';
import { timeOf } from '../../protocol/records';
import { missingPeriods } from '../../store/coverage';
import type { Message as Stored } from '../../store/documents';
import type { ChatScope, Parts } from './scope';

/** The lines of a timeline that are not messages, such as membership changes and expired periods. */
export class Notices {
  private readonly others = computedList(() => {
    const { peer } = this.scope.peek();
    const readers = peer ? [peer] : this.scope.view.members.value.map(({ person }) => person.address);
    return readers.filter(one => one !== this.parts.session.self);
  });
  /** The other readers who have replaced their public key. */
  private readonly resetBy = computedList(() =>
    this.others.value.filter(one => this.parts.session.store.tables.person.get(one)?.keyChanged),
  );
  private readonly renamed = computedList(() =>
    this.others.value.filter(one => this.parts.session.store.tables.person.get(one)?.formerNames),
  );
  private readonly isPurged = computed(() => this.parts.conversation.value.purged);

  constructor(
    private readonly scope: ChatScope,
    private readonly parts: Pick<Parts, 'conversation' | 'group' | 'people' | 'session'>,
  ) {}

  /** Returns the notices for the period of the visible messages, unsorted. */
  among(stored: readonly Stored[]): Message[] {
    if (this.isPurged.value) return [];
    const deletedAt = this.scope.deletedAt.value;
    // A blocked user's membership changes stay visible, since they determine who can read. Their titles and other
    // content are hidden.
    const events = (
      this.parts.group?.events(
        stored[0]?.hlc,
        this.scope.view.earlier.value === 'end',
        this.scope.view.later.value ? (stored.at(-1)?.hlc ?? '0') : undefined,
      ) ?? []
    ).filter(
      ({ author, content, time }) =>
        time > deletedAt && (!['title', 'picture', 'description', 'pins'].includes(content.type) || !author.blocked),
    );
    return [
      ...events,
      ...[...this.expired(stored), ...this.resets(stored), ...this.renames(stored)].filter(
        ({ time }) => time > deletedAt,
      ),
    ];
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
    const [oldest, newest] = [stored[0], stored.at(-1)];
    if (!oldest || !newest) return [];
    const [first, last] = [timeOf(oldest.hlc), this.scope.view.later.value ? timeOf(newest.hlc) : Infinity];
    return this.resetBy.value.flatMap((address): Message | [] => {
      const time = this.parts.session.store.tables.person.getRequired(address).keyChanged;
      if (time === undefined) return [];
      const author = this.parts.people.at(address).value;
      const line = { id: `reset-${address}`, author, own: false, time, encrypted: false };
      return first < time && time <= last ? { ...line, content: { type: 'reset' } } : [];
    });
  }

  /** Returns a notice for each reader's change of name within the window's time range. */
  private renames(stored: readonly Stored[]): Message[] {
    if (this.renamed.value.length === 0) return [];
    const start = (this.scope.view.earlier.value === 'end' ? this.scope.peek().joined : undefined) ?? stored[0]?.hlc;
    if (!start) return [];
    const last = this.scope.view.later.value ? timeOf(stored.at(-1)?.hlc ?? '0') : Infinity;
    const shown = (name: string): string => (isMisleading(name) ? '' : name);
    return this.renamed.value.flatMap(address => {
      const { formerNames = [] } = this.parts.session.store.tables.person.getRequired(address);
      const blocked = this.parts.people.isBlocked(address);
      const author = this.parts.people.at(address).value;
      return formerNames.flatMap(({ name, until: time }, i): Message | [] => {
        if (blocked || time < timeOf(start) || time > last) return [];
        const to = formerNames[i + 1]?.name ?? author.profileName ?? author.name;
        const content = { type: 'renamed', from: shown(name), to: shown(to) } as const;
        return { id: `renamed-${address}-${i}`, author, own: false, time, content, encrypted: false };
      });
    });
  }
}
