import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Admin, Outsider, Overview, Purge } from '../../../network';
import { Button } from '../../components/button';
import { Confirm } from '../../components/confirm';
import { PersonFlag } from '../../components/flag';
import { openMenu } from '../../components/menu';
import { present } from '../../components/modal';
import { Row } from '../../components/row';
import { chatText, t } from '../../shared/operator-texts';
import { nameOf } from '../../shared/person';
import { Name } from '../../widgets/people/person';
import { change } from './changes';
import { askToReplace } from './replace-account';
import { BoardCard } from './server/board';
import { bytes } from './server/figures';

const FIRST = 5;

function askToPurge(admin: Admin, what: Purge, title: string, text: string): void {
  const purge = (): Promise<void> => change(admin.purge(what), t('outsiders.purged'));
  present(close => (
    <Confirm title={title} text={text} action={t('outsiders.purge.go')} danger onConfirm={purge} onClose={close} />
  ));
}

/** People who have written on the nodes, but are not in the network. */
export function Outsiders({ admin, overview }: { admin: Admin; overview: Overview }): JSX.Element | null {
  const { outsiders, storedByStrangers } = overview;
  const [showsAll, setShowsAll] = useState(false);
  if (outsiders.length === 0) return null;
  const size = bytes(storedByStrangers);
  const purgeAll = storedByStrangers > 0 && (
    <Button
      look="destructive"
      compact
      onClick={() =>
        askToPurge(admin, { strangers: true }, t('outsiders.all.title', { size }), t('remove.node.purge.text'))
      }
    >
      {t('outsiders.all', { size })}
    </Button>
  );
  return (
    <BoardCard title={t('outsiders.title')} action={purgeAll}>
      <small class="board-note">{t('outsiders.text')}</small>
      {(showsAll ? outsiders : outsiders.slice(0, FIRST)).map(outsider => (
        <OutsiderRow key={outsider.person.address} admin={admin} outsider={outsider} />
      ))}
      {outsiders.length > FIRST && (
        <Row
          label={<span class="link">{showsAll ? t('nodes.fewer') : chatText('member.more')}</span>}
          onClick={() => setShowsAll(!showsAll)}
        />
      )}
    </BoardCard>
  );
}

function OutsiderRow({
  admin,
  outsider: { person, standing, stored },
}: {
  admin: Admin;
  outsider: Outsider;
}): JSX.Element {
  const name = nameOf(person);
  const add = (): void =>
    present(close => (
      <Confirm
        title={t('outsiders.add.title', { name })}
        picture={<PersonFlag person={person} />}
        text={chatText('approval.hint') + (standing === 'former' ? ` ${t('outsiders.add.groups')}` : '')}
        action={t('outsiders.add.go')}
        onConfirm={() => change(admin.add([person.address]), t('outsiders.added', { name }))}
        onClose={close}
      />
    ));
  const purge = (): void =>
    askToPurge(
      admin,
      { authors: [person.address] },
      t('outsiders.purge.title', { name }),
      t('remove.person.purge.text'),
    );
  const showMenu = (anchor: Element): void =>
    openMenu({
      title: name,
      showTitle: true,
      anchor,
      items: [
        ...(standing !== 'replaced' ? [{ icon: 'addPerson', label: t('outsiders.add'), select: add } as const] : []),
        ...(standing !== 'stranger'
          ? [{ icon: 'buoy', label: t('replace'), select: () => askToReplace(admin, person) } as const]
          : []),
        { icon: 'trash', label: t('outsiders.purge'), danger: true, select: purge },
      ],
    });
  return (
    <Row
      picture={<PersonFlag person={person} size={36} />}
      label={<Name person={person} />}
      detail={t(`outsiders.${standing}`)}
      arrow
      onClick={event => showMenu(event.currentTarget.querySelector('.row-end')!)}
    >
      {bytes(stored)}
    </Row>
  );
}
