import type { JSX } from 'preact';
import type { Person } from '../../model';
import { Button } from '../components/button';
import { useStartChat } from '../new-chat/start-chat';
import { ErrorMessage } from '../shared/action';
import { t } from '../shared/texts';

/** Leads to the chat with the person who has just used a link. */
export function OpenChatButton({ person, onOpened }: { person: Person; onOpened: () => void }): JSX.Element {
  const { problem, start } = useStartChat(onOpened);
  return (
    <>
      <ErrorMessage of={problem} />
      <Button look="main" onClick={() => start(person.address)}>
        {t('join.open')}
      </Button>
    </>
  );
}
