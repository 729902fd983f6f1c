import { Fragment, type JSX } from 'preact';
import { append } from '../../engine/base/lists';
import type { Address, Conversation, Me } from '../../model';
import type { Added } from '../../succession';
import { Button } from '../components/button';
import { Confirm } from '../components/confirm';
import { PersonFlag } from '../components/flag';
import { present } from '../components/modal';
import { Page } from '../components/page';
import { Card, Row } from '../components/row';
import { isOutside } from '../network/membership';
import { BackupRow, WordsRow } from '../settings/page-rows';
import { PasskeyRow } from '../settings/passkey';
import { ErrorMessage, useAction } from '../shared/action';
import { useClickGuard } from '../shared/click-guard';
import { useParley } from '../shared/context';
import { ChatFlag, Name, TitleOf } from '../shared/person';
import { go, startOver } from '../shared/route';
import { t } from '../shared/texts';
import { clock, date } from '../shared/time';
import { useLoad } from '../shared/use-load';

/** The page "I lost a device". It explains the lock-out, and afterwards lists the remaining tasks. */
export function LostDevice({ me }: { me: Me }): JSX.Element {
  const parley = useParley();
  if (me.lockOut && me.lockOut !== 'running') return <LeftToDo me={me} />;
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
  const { lostDevice } = useParley();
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
        <Row icon="lock" label={t('lost.locked')} />
        <Row icon="eye" label={t('lost.readable')} />
        <Row icon="buoy" label={t('lost.words')} />
        <Row icon="laptop" label={t('lost.devices')} />
        <Row icon="group" label={t('lost.others')} />
      </Card>
    </Page>
  );
}

function LeftToDo({ me }: { me: Me }): JSX.Element {
  const { lostDevice, groups, conversations, network } = useParley();
  const isReturn = me.lockOut === 'returned';
  const { value, reload } = useLoad(async () => (isReturn ? undefined : lostDevice.leftToDo()), [conversations.value]);
  const byPerson = new Map<Address, Added[]>();
  for (const one of value?.added ?? []) append(byPerson, one.person.address, one);
  const recreate = ({ id, title }: Conversation): void =>
    present(close => (
      <Confirm
        title={t('lost.recreate.title', { title })}
        text={t('lost.recreate.text')}
        action={t('lost.recreate')}
        onConfirm={() => groups.recreate(id, []).then(reload)}
        onClose={close}
      />
    ));
  const row = (chat: Conversation, select: () => void): JSX.Element => (
    <Row
      key={chat.id}
      picture={<ChatFlag chat={chat} size={36} />}
      label={<TitleOf chat={chat} />}
      arrow
      onClick={select}
    />
  );
  const finish = (): void => {
    startOver({ at: 'list' });
    void lostDevice.dismiss();
  };
  const footer = (
    <Button look={me.saved ? 'main' : 'plain'} onClick={finish}>
      {t('lost.finish')}
    </Button>
  );
  return (
    <Page title={t(isReturn ? 'lost.returned' : 'lost.done')} footer={footer}>
      <p class="page-intro quiet">{t('lost.done.text')}</p>
      <Card hint={t('lost.backup')}>
        <PasskeyRow me={me} />
        <WordsRow me={me} />
        <BackupRow />
      </Card>
      {value && value.waiting.length > 0 && (
        <Card label={t('lost.waiting')} hint={t('lost.waiting.hint')}>
          {value.waiting.map(chat => row(chat, () => go({ at: 'chat', chat: chat.id })))}
        </Card>
      )}
      {value && value.created.length > 0 && (
        <Card label={t('lost.created')} hint={t('lost.created.hint')}>
          {value.created.map(chat => row(chat, () => recreate(chat)))}
        </Card>
      )}
      {byPerson.size > 0 && (
        <Card label={t('lost.added')} hint={t('lost.added.hint')}>
          {[...byPerson].map(([address, all]) => (
            <Row
              key={address}
              picture={<PersonFlag person={all[0]!.person} size={36} />}
              label={<Name person={all[0]!.person} />}
              detail={all.map(({ role, chat, since }, index) => (
                <Fragment key={index}>
                  {index > 0 && <br />}
                  {chat ? <TitleOf chat={chat} /> : network.value?.name} ·{' '}
                  {t(`lost.added.${role}`, { date: date(since), time: clock(since) })}
                </Fragment>
              ))}
            />
          ))}
        </Card>
      )}
    </Page>
  );
}
