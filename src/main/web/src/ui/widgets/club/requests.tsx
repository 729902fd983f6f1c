/** The UI for approving or declining join requests. */
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Parley, Person } from '../../../model';
import { Button, IconButton } from '../../components/button';
import { Confirm } from '../../components/confirm';
import { PersonFlag } from '../../components/flag';
import { present } from '../../components/modal';
import { Card, Row } from '../../components/row';
import { Sheet } from '../../components/sheet';
import { showToast } from '../../components/toast';
import { useParley } from '../../shared/context';
import { describeProblem, names, someNames } from '../../shared/descriptions';
import { problemOf } from '../../shared/errors';
import { nameOf } from '../../shared/person';
import { t } from '../../shared/texts';
import { Name } from '../people/person';

function approve(parley: Parley, people: readonly Person[]): void {
  void parley
    .admin()
    .then(admin => admin.approve(people.map(({ address }) => address)))
    .then(
      () => showToast(t('approval.approved', { names: someNames(people) })),
      error => showToast(describeProblem(problemOf(error))),
    );
}

/** A button that approves the displayed join requests, but none that arrived since. */
export function ApproveAll({ people, compact }: { people: readonly Person[]; compact?: boolean }): JSX.Element | null {
  const parley = useParley();
  if (people.length < 2) return null;
  const ask = (): void =>
    present(close => (
      <Confirm
        title={t('approval.all.title', { count: people.length })}
        text={names(people)}
        action={t('approval.approve')}
        onConfirm={async () => approve(parley, people)}
        onClose={close}
      />
    ));
  return (
    <Button look="soft" compact={compact} onClick={ask}>
      {t('approval.all')}
    </Button>
  );
}

export function RequestRow({ person }: { person: Person }): JSX.Element {
  const parley = useParley();
  const name = nameOf(person);
  const decline = (): void =>
    present(close => (
      <Confirm
        title={t('approval.decline.title', { name })}
        text={t('approval.decline.text')}
        action={t('decline')}
        danger
        onConfirm={async () => (await parley.admin()).decline([person.address])}
        onClose={close}
      />
    ));
  return (
    <Row picture={<PersonFlag person={person} size={36} />} label={<Name person={person} />}>
      <IconButton icon="close" label={`${t('decline')}: ${name}`} onClick={decline} />
      <Button
        look="soft"
        compact
        aria-label={`${t('approval.approve')}: ${name}`}
        onClick={() => approve(parley, [person])}
      >
        {t('approval.approve')}
      </Button>
    </Row>
  );
}

/** The sheet of pending join requests. It closes when none is left. */
export function RequestsSheet({ onClose }: { onClose: () => void }): JSX.Element {
  const waiting = useParley().colleagues.waiting.value;
  useEffect(() => {
    if (waiting.length === 0) onClose();
    // Restore the focus if the focused row was removed.
    else if (document.activeElement === document.body) document.querySelector<HTMLElement>('dialog[open]')?.focus();
  }, [waiting.length]);
  return (
    <Sheet title={t('approval.waiting')} text={t('approval.hint')} onClose={onClose}>
      <Card>
        {waiting.map(person => (
          <RequestRow key={person.address} person={person} />
        ))}
      </Card>
      <ApproveAll people={waiting} />
    </Sheet>
  );
}
