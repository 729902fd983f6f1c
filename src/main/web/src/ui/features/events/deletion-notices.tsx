/** Tells the user which unfinished events go with an account or a chat. */
import type { JSX } from 'preact';
import type { Events, EventView } from '../../../engine/features/events/api';
import { isOpen } from '../../../engine/features/events/occurrences';
import { clean } from '../../../engine/protocol/names';
import type { Conversation } from '../../../model';
import { ErrorMessage } from '../../components/action';
import { Confirm } from '../../components/confirm';
import { present } from '../../components/modal';
import { Card, Row } from '../../components/row';
import { currentTime } from '../../shared/environment';
import { titleOf } from '../../shared/person';
import { t } from '../../shared/texts';
import { useEvents } from './use-events';

const isUnfinished = ({ occurrences }: EventView): boolean => occurrences.some(one => isOpen(one, currentTime()));

/** The unfinished events that groups would lose with the user's account. */
export function OwnEvents(): JSX.Element | null {
  const { result: views = [], problem } = useEvents(all => all.own());
  const own = views.filter(isUnfinished);
  if (own.length === 0) return problem && <ErrorMessage of={problem} />;
  return <Card label={t('event.deletedWithAccount')}>{own.map(rowOf)}</Card>;
}

export async function confirmChatDeletion(events: Events, chat: Conversation): Promise<boolean> {
  const lost = (await events.upcoming()).peek().filter(view => view.chat.id === chat.id && isUnfinished(view));
  if (lost.length === 0) return true;
  return new Promise(resolve => {
    let isConfirmed = false;
    present(close => (
      <Confirm
        title={t('chat.delete')}
        text={t('event.deletedWithChat')}
        action={t('chat.delete')}
        danger
        onConfirm={async () => (isConfirmed = true)}
        onClose={() => {
          close();
          resolve(isConfirmed);
        }}
      >
        <Card>{lost.map(rowOf)}</Card>
      </Confirm>
    ));
  });
}

const rowOf = ({ id, event, chat }: EventView): JSX.Element => (
  <Row key={id} icon="calendar" label={<bdi>{clean(event.title)}</bdi>} detail={<bdi>{titleOf(chat)}</bdi>} danger />
);
