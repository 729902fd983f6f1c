import type { ComponentChildren, JSX } from 'preact';
import type { Mention, Person } from '../../model';
import { present } from '../components/modal';
import { useParley } from '../shared/context';
import { lazy } from '../shared/lazy';
import { go } from '../shared/route';

const MemberSheet = lazy(async () => (await import('../details/member-sheet')).MemberSheet);

/** A mention in a message of the open chat. That of another person opens them. */
export function MentionOf({ mention, children }: { mention: Mention; children: ComponentChildren }): JSX.Element {
  const parley = useParley();
  const { person, me } = mention;
  if (me || !person) return <bdi class={me ? 'mention me' : 'mention'}>{children}</bdi>;

  const open = async ({ address }: Person): Promise<void> => {
    const chat = parley.opened.peek()!;
    const member = chat.members.peek().find(one => one.person.address === address);
    if (member) present(close => <MemberSheet chat={chat} opened={member} onClose={close} />);
    else go({ at: 'details', chat: await parley.people.dialog(address) });
  };
  return (
    <button type="button" class="mention" dir="auto" onClick={() => void open(person)}>
      {children}
    </button>
  );
}
