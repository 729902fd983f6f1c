import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Address, Chat, Person, Problem, Undo } from '../../../../model';
import { ErrorMessage } from '../../../components/action';
import { Confirm } from '../../../components/confirm';
import { Field } from '../../../components/field';
import { Card } from '../../../components/row';
import { CheckRow } from '../../../components/switch';
import { useParley } from '../../../shared/context';
import { problemOf, reportUnexpected } from '../../../shared/errors';
import { nameOf } from '../../../shared/person';
import { t } from '../../../shared/texts';
import { todayValue } from '../../../shared/time';
import { Name } from '../../../widgets/people/person';
import { UndoCard } from '../../../widgets/people/undo-card';

interface Props {
  chat: Chat;
  person: Person;
  onClose: () => void;
}

/** Removes an admin and reverts the admin's changes since a day. A preview shows who is restored and who is removed. */
export function RevertAdmin({ chat, person, onClose }: Props): JSX.Element {
  const { groups } = useParley();
  const [day, setDay] = useState(todayValue);
  const [ticked, setTicked] = useState<readonly Address[]>([]);
  const [preview, setPreview] = useState<{ day: string; undo?: Undo; problem?: Problem }>();
  useEffect(() => {
    const since = new Date(`${day}T00:00`).getTime();
    // The date is empty, or its year is still being typed.
    if (!(since > 0)) return;
    let isLatest = true;
    groups.undo(chat.id, person.address, since).then(
      undo => isLatest && setPreview({ day, undo }),
      error => (isLatest ? setPreview({ day, problem: problemOf(error) }) : reportUnexpected(error)),
    );
    return () => void (isLatest = false);
  }, [day]);
  const { undo, problem } = preview?.day === day ? preview : {};
  return (
    <Confirm
      title={t('revert.title', { name: nameOf(person) })}
      text={t('revert.text')}
      action={t('revert.action')}
      danger
      disabled={!undo}
      onConfirm={() => undo!.apply(ticked)}
      onClose={onClose}
    >
      <Field type="date" label={t('revert.since')} max={todayValue()} value={day} onInput={setDay} />
      <div role="status">{undo && <UndoCard {...undo} />}</div>
      {undo && undo.staying.length > 0 && (
        <Card label={t('revert.staying')} hint={t('revert.staying.hint')}>
          {undo.staying.map(one => (
            <CheckRow
              key={one.address}
              label={<Name person={one} />}
              checked={ticked.includes(one.address)}
              onChange={on => setTicked(on ? [...ticked, one.address] : ticked.filter(other => other !== one.address))}
            />
          ))}
        </Card>
      )}
      <ErrorMessage of={problem ?? null} />
    </Confirm>
  );
}
