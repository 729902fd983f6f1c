import type { JSX } from 'preact';
import type { Chat, Person } from '../../../model';
import { ErrorMessage, useAction } from '../../components/action';
import { Button } from '../../components/button';
import { showToast } from '../../components/toast';
import { useParley } from '../../shared/context';
import { offersBlocking } from '../../shared/offers';
import { nameOf } from '../../shared/person';
import { startOver } from '../../shared/route';
import { ELEMENT, richText, t } from '../../shared/texts';
import { Name } from '../../widgets/people/person';
import { deleteAction } from './chat-actions';

/** Replaces the composer until the user accepts a chat request. No read receipts are sent before that. */
export function RequestBar({ chat }: { chat: Chat }): JSX.Element {
  const parley = useParley();
  const { problem, run } = useAction();
  const conversation = chat.conversation.value;
  const me = parley.me.value?.address;
  const sender = conversation.peer ?? chat.members.value.find(({ person }) => person.address === me)?.addedBy;
  const accept = (): Promise<void> => {
    // Move the focus away from the button, which is about to be removed.
    document.querySelector<HTMLElement>('.log')!.focus();
    return parley.people.accept(chat.id);
  };
  const block = async (person: Person): Promise<void> => {
    await parley.people.block(person.address);
    startOver({ at: 'list' });
    showToast(t('details.block.done', { name: nameOf(person) }), {
      undo: () => void parley.people.unblock(person.address),
    });
  };
  return (
    <div class="request-bar stack" role="group" aria-label={t('request')}>
      <p class="centered">
        {sender &&
          richText(
            t(conversation.peer ? 'request.dialog' : 'request.group', { name: ELEMENT }),
            <Name person={sender} />,
          )}
        <small>{t('request.unseen')}</small>
      </p>
      <ErrorMessage of={problem} />
      <div class="request-buttons button-pair">
        {sender && !sender.blocked && offersBlocking(sender) && (
          <Button look="soft" onClick={() => void run(() => block(sender))}>
            {t('details.block.action')}
          </Button>
        )}
        <Button look="soft" onClick={deleteAction(parley, conversation).select}>
          {t('delete')}
        </Button>
        <Button look="main" onClick={() => void run(accept)}>
          {t('request.accept')}
        </Button>
      </div>
    </div>
  );
}
