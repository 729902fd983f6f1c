import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Address, ChatId, Parley, Person } from '../../../model';
import { Button } from '../../components/button';
import { Field } from '../../components/field';
import { Form } from '../../components/form';
import { Icon } from '../../components/icon';
import { useLayer } from '../../components/modal';
import { Page } from '../../components/page';
import { Card, Row } from '../../components/row';
import { SwitchRow } from '../../components/switch';
import { showToast } from '../../components/toast';
import { useParley } from '../../shared/context';
import { describeProblem } from '../../shared/descriptions';
import { problemOf, reportUnexpected } from '../../shared/errors';
import { nameOf } from '../../shared/person';
import { startOver } from '../../shared/route';
import { t } from '../../shared/texts';
import { PeoplePicker } from '../../widgets/people/people-picker';

interface Draft {
  readonly people: readonly Address[];
  readonly title: string;
  readonly type: 'open' | 'private' | 'announcements';
  readonly secondAdmin?: Address;
  /** Absent until the user has touched the switch. */
  readonly history?: boolean;
}

/** Whether an announcement group would be joined by all members of the network automatically. */
const announcesToAll = ({ network }: Parley, { people }: Draft): boolean =>
  network.value?.role === 'admin' && people.length === 0;

/** Whether all members of the network can join. Announcements to chosen people stay among those. */
const isListed = ({ network }: Parley, { people, type }: Draft): boolean =>
  network.value !== undefined && (type === 'open' || (type === 'announcements' && people.length === 0));

/** Whether new members see earlier messages. Outside a private network, a private group hides them by default. */
const hasHistory = ({ network }: Parley, { history, type }: Draft): boolean =>
  history ?? (network.value !== undefined || type !== 'private');

async function create(parley: Parley, draft: Draft): Promise<ChatId> {
  const { people, type } = draft;
  const title = draft.title.trim();
  const kind = type === 'announcements' ? 'channel' : 'group';
  const history = hasHistory(parley, draft);
  const listed = isListed(parley, draft);
  const chat = await (listed
    ? parley.listed.create(kind, title, history)
    : parley.groups.create(kind, title, people, history));
  const secondAdmin = people.find(one => one === draft.secondAdmin);
  try {
    if (listed && people.length > 0) await parley.groups.add(chat, people);
    if (!listed && secondAdmin) await parley.groups.setRole(chat, secondAdmin, 'admin');
    if (kind === 'channel' && announcesToAll(parley, draft)) await parley.listed.setForEveryone(chat, true);
  } catch (error) {
    // The group exists by now. An error in the form would make the user create a second one.
    showToast(describeProblem(problemOf(error)));
  }
  return chat;
}

/** Asks what a new group is for, then for its members, and then for its name. */
export function CreateGroup(): JSX.Element {
  const inNetwork = useParley().network.value !== undefined;
  const [draft, setDraft] = useState<Draft>();
  if (draft) return <People draft={draft} onChange={setDraft} onBack={() => setDraft(undefined)} />;
  const purpose = (type: Draft['type']) => ({ arrow: true, onClick: () => setDraft({ type, people: [], title: '' }) });
  return (
    <Page title={t('create.group')}>
      <p class="page-intro quiet">{t('create.purpose')}</p>
      <Card>
        {inNetwork && <Row icon="globe" label={t('create.open')} detail={t('create.open.text')} {...purpose('open')} />}
        <Row icon="lock" label={t('create.private')} detail={t('create.private.text')} {...purpose('private')} />
        <Row
          icon="channel"
          label={t('create.channel')}
          detail={t('create.announcements')}
          {...purpose('announcements')}
        />
      </Card>
    </Page>
  );
}

interface Props {
  draft: Draft;
  onChange: (draft: Draft) => void;
  onBack: () => void;
}

const titleOf = ({ type }: Draft): string =>
  t(type === 'open' ? 'create.open' : type === 'private' ? 'create.private' : 'create.channel');

function People({ draft, onChange, onBack }: Props): JSX.Element {
  const [isNaming, setNaming] = useState(false);
  useLayer(onBack);
  const next = (
    <Button look="main" onClick={() => setNaming(true)}>
      {t('welcome.continue')}
    </Button>
  );
  // The picker stays mounted, since only it has the names of people who were found by a search or a link.
  return (
    <>
      <Page title={titleOf(draft)} footer={next} hidden={isNaming} onBack={onBack}>
        <PeoplePicker chosen={draft.people} onChange={people => onChange({ ...draft, people })} />
      </Page>
      {isNaming && <Naming draft={draft} onChange={onChange} onBack={() => setNaming(false)} />}
    </>
  );
}

function Naming({ draft, onChange, onBack }: Props): JSX.Element {
  const parley = useParley();
  useLayer(onBack);
  useEffect(() => document.getElementById('group-name')!.focus(), []);
  const listed = isListed(parley, draft);
  return (
    <Page title={titleOf(draft)} onBack={onBack}>
      <Form
        action={t('create.group.submit')}
        onSubmit={async () => startOver({ at: 'chat', chat: await create(parley, draft) })}
      >
        <Field
          id="group-name"
          label={t('create.group.name')}
          required
          maxLength={64}
          value={draft.title}
          onInput={title => onChange({ ...draft, title: title.trimStart() })}
        />
        {!listed && <SecondAdmin draft={draft} onChange={onChange} />}
        <Card hint={t(listed ? 'create.listed.text' : 'create.group.text')}>
          {draft.type === 'announcements' && announcesToAll(parley, draft) && (
            <Row icon="globe" label={t('listed.everyone')} detail={t('listed.everyone.text')} />
          )}
          <SwitchRow
            icon="history"
            label={t('history')}
            checked={hasHistory(parley, draft)}
            onChange={history => onChange({ ...draft, history })}
          />
        </Card>
      </Form>
    </Page>
  );
}

/** Suggests a second admin, since nobody else can help a closed group whose only admin has lost the account. */
function SecondAdmin({ draft, onChange }: Omit<Props, 'onBack'>): JSX.Element {
  const { people, contacts } = useParley();
  const [found, setFound] = useState<readonly Person[]>([]);
  const known = new Map([...found, ...contacts.value].map(one => [one.address, one]));
  useEffect(() => {
    for (const address of draft.people.filter(one => !known.has(one)))
      people.lookUp(address).then(person => setFound(all => [...all, person]), reportUnexpected);
  }, []);
  const label = t('create.secondAdmin');
  if (draft.people.length === 0)
    return (
      <Card hint={t('create.secondAdmin.why')}>
        <Row icon="person" label={label} detail={t('create.secondAdmin.later')} />
      </Card>
    );
  return (
    <Card hint={t('create.secondAdmin.why')}>
      <Row icon="person" label={label}>
        <span class="select">
          <select
            aria-label={label}
            value={draft.people.find(one => one === draft.secondAdmin) ?? ''}
            onChange={({ currentTarget }) => onChange({ ...draft, secondAdmin: currentTarget.value })}
          >
            <option value="">{t('nobody')}</option>
            {draft.people.map(address => (
              <option key={address} value={address}>
                {nameOf(known.get(address) ?? { address, name: '' })}
              </option>
            ))}
          </select>
          <Icon name="down" inline />
        </span>
      </Row>
    </Card>
  );
}
