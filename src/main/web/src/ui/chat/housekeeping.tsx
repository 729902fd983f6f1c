/** Prompts an admin about dead links and departed admins that the client cannot revoke automatically. */
import type { JSX } from 'preact';
import type { Chat, Parley, Person } from '../../model';
import { Button } from '../components/button';
import { Confirm } from '../components/confirm';
import { present } from '../components/modal';
import { Row } from '../components/row';
import { Strip } from '../components/strip';
import { useParley } from '../shared/context';
import { nameOf } from '../shared/person';
import { startOver } from '../shared/route';
import { splitAtValues, t } from '../shared/texts';

/** The old group's title is truncated to this length, which leaves room for a prefix within a title's 256 bytes. */
const OLD_TITLE_CHARS = 56;

function askToReplace({ groups }: Parley, chat: Chat, text: string): void {
  const recreate = async (): Promise<void> => {
    const title = [...chat.conversation.value.title].slice(0, OLD_TITLE_CHARS).join('');
    const next = await groups.recreate(chat.id, []);
    await groups.trustSenior(chat.id);
    startOver({ at: 'chat', chat: next });
    // Rename the old group, or members would confuse the two and keep writing in the unsafe one.
    await groups.rename(chat.id, splitAtValues(t('housekeeping.oldTitle', { title })).join(''));
  };
  present(close => (
    <Confirm
      title={t('lost.recreate.title', { title: chat.conversation.value.title })}
      text={`${text} ${t('recreate.events')}`}
      action={t('lost.recreate')}
      onConfirm={recreate}
      onClose={close}
    />
  ));
}

/** Offers to replace a group that the user's own lost account has created. That is no reason for a warning. */
export function LostPhoneRow({ chat }: { chat: Chat }): JSX.Element | null {
  const parley = useParley();
  if (!isOwn(parley, chat.housekeeping.value.departedSenior)) return null;
  const text = `${t('housekeeping.lostPhone')} ${t('lost.recreate.text')}`;
  return <Row icon="group" label={t('lost.recreate')} onClick={() => askToReplace(parley, chat, text)} />;
}

const isOwn = ({ me }: Parley, person: Person | undefined): boolean => !!person && person.current === me.value?.address;

export function HousekeepingStrip({ chat }: { chat: Chat }): JSX.Element | null {
  const parley = useParley();
  const { groups } = parley;
  const { isOverdue, departedSenior } = chat.housekeeping.value;
  const revoke = (): void =>
    present(close => (
      <Confirm
        title={t('housekeeping.overdue.title')}
        text={t('housekeeping.overdue.text')}
        action={t('link.off.go')}
        onConfirm={() => groups.revokeOverdue(chat.id)}
        onClose={close}
      />
    ));
  if (isOverdue) {
    return (
      <Strip
        actions={
          <Button look="link" onClick={revoke}>
            {t('link.off.go')}
          </Button>
        }
      >
        {t('housekeeping.overdue')}
      </Strip>
    );
  }
  if (!departedSenior || isOwn(parley, departedSenior)) return null;
  const actions = (
    <>
      <Button look="link" onClick={() => askToReplace(parley, chat, t('lost.recreate.text'))}>
        {t('lost.recreate')}
      </Button>
      <Button look="link" onClick={() => void groups.trustSenior(chat.id)}>
        {t('housekeeping.keep')}
      </Button>
    </>
  );
  return (
    <Strip icon="group" actions={actions}>
      {t('housekeeping.senior', { name: nameOf(departedSenior) })}
    </Strip>
  );
}
