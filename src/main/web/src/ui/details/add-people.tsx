import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Address, Chat, KeyOffer } from '../../model';
import { Button } from '../components/button';
import { Sheet } from '../components/sheet';
import { showToast } from '../components/toast';
import { ErrorMessage, useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { reportUnexpected } from '../shared/errors';
import { PeoplePicker } from '../shared/people-picker';
import { t } from '../shared/texts';
import { canShareHistory } from './missed-messages';
import { ShareHistory } from './share-history';

/** Adds people to a group or channel, and then offers to share the earlier messages with them. */
export function AddPeople({ chat, onClose }: { chat: Chat; onClose: () => void }): JSX.Element {
  const { groups } = useParley();
  const [chosen, setChosen] = useState<readonly Address[]>([]);
  const [added, setAdded] = useState<{ addresses: readonly Address[]; offer?: KeyOffer }>();
  const { busy, problem, run } = useAction();
  const members = chat.members.value;
  // The picker keeps showing the chosen people while they are being added.
  const oldMembers = useMemo(() => members.map(({ person }) => person.address), []);
  if (added) {
    const people = members.map(({ person }) => person).filter(({ address }) => added.addresses.includes(address));
    return <ShareHistory chat={chat} people={people} prepared={added.offer} onClose={onClose} />;
  }
  const add = async (): Promise<void> => {
    await groups.add(chat.id, chosen);
    if (canShareHistory(chat.conversation.peek())) {
      // If counting fails, the next sheet tries again and shows the error. The people were added in any case.
      const offer = await chat.offerKeys().catch(reportUnexpected);
      if (offer?.messages !== 0) return setAdded({ addresses: chosen, offer });
    }
    onClose();
    showToast(t('member.added', { count: chosen.length }));
  };
  return (
    <Sheet title={t('member.add')} onClose={onClose}>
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
