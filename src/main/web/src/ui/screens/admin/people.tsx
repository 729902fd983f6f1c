import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Admin, Colleague, ColleagueQuery, Network } from '../../../network';
import { ErrorMessage } from '../../components/action';
import { Badge } from '../../components/badge';
import { Button, IconButton } from '../../components/button';
import { Confirm } from '../../components/confirm';
import { SearchField } from '../../components/field';
import { PersonFlag } from '../../components/flag';
import { Icon } from '../../components/icon';
import { openMenu } from '../../components/menu';
import { present } from '../../components/modal';
import { Row } from '../../components/row';
import { useParley } from '../../shared/context';
import { chatText, t } from '../../shared/operator-texts';
import { nameOf } from '../../shared/person';
import { go } from '../../shared/route';
import { brief } from '../../shared/time';
import { InviteSheet } from '../../widgets/invitations/invite-sheets';
import { Name } from '../../widgets/people/person';
import { Cell } from './cell';
import { change, markChanged, showError, useAdminData } from './changes';
import { askToHandOver } from './hand-over';
import { askToRemovePerson } from './remove';
import { askToReplace } from './replace-account';
import { BoardCard } from './server/board';

/** The initial number of rows, and the number that each "Show more" adds. */
const FIRST = 5;
const STEP = 100;

const ORDERS = ['name', 'joined'] as const;

export function People({ admin, network }: { admin: Admin; network: Network }): JSX.Element {
  const { colleagues } = useParley();
  const [query, setQuery] = useState<ColleagueQuery & { text: string }>({ text: '', order: 'name', limit: FIRST });
  const { value, problem } = useAdminData(
    () => colleagues.find({ ...query, text: query.text.trim() }),
    [query, network.people],
  );
  const shown = value?.colleagues ?? [];
  const total = value?.total ?? 0;
  const invite = (): void =>
    present(close => (
      <InviteSheet
        onClose={() => {
          close();
          markChanged();
        }}
      />
    ));
  const tools = (
    <div class="people-tools">
      <SearchField
        label={chatText('network.search')}
        placeholder={chatText('search')}
        value={query.text}
        onInput={text => setQuery({ ...query, text })}
      />
      <Button look="main" compact icon="addPerson" onClick={invite}>
        {chatText('network.invite')}
      </Button>
    </div>
  );
  const isComplete = shown.length >= total;
  const more = isComplete ? t('nodes.fewer') : chatText('member.more');
  return (
    <BoardCard title={chatText('search.people')} action={tools}>
      <div class="admin-table">
        <div class="table-head" role="group" aria-label={t('people.order')}>
          {ORDERS.map(order => (
            <button
              type="button"
              class={`by-${order}`}
              aria-pressed={order === query.order}
              onClick={() => setQuery({ ...query, order })}
            >
              {t(`people.${order}`)} {order === query.order && <Icon name="down" inline />}
            </button>
          ))}
          <span class="by-inviter" aria-hidden="true">
            {t('people.invitedBy')}
          </span>
        </div>
        <ul>
          {shown.map(colleague => (
            <PersonRow key={colleague.person.address} admin={admin} colleague={colleague} />
          ))}
        </ul>
      </div>
      <p class={value && total === 0 ? 'board-text quiet' : 'visually-hidden'} role="status">
        {value &&
          query.text &&
          (total === 0 ? chatText('member.notFound') : chatText('member.count', { count: total }))}
      </p>
      {problem && (
        <div class="board-text">
          <ErrorMessage of={problem} />
        </div>
      )}
      {total > FIRST && (
        <Row
          label={<span class="link">{more}</span>}
          onClick={() => setQuery({ ...query, limit: isComplete ? FIRST : shown.length + STEP })}
        />
      )}
    </BoardCard>
  );
}

interface RowProps {
  admin: Admin;
  colleague: Colleague;
}

function PersonRow({ admin, colleague }: RowProps): JSX.Element {
  const parley = useParley();
  const { person, role, since, invitedBy } = colleague;
  const { address } = person;
  const name = nameOf(person);
  const makeAdmin = (): void =>
    present(close => (
      <Confirm
        title={t('people.promote.title', { name })}
        text={t('people.promote.text')}
        action={chatText('member.makeAdmin')}
        onConfirm={() => change(admin.setRole(address, 'admin'), chatText('member.nowAdmin', { name }))}
        onClose={close}
      />
    ));
  const demote = (): void =>
    void change(admin.setRole(address, 'member'), chatText('member.noLongerAdmin', { name })).catch(showError);
  const message = (): void => void parley.people.dialog(address).then(chat => go({ at: 'chat', chat }), showError);
  const showMenu = (anchor: Element): void =>
    openMenu({
      title: name,
      showTitle: true,
      anchor,
      items: [
        { icon: 'chat', label: chatText('member.message'), select: message },
        role === 'admin'
          ? { icon: 'person', label: chatText('member.removeAdmin'), select: demote }
          : { icon: 'shield', label: chatText('member.makeAdmin'), select: makeAdmin },
        { icon: 'group', label: t('handOver'), select: () => askToHandOver(admin, person) },
        { icon: 'buoy', label: t('replace'), select: () => askToReplace(admin, person) },
        { icon: 'trash', label: t('people.remove'), danger: true, select: () => askToRemovePerson(person) },
      ],
    });
  return (
    <li>
      <span class="cell-main">
        <PersonFlag person={person} size={28} />
        <Name person={person} />
        {role === 'admin' && <Badge look="tag">{chatText('member.admin')}</Badge>}
      </span>
      <Cell label={t('people.invitedBy')}>{invitedBy && <bdi>{nameOf(invitedBy)}</bdi>}</Cell>
      <Cell label={t('people.joined')}>{brief(since)}</Cell>

      <span class="cell-menu">
        {address !== parley.me.value?.address && (
          <IconButton icon="dots" label={t('people.menu', { name })} onClick={event => showMenu(event.currentTarget)} />
        )}
      </span>
    </li>
  );
}
