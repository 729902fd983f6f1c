import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Address, Person } from '../../../model';
import type { Admin } from '../../../network';
import { ErrorMessage } from '../../components/action';
import { Confirm } from '../../components/confirm';
import { Field } from '../../components/field';
import { PersonFlag } from '../../components/flag';
import { present } from '../../components/modal';
import { QrCode } from '../../components/qr-code';
import { Card } from '../../components/row';
import { Sheet } from '../../components/sheet';
import { Strip } from '../../components/strip';
import { CheckRow, RadioRow } from '../../components/switch';
import { someNames } from '../../shared/descriptions';
import { t } from '../../shared/operator-texts';
import { nameOf } from '../../shared/person';
import { clock, date, todayValue } from '../../shared/time';
import { useLoad } from '../../shared/use-load';
import { Command, quoted } from '../../widgets/invitations/node-command';
import { opensElsewhere, ShareButtons } from '../../widgets/invitations/share-link';
import { useManyJoins } from '../../widgets/invitations/use-many-joins';
import { Name } from '../../widgets/people/person';
import { UndoCard } from '../../widgets/people/undo-card';
import { markChanged } from './changes';

export const askToReplace = (admin: Admin, person: Person): void =>
  present(close => <ReplaceAccount admin={admin} person={person} onClose={close} />);

const when = (time: number) => ({ date: date(time), time: clock(time) });

/**
 * The sheet that locks out a lost account and a thief's successors of it, and creates a replacement link for its owner.
 */
function ReplaceAccount({
  admin,
  person,
  onClose,
}: {
  admin: Admin;
  person: Person;
  onClose: () => void;
}): JSX.Element {
  const { value: own } = useLoad(() => admin.lostAccount(person.address), []);
  const earlier = own?.earlier ?? [];
  // If there are earlier accounts, none is preselected: only the admin can find out whether a key change was the
  // owner's.
  const [chosen, setChosen] = useState<Person>();
  const lost = chosen ?? (own && earlier.length === 0 ? person : undefined);
  const { value, problem } = useLoad(() => admin.lostAccount((chosen ?? person).address), [chosen]);
  const [remove, setRemove] = useState<readonly Address[]>([]);
  const [withUsedLinks, setWithUsedLinks] = useState(true);
  const [undoes, setUndoes] = useState(false);
  const [day, setDay] = useState(todayValue);
  const undoSince = undoes && value?.wasAdmin ? new Date(`${day}T00:00`).getTime() : undefined;
  const { value: undo, problem: undoProblem } = useLoad(
    async () => (lost && undoSince && undoSince > 0 ? admin.previewUndo(lost.address, undoSince) : undefined),
    [lost, undoSince],
  );
  const { confirmed, attempt } = useManyJoins();
  const name = nameOf(lost ?? person);
  const isLocked = lost?.replaced === true && value?.followers.length === 0 && remove.length === 0 && !undoes;

  const replace = async (): Promise<void> => {
    const shown = remove.filter(one => value!.invitees.some(({ person }) => person.address === one));
    const replacing = admin.replace(lost!.address, { remove: shown, withUsedLinks, undoSince, confirmed });
    await attempt(replacing).finally(markChanged);
    const url = (await replacing).url!;
    present(close => (
      <Sheet title={t('replace.link.title', { name })} text={t('replace.link.text', { name })} onClose={close}>
        {person.bot ? (
          <Command text={`parley bot --key new-bot.json --join ${quoted(url)} --replace`} />
        ) : (
          <>
            {opensElsewhere(url) && <QrCode text={url} label={t('replace.link.title', { name })} />}
            <ShareButtons text={url} />
          </>
        )}
      </Sheet>
    ));
  };
  const option = (one: Person, detail: string): JSX.Element => (
    <RadioRow
      key={one.address}
      group="lost"
      picture={<PersonFlag person={one} size={36} />}
      label={<Name person={one} />}
      detail={detail}
      checked={one.address === chosen?.address}
      onChange={() => setChosen(one)}
    />
  );

  return (
    <Confirm
      title={t('replace.title', { name })}
      picture={<PersonFlag person={person} />}
      text={t(person.bot ? 'replace.bot' : 'replace.text', { name })}
      action={t(isLocked ? 'replace.createLink' : 'replace.action')}
      danger={!isLocked}
      disabled={!lost || !value || (undoSince !== undefined && !undo)}
      onConfirm={replace}
      onClose={onClose}
    >
      {earlier.length > 0 && (
        <Card label={t('replace.which')} hint={t('replace.which.hint')}>
          {option(person, t('replace.since', when(earlier[0]!.until)))}
          {earlier.map(({ person: one, until }) => option(one, t('replace.until', when(until))))}
        </Card>
      )}
      {lost && value && value.followers.length > 0 && (
        <small>{t('replace.followers', { names: someNames(value.followers) })}</small>
      )}
      {lost && value?.returnsAsAdmin && <Strip icon="shield">{t('replace.admin', { name })}</Strip>}
      {lost && value?.hasLiveLink && (
        <Card>
          <CheckRow
            label={t('remove.usedLink')}
            detail={t('replace.usedLink')}
            checked={withUsedLinks}
            onChange={setWithUsedLinks}
          />
        </Card>
      )}
      {lost && value?.wasAdmin && (
        <Card hint={t('replace.undo.hint')}>
          <CheckRow label={t('replace.undo')} checked={undoes} onChange={setUndoes} />
        </Card>
      )}
      {undoSince !== undefined && (
        <Field type="date" label={t('replace.undo.since')} max={todayValue()} value={day} onInput={setDay} />
      )}
      <div role="status">{undoSince !== undefined && undo && <UndoCard {...undo} />}</div>
      {lost && value && value.invitees.length > 0 && (
        <Card label={t('replace.letIn')} hint={t('replace.letIn.hint')}>
          {value.invitees.map(({ person: one, since }) => (
            <CheckRow
              key={one.address}
              label={<Name person={one} />}
              detail={t('replace.since', when(since))}
              checked={remove.includes(one.address)}
              onChange={on => setRemove(on ? [...remove, one.address] : remove.filter(other => other !== one.address))}
            />
          ))}
        </Card>
      )}
      <ErrorMessage of={problem ?? undoProblem} />
    </Confirm>
  );
}
