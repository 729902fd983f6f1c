import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Address } from '../../model';
import { SearchField } from '../components/field';
import { FlagOf } from '../components/flag';
import { Page } from '../components/page';
import { Card, Row } from '../components/row';
import { ErrorMessage } from '../shared/action';
import { useParley } from '../shared/context';
import { filterPeople } from '../shared/filter-people';
import { Name } from '../shared/person';
import { go } from '../shared/route';
import { t } from '../shared/texts';
import { usePaging } from '../shared/use-paging';
import { showInviteSheet } from './first-chat';
import { PasteLink, useStartChat } from './start-chat';

/** The page for starting a chat: with a contact, by an invite link, or as a new group or channel. */
export function NewChat(): JSX.Element {
  const contacts = useParley().contacts.value;
  const [text, setText] = useState('');
  const [pasted, setPasted] = useState<Address>();
  const [shown, end] = usePaging(useMemo(() => filterPeople(contacts, text), [contacts, text]));
  const { problem, start } = useStartChat();
  const press = (event: KeyboardEvent): void => {
    if (event.key === 'Enter' && !event.isComposing && text && shown.length === 1) start(shown[0]!.address);
  };
  return (
    <Page title={t('newChat')}>
      {contacts.length > 0 && (
        <SearchField label={t('contacts.search')} value={text} onInput={setText} onKeyDown={press} />
      )}
      {!text && (
        <>
          <Card>
            <Row icon="group" label={t('create.group')} arrow onClick={() => go({ at: 'create', kind: 'group' })} />
            <Row
              icon="channel"
              label={t('create.channel')}
              arrow
              onClick={() => go({ at: 'create', kind: 'channel' })}
            />
            <Row icon="link" label={t('invite')} arrow onClick={showInviteSheet} />
          </Card>
          <PasteLink address={pasted} onChange={setPasted} />
        </>
      )}
      <ErrorMessage of={problem} />
      {shown.length > 0 && (
        <Card label={t('contacts')}>
          {shown.map(person => (
            <Row
              key={person.address}
              picture={<FlagOf address={person.address} size={36} />}
              label={<Name person={person} marks />}
              onClick={() => start(person.address)}
            />
          ))}
          {end}
        </Card>
      )}
      <p class="no-match quiet centered" role="status">
        {text && shown.length === 0 && t('search.nothing', { text })}
      </p>
    </Page>
  );
}
