import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { JoinRequest } from '../../../network';
import { Button } from '../../components/button';
import { Confirm } from '../../components/confirm';
import { PersonFlag } from '../../components/flag';
import { present } from '../../components/modal';
import { useParley } from '../../shared/context';
import { startOver } from '../../shared/route';
import { t } from '../../shared/texts';
import { notifyIfAway } from '../../widgets/notifications/notify';
import { Step, WelcomeFrame } from './frame';
import { NotifyMe } from './notify-me';

/** The screen that a newcomer sees while awaiting approval. Afterwards it opens their first group. */
export function Waiting({ request: { network, state } }: { request: JoinRequest }): JSX.Element {
  const parley = useParley();
  const me = parley.me.value!;
  useEffect(() => {
    if (state !== 'approved') return;
    const joined = parley.network.peek();
    if (joined) notifyIfAway(parley, { network: joined });
    void parley.listed.arrive().then(chat => startOver(chat ? { at: 'chat', chat } : { at: 'list' }));
  }, [state]);
  const logOut = (): void =>
    present(close => (
      <Confirm
        title={t('logOut')}
        text={t('approval.logOut')}
        action={t('logOut.go')}
        danger
        onConfirm={() => parley.account.remove()}
        onClose={close}
      />
    ));
  const shown = state === 'declined' ? state : 'waiting';
  return (
    <WelcomeFrame>
      <Step
        key={shown}
        picture={<PersonFlag person={me} size={80} />}
        lead={
          network && (
            <p class="join-lead quiet">
              <bdi class="truncated">{network}</bdi>
            </p>
          )
        }
        title={t(`approval.${shown}`)}
        text={t(`approval.${shown}.text`)}
        footer={
          <>
            {shown === 'waiting' && <NotifyMe />}
            <Button onClick={logOut}>{t('logOut')}</Button>
          </>
        }
      >
        <div class="stack centered">
          <small>{t('approval.askedAs', { name: me.name })}</small>
        </div>
      </Step>
    </WelcomeFrame>
  );
}
