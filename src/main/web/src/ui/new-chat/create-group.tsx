import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Address, ChatId, Parley } from '../../model';
import { Button } from '../components/button';
import { Field } from '../components/field';
import { Form } from '../components/form';
import { useLayer } from '../components/modal';
import { Page } from '../components/page';
import { Card } from '../components/row';
import { RadioRow, SwitchRow } from '../components/switch';
import { showToast } from '../components/toast';
import { useParley } from '../shared/context';
import { describeProblem } from '../shared/descriptions';
import { problemOf } from '../shared/errors';
import { PeoplePicker } from '../shared/people-picker';
import { startOver } from '../shared/route';
import { t } from '../shared/texts';

interface Draft {
  readonly people: readonly Address[];
  readonly title: string;
  readonly type: 'private' | 'open' | 'announcements';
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
  if (!isListed(parley, draft)) return parley.groups.create(kind, title, people, history);
  const chat = await parley.listed.create(kind, title, history);
  try {
    if (people.length > 0) await parley.groups.add(chat, people);
    if (kind === 'channel' && announcesToAll(parley, draft)) await parley.listed.setForEveryone(chat, true);
  } catch (error) {
    // The group exists by now. An error in the form would make the user create a second one.
    showToast(describeProblem(problemOf(error)));
  }
  return chat;
}

/** Asks for the members of a new group, and then for its name and type. */
export function CreateGroup(): JSX.Element {
  const [draft, setDraft] = useState<Draft>({ people: [], title: '', type: 'private' });
  const [isNaming, setNaming] = useState(false);
  const next = (
    <Button look="main" onClick={() => setNaming(true)}>
      {t('welcome.continue')}
    </Button>
  );
  // The picker stays mounted, since only it has the names of people who were found by a search or a link.
  return (
    <>
      <Page title={t('create.group')} footer={next} hidden={isNaming}>
        <p class="page-intro quiet">{t('create.people')}</p>
        <PeoplePicker chosen={draft.people} onChange={people => setDraft({ ...draft, people })} />
      </Page>
      {isNaming && <NameAndType draft={draft} onChange={setDraft} onBack={() => setNaming(false)} />}
    </>
  );
}

interface Props {
  draft: Draft;
  onChange: (draft: Draft) => void;
  onBack: () => void;
}

function NameAndType({ draft, onChange, onBack }: Props): JSX.Element {
  const parley = useParley();
  const inNetwork = parley.network.value !== undefined;
  useLayer(onBack);
  useEffect(() => document.getElementById('group-name')!.focus(), []);
  const option = (type: Draft['type']) => ({
    group: 'group-type',
    checked: draft.type === type,
    onChange: () => onChange({ ...draft, type }),
  });
  const audience = !isListed(parley, { ...draft, type: 'announcements' })
    ? 'create.private.text'
    : announcesToAll(parley, draft)
      ? 'listed.everyone'
      : 'listed.open';
  return (
    <Page title={t('create.group')} onBack={onBack}>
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
        <Card hint={t(isListed(parley, draft) ? 'create.listed.text' : 'create.group.text')}>
          <RadioRow icon="lock" label={t('create.private')} detail={t('create.private.text')} {...option('private')} />
          {inNetwork && (
            <RadioRow icon="globe" label={t('listed.open')} detail={t('create.listed.on')} {...option('open')} />
          )}
          <RadioRow
            icon="channel"
            label={t('create.channel')}
            detail={
              <>
                {t('create.announcements')}
                <br />
                {t(audience)}
              </>
            }
            {...option('announcements')}
          />
        </Card>
        <Card>
          <SwitchRow
            icon="history"
            label={t('history')}
            detail={t(hasHistory(parley, draft) ? 'history.withEvents' : 'history.off')}
            checked={hasHistory(parley, draft)}
            onChange={history => onChange({ ...draft, history })}
          />
        </Card>
      </Form>
    </Page>
  );
}
