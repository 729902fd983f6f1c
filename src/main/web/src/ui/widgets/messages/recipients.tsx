import { Fragment, type JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { fold } from '../../../fold';
import type { ChatId, Conversation, Parley, Person } from '../../../model';
import { SearchField } from '../../components/field';
import { PersonFlag } from '../../components/flag';
import { Card, type RowText } from '../../components/row';
import { usePaging } from '../../components/use-paging';
import { useParley } from '../../shared/context';
import { nameOf, titleOf } from '../../shared/person';
import { t } from '../../shared/texts';
import { ChatFlag, Name, TitleOf } from '../people/person';
import { useColleagues } from '../people/use-colleagues';
import { whyReadOnly } from './read-only';

/** A chat, or somebody with whom the user has none yet. */
export type Recipient = Conversation | Person;

const isChat = (one: Recipient): one is Conversation => 'id' in one;
export const keyOf = (one: Recipient): string => (isChat(one) ? one.id : one.address);
export const labelOf = (one: Recipient): string => (isChat(one) ? titleOf(one) : nameOf(one));

export const chatOf = async ({ people }: Parley, one: Recipient): Promise<ChatId> =>
  isChat(one) ? one.id : people.dialog(one.address);

export const rowOf = (one: Recipient): RowText => ({
  picture: isChat(one) ? <ChatFlag chat={one} size={36} /> : <PersonFlag person={one} size={36} />,
  label: isChat(one) ? <TitleOf chat={one} /> : <Name person={one} marks />,
});

/** The chats and people that the user can write to, below a search field. */
export function Recipients({ row }: { row: (one: Recipient) => JSX.Element }): JSX.Element {
  const { conversations, archived, contacts } = useParley();
  // Freeze the order once the chats have loaded, so that a new message does not move rows under the user's finger.
  const count = conversations.value.length + archived.value.length;
  const chats = useMemo(() => [...conversations.peek(), ...archived.peek()], [count > 0]);
  const peers = useMemo(() => new Set(chats.map(({ peer }) => peer?.address)), [chats]);
  const hasNoChat = ({ address, outside }: Person): boolean => !outside && !peers.has(address);
  const known = useMemo(
    () => [...chats.filter(one => !whyReadOnly(one)), ...contacts.peek().filter(hasNoChat)],
    [chats],
  );
  const [text, setText] = useState('');
  const wanted = fold(text.trim());
  const matches = useMemo(() => known.filter(one => fold(labelOf(one)).includes(wanted)), [known, wanted]);
  const [firstMatches, matchesEnd] = usePaging(matches);
  const colleagues = useColleagues(text);
  const shown = matchesEnd ? firstMatches : [...matches, ...colleagues.people.filter(hasNoChat)];
  return (
    <>
      <SearchField label={t('forward.search')} value={text} onInput={setText} />
      {(shown.length > 0 || colleagues.end) && (
        <Card>
          {shown.map(one => (
            <Fragment key={keyOf(one)}>{row(one)}</Fragment>
          ))}
          {matchesEnd ?? colleagues.end}
        </Card>
      )}
      <p class="no-match quiet centered" role="status">
        {text && shown.length === 0 && !colleagues.searching && t('search.nothing', { text })}
      </p>
    </>
  );
}
