import type { JSX } from 'preact';
import { useId, useState } from 'preact/hooks';
import type { Chat, Member, Undo } from '../../model';
import { ErrorMessage, useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { Sheet } from '../components/sheet';
import { nameOf } from '../shared/person';
import { t } from '../shared/texts';
import { names } from '../shared/descriptions';

/** Removes an admin and reverts the admin's changes since a day. A preview shows who is restored and who is removed. */
export function RevertAdmin({
  chat,
  member,
  onClose,
}: {
  chat: Chat;
  member: Member;
  onClose: () => void;
}): JSX.Element {
  const parley = useParley();
  const id = useId();
  const [undo, setUndo] = useState<Undo | null>(null);
  const { busy, problem, run } = useAction();
  const name = nameOf(member.person);
  const preview = (day: number): void => {
    setUndo(null);
    if (Number.isNaN(day)) return;
    void run(async () => setUndo(await parley.groups.undo(chat.id, member.person.address, day)));
  };
  const apply = async (): Promise<void> => {
    if (undo && (await run(() => undo.apply()))) onClose();
  };
  return (
    <Sheet title={t('undo.title', { name })} onClose={onClose}>
      <p>{t('undo.text', { name })}</p>
      <label for={id}>{t('undo.since')}</label>
      <input
        id={id}
        type="date"
        onChange={event => preview(new Date(`${event.currentTarget.value}T00:00`).getTime())}
      />
      {undo && (
        <div role="status">
          <dl>
            <dt>{t('undo.back')}</dt>
            <dd>{names(undo.back) || t('nobody.short')}</dd>
            <dt>{t('undo.gone')}</dt>
            <dd>{names(undo.gone) || t('nobody.short')}</dd>
          </dl>
        </div>
      )}
      <button type="button" class="danger" disabled={busy || !undo} onClick={() => void apply()}>
        {t('undo.apply')}
      </button>
      <ErrorMessage of={problem} />
    </Sheet>
  );
}
