/** Prompts an admin about dead links and departed admins that the client cannot revoke automatically. */
import type { JSX } from 'preact';
import type { Chat, Parley, Person } from '../../../model';
import { Button } from '../../components/button';
import { Confirm } from '../../components/confirm';
import { lazy } from '../../components/lazy';
import { present } from '../../components/modal';
import { Row } from '../../components/row';
import { Strip } from '../../components/strip';
import { useParley } from '../../shared/context';
import { isOutside } from '../../shared/membership';
import { nameOf } from '../../shared/person';
import { t } from '../../shared/texts';

const RestartSheet = lazy(async () => (await import('./restart')).RestartSheet);

const askToRestart = (chat: Chat): void => present(close => <RestartSheet chat={chat} onClose={close} />);

/** Offers to start a group again where no banner may do so: after the user's lost phone, or beside another offer. */
export function RestartRow({ chat }: { chat: Chat }): JSX.Element | null {
  const parley = useParley();
  const isDue = chat.withoutAdmin.value || chat.housekeeping.value.departedSenior;
  if (!isDue || chat.conversation.value.restart?.by.isMe || isOutside(parley)) return null;
  return <Row icon="group" label={t('restart')} onClick={() => askToRestart(chat)} />;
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
  if (!departedSenior || isOwn(parley, departedSenior) || chat.conversation.value.restart) return null;
  const actions = (
    <>
      <Button look="link" onClick={() => askToRestart(chat)}>
        {t('restart')}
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
