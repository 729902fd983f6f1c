import type { JSX } from 'preact';
import type { Person } from '../../model';
import { Button } from '../components/button';
import { ErrorMessage, useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { startOver } from '../shared/route';
import { t } from '../shared/texts';

/** Leads to the chat with the person who has just used a link. */
export function OpenChatButton({ person, onOpened }: { person: Person; onOpened: () => void }): JSX.Element {
  const { people } = useParley();
  const { problem, run } = useAction();
  const open = async (): Promise<void> => {
    const chat = await people.dialog(person.address);
    onOpened();
    startOver({ at: 'chat', chat });
  };
  return (
    <>
      <ErrorMessage of={problem} />
      <Button look="main" onClick={() => void run(open)}>
        {t('join.open')}
      </Button>
    </>
  );
}
