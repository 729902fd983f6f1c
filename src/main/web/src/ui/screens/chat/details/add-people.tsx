import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Address, Chat } from '../../../../model';
import { ErrorMessage, useAction } from '../../../components/action';
import { Button } from '../../../components/button';
import { Card } from '../../../components/row';
import { Sheet } from '../../../components/sheet';
import { showToast } from '../../../components/toast';
import { useParley } from '../../../shared/context';
import { t } from '../../../shared/texts';
import { HistoryRow } from '../../../widgets/invitations/history-switch';
import { PeoplePicker } from '../../../widgets/people/people-picker';

export function AddPeople({ chat, onClose }: { chat: Chat; onClose: () => void }): JSX.Element {
  const { groups } = useParley();
  const [chosen, setChosen] = useState<readonly Address[]>([]);
  const { busy, problem, run } = useAction();
  const members = chat.members.value;
  // The picker keeps showing the chosen people while they are being added.
  const oldMembers = useMemo(() => members.map(({ person }) => person.address), []);
  const add = async (): Promise<void> => {
    await groups.add(chat.id, chosen);
    onClose();
    showToast(t('member.added', { count: chosen.length }));
  };
  return (
    <Sheet title={t('member.add')} onClose={onClose}>
      <Card>
        <HistoryRow conversation={chat.conversation.value} />
      </Card>
      <PeoplePicker chosen={chosen} onChange={setChosen} without={oldMembers} />
      <div class="sheet-footer stack">
        <ErrorMessage of={problem} />
        <Button look="main" disabled={busy || chosen.length === 0} onClick={() => void run(add)}>
          {chosen.length > 0 ? t('member.addCount', { count: chosen.length }) : t('details.add')}
        </Button>
      </div>
    </Sheet>
  );
}
