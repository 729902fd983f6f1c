import type { JSX } from 'preact';
import type { Chat, Person } from '../../model';
import { Confirm } from '../components/confirm';
import { useParley } from '../shared/context';
import { nameOf } from '../shared/person';
import { startOver } from '../shared/route';
import { t } from '../shared/texts';

interface Props {
  chat: Chat;
  person: Person;
  onClose: () => void;
}

/** Creates the group again without a more senior admin, whom the user cannot remove. */
export function RecreateGroup({ chat, person, onClose }: Props): JSX.Element {
  const { groups } = useParley();
  const name = nameOf(person);

  return (
    <Confirm
      title={t('recreate.title', { name })}
      text={`${t('recreate.text', { name })} ${t('recreate.events')}`}
      action={t('recreate.action')}
      onConfirm={async () => startOver({ at: 'chat', chat: await groups.recreate(chat.id, [person.address]) })}
      onClose={onClose}
    />
  );
}
