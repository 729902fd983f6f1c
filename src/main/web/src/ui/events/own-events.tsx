import type { JSX } from 'preact';
import { isOpen } from '../../engine/features/events/occurrences';
import { clean } from '../../engine/protocol/names';
import { Card, Row } from '../components/row';
import { ErrorMessage } from '../shared/action';
import { titleOf } from '../shared/person';
import { t } from '../shared/texts';
import { useEvents } from './use-events';

/** The unfinished events that groups would lose with the user's account. */
export function OwnEvents(): JSX.Element | null {
  const { result: views = [], problem } = useEvents(all => all.own());
  const own = views.filter(({ occurrences }) => occurrences.some(one => isOpen(one, Date.now())));
  if (own.length === 0) return problem && <ErrorMessage of={problem} />;
  return (
    <Card label={t('event.deletedWithAccount')}>
      {own.map(({ id, event, chat }) => (
        <Row
          key={id}
          icon="calendar"
          label={<bdi>{clean(event.title)}</bdi>}
          detail={<bdi>{titleOf(chat)}</bdi>}
          danger
        />
      ))}
    </Card>
  );
}
