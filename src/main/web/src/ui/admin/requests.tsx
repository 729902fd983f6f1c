import type { JSX } from 'preact';
import { ApproveAll, RequestRow } from '../approval/requests';
import { BoardCard } from '../operator/board';
import { useParley } from '../shared/context';
import { t } from '../shared/texts';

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
