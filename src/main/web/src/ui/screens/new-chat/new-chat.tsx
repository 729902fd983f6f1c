import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Address, Person } from '../../../model';
import { ErrorMessage } from '../../components/action';
import { SearchField } from '../../components/field';
import { NoteFlag, PersonFlag } from '../../components/flag';
import { Page } from '../../components/page';
import { Card, Row } from '../../components/row';
import { usePaging } from '../../components/use-paging';
import { useParley } from '../../shared/context';
import { isHomeScreenApp } from '../../shared/install';
import { findsNotes } from '../../shared/note-to-self';
import { offers } from '../../shared/offers';
import { go } from '../../shared/route';
import { t } from '../../shared/texts';
import { useHasGroupToJoin } from '../../widgets/club/listed-groups';
import { showInviteSheet, showPasteSheet } from '../../widgets/invitations/show-sheets';
import { useMayInvite } from '../../widgets/invitations/use-may-invite';
import { filterPeople } from '../../widgets/people/filter-people';
import { Name } from '../../widgets/people/person';
import { PasteLink, useStartChat } from '../../widgets/people/start-chat';
import { useColleagues } from '../../widgets/people/use-colleagues';

/** The page for starting a chat: with a contact or a colleague, by an invite link, or in a group. */
export function NewChat(): JSX.Element {
  const parley = useParley();
  const contacts = parley.contacts.value;
  const network = parley.network.value;
  const [text, setText] = useState('');
  const [pasted, setPasted] = useState<Address>();
  const [shown, end] = usePaging(useMemo(() => filterPeople(contacts, text), [contacts, text]));
  const colleagues = useColleagues(text);
  const all = end ? shown : [...shown, ...colleagues.people];
  const me = parley.me.value!;
  const showsNotes = findsNotes(text, me);
  const hasGroupToJoin = useHasGroupToJoin();
  const mayInvite = useMayInvite();
  const { problem, start } = useStartChat();
  const press = (event: KeyboardEvent): void => {
    if (event.key === 'Enter' && !event.isComposing && text && !colleagues.searching && all.length === 1)
      start(all[0]!.address);
  };
  const row = (person: Person): JSX.Element => (
    <Row
      key={person.address}
      picture={<PersonFlag person={person} size={36} />}
      label={<Name person={person} marks />}
      onClick={() => start(person.address)}
    />
  );
  return (
    <Page title={t('newChat')}>
      {(network || contacts.length > 0) && (
        <SearchField label={t('network.search')} value={text} onInput={setText} onKeyDown={press} />
      )}
      {!text && (
        <>
          <Card>
            {hasGroupToJoin && (
              <Row icon="group" label={t('listed.browse')} arrow onClick={() => go({ at: 'groups' })} />
            )}
            <Row
              icon={network ? 'add' : 'group'}
              label={t('create.group')}
              arrow
              onClick={() => go({ at: 'create' })}
            />
            {mayInvite && (
              <Row icon="link" label={t(network ? 'network.invite' : 'invite')} arrow onClick={showInviteSheet} />
            )}
            {/* On an iPhone, a link never opens the installed app. */}
            {network && isHomeScreenApp() && offers('invitations') && (
              <Row icon="copy" label={t('paste')} arrow onClick={showPasteSheet} />
            )}
          </Card>
          {!network && offers('invitations') && <PasteLink address={pasted} onChange={setPasted} />}
        </>
      )}
      <ErrorMessage of={problem} />
      {showsNotes && (
        <Card>
          <Row
            picture={<NoteFlag size={36} />}
            label={<span class="name">{t('self')}</span>}
            onClick={() => start(me.address)}
          />
        </Card>
      )}
      {(all.length > 0 || colleagues.end) && (
        <Card label={t('search.people')}>
          {all.map(row)}
          {end ?? colleagues.end}
        </Card>
      )}
      <p class="no-match quiet centered" role="status">
        {text && all.length === 0 && !showsNotes && !colleagues.searching && t('search.nothing', { text })}
      </p>
    </Page>
  );
}
