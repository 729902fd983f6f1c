import type { JSX } from 'preact';
import type { Chat, Member } from '../../model';
import { ErrorMessage, useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { Sheet } from '../components/sheet';
import { nameOf } from '../shared/person';
import { replace } from '../shared/route';
import { t } from '../shared/texts';

/** Creates the group again without a more senior admin, whom the user cannot remove. */
export function RecreateGroup({
  chat,
  member,
  onClose,
}: {
  chat: Chat;
  member: Member;
  onClose: () => void;
}): JSX.Element {
  const parley = useParley();
  const { busy, problem, run } = useAction();
  const name = nameOf(member.person);
  const found = async (): Promise<void> =>
    replace({ at: 'chat', chat: await parley.groups.recreate(chat.id, [member.person.address]) });
  return (
    <Sheet title={t('goOn.title', { name })} onClose={onClose}>
      <p>{t('goOn.text', { name })}</p>
      <button type="button" class="main" disabled={busy} onClick={() => void run(found)}>
        {t('goOn.now')}
      </button>
      <ErrorMessage of={problem} />
    </Sheet>
  );
}
