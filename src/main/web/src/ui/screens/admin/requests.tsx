import type { JSX } from 'preact';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';
import { ApproveAll, RequestRow } from '../../widgets/club/requests';
import { BoardCard } from './server/board';

export function Requests(): JSX.Element | null {
  const waiting = useParley().colleagues.waiting.value;
  if (waiting.length === 0) return null;
  return (
    <BoardCard title={t('approval.waiting')} action={<ApproveAll people={waiting} compact />}>
      <small class="board-note">{t('approval.hint')}</small>
      {waiting.map(person => (
        <RequestRow key={person.address} person={person} />
      ))}
    </BoardCard>
  );
}
