import type { ComponentChildren, JSX } from 'preact';
import type { Mention } from '../../../model';
import { useParley } from '../../shared/context';
import { openPerson } from '../people/open-person';

/** A mention in a message of the open chat. Tapping that of another person opens their details. */
export function MentionOf({ mention, children }: { mention: Mention; children: ComponentChildren }): JSX.Element {
  const parley = useParley();
  const { person, me } = mention;
  if (me || !person) return <bdi class={me ? 'mention me' : 'mention'}>{children}</bdi>;

  return (
    <button type="button" class="mention" dir="auto" onClick={() => void openPerson(parley, person)}>
      {children}
    </button>
  );
}
