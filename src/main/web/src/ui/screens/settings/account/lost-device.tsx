import { Fragment, type JSX } from 'preact';
import { useState } from 'preact/hooks';
import { append } from '../../../../engine/base/lists';
import type { Address, Me } from '../../../../model';
import type { Added } from '../../../../succession';
import { ErrorMessage, useAction } from '../../../components/action';
import { Button } from '../../../components/button';
import { PersonFlag } from '../../../components/flag';
import { present } from '../../../components/modal';
import { Page } from '../../../components/page';
import { Card, Row } from '../../../components/row';
import { Sheet } from '../../../components/sheet';
import { useClickGuard } from '../../../shared/click-guard';
import { useParley } from '../../../shared/context';
import { isOutside } from '../../../shared/membership';
import { startOver } from '../../../shared/route';
import { t } from '../../../shared/texts';
import { clock, date } from '../../../shared/time';
import { useLoad } from '../../../shared/use-load';
import { PasteField } from '../../../widgets/invitations/paste-field';
import { Name, TitleOf } from '../../../widgets/people/person';
import { WordsRow } from '../page-rows';
import { PasskeyRow } from './passkey';

/** The page "I lost a device". It explains the lock-out, and afterwards offers to secure the new account. */
export function LostDevice({ me }: { me: Me }): JSX.Element {
  const parley = useParley();
  if (me.lockOut === 'waiting') return <Waiting />;
  if (me.lockOut && me.lockOut !== 'running') return <Closing me={me} />;
  if (me.lockOut || (parley.access.value === 'private' && !isOutside(parley))) return <LockOut me={me} />;
  const where = parley.access.value === 'private' ? 'outside' : 'open';
  return (
    <Page title={t('lost')}>
      <Card>
        <Row icon="alert" label={t(`lost.${where}`)} />
        <Row icon="person" label={t(`lost.${where}.instead`)} />
      </Card>
    </Page>
  );
}

function LockOut({ me }: { me: Me }): JSX.Element {
  const { lostDevice, network } = useParley();
  const [isAdmin] = useState(network.value?.role === 'admin');
  const { busy, problem, run } = useAction();
  const clickable = useClickGuard();
  const isRunning = busy || (me.lockOut === 'running' && !problem);
  const footer = (
    <>
      <ErrorMessage of={problem} />
      <p class={isRunning ? 'centered quiet' : 'visually-hidden'} role="status">
        {isRunning && t('lost.running')}
      </p>
      <Button look="danger" disabled={busy || !clickable} onClick={() => void run(() => lostDevice.lockOut())}>
        {t(me.lockOut && !busy ? 'retry' : 'lost.action')}
      </Button>
    </>
  );
  return (
    <Page title={t('lost')} footer={footer}>
      <p class="page-intro quiet">{t('lost.intro')}</p>
      <Card>
        <Row icon="link" label={t(isAdmin ? 'lost.staysAdmin' : 'lost.needsLink')} />
        <Row icon="lock" label={t('lost.locked')} />
        <Row icon="eye" label={t('lost.readable')} />
        <Row icon="buoy" label={t('lost.words')} />
        <Row icon="group" label={t('lost.others')} />
      </Card>
    </Page>
  );
}

function Waiting(): JSX.Element {
  return (
    <Page title={t('lost.done')}>
      <p class="page-intro quiet">{t('lost.waiting.text')}</p>
      <PasteField />
      <p class="page-intro quiet">{t('lost.waiting.elsewhere')}</p>
    </Page>
  );
}

function Closing({ me }: { me: Me }): JSX.Element {
  const { lostDevice, conversations, network } = useParley();
  const { value: added = [] } = useLoad(
    async () => (me.lockOut === 'returned' ? [] : lostDevice.added()),
    [conversations.value],
  );
  const isLockOut = me.lockOut === 'done';
  const finish = (): void => {
    startOver({ at: 'list' });
    void lostDevice.dismiss();
  };
  const footer = (
    <Button look={me.saved || me.hasAddedPasskey ? 'main' : 'plain'} onClick={finish}>
      {t('lost.finish')}
    </Button>
  );
  return (
    <Page title={t(isLockOut ? 'lost.done' : 'signIn.title')} footer={footer}>
      <p class="page-intro quiet">
        {t('lost.strip')} {isLockOut && network.value?.role === 'admin' && t('lost.staysAdmin')}
      </p>
      <Card>
        <PasskeyRow me={me} />
        <WordsRow me={me} />
        {added.length > 0 && (
          <Row
            icon="alert"
            label={t('lost.added')}
            arrow
            onClick={() => present(close => <AddedSheet added={added} onClose={close} />)}
          />
        )}
      </Card>
    </Page>
  );
}

/** Lists whom the old account has added, since a lock-out does not remove a thief's accomplices. */
function AddedSheet({ added, onClose }: { added: readonly Added[]; onClose: () => void }): JSX.Element {
  const { network } = useParley();
  const byPerson = new Map<Address, Added[]>();
  for (const one of added) append(byPerson, one.person.address, one);
  return (
    <Sheet title={t('lost.added')} text={t('lost.added.hint')} onClose={onClose}>
      <Card>
        {[...byPerson].map(([address, all]) => (
          <Row
            key={address}
            picture={<PersonFlag person={all[0]!.person} size={36} />}
            label={<Name person={all[0]!.person} />}
            detail={all.map(({ role, chat, since }, index) => (
              <Fragment key={index}>
                {index > 0 && <br />}
                {chat ? <TitleOf chat={chat} /> : network.value?.name} ·{' '}
                {t(role === 'node' ? 'lost.added.node' : 'devices.added', { date: date(since), time: clock(since) })}
                {role === 'admin' && ` · ${t('member.admin')}`}
              </Fragment>
            ))}
          />
        ))}
      </Card>
    </Sheet>
  );
}
