import type { JSX } from 'preact';
import type { Conversation, Found, Message, Parley, Person } from '../../../model';
import { ErrorMessage, useAction } from '../../components/action';
import { NoteFlag, PersonFlag } from '../../components/flag';
import { useParley } from '../../shared/context';
import { focusHit } from '../../shared/focus';
import { findsNotes } from '../../shared/note-to-self';
import { openChat } from '../../shared/open-chat';
import { nameOf } from '../../shared/person';
import { go } from '../../shared/route';
import { t } from '../../shared/texts';
import { columns } from '../../shared/viewport';
import { filterGroups, useListedGroups } from '../../widgets/club/listed-groups';
import { ChatFlag, Name, TitleOf } from '../../widgets/people/person';
import { useColleagues } from '../../widgets/people/use-colleagues';
import { HitRow } from '../../widgets/search/hit-row';
import { Outcome } from '../../widgets/search/outcome';
import { ChatList } from './chat-list';
import { GroupHits } from './search-hits';

export { Filters } from '../../widgets/search/filters';

/** The maximum number of results per section, so that later sections stay reachable. */
const MAX_ROWS = 20;

/** What a search found on this device: chats, people without a chat, and messages. Colleagues and groups to join come from the server. */
export function Results({ found }: { found: Found }): JSX.Element {
  const parley = useParley();
  const me = parley.me.value!;
  const isFiltered = Object.values(found.filter).some(Boolean);
  const showsNotes = !isFiltered && findsNotes(found.text, me);
  // Look the chats up again: the results are a snapshot, but a row's menu can change or delete its chat.
  const ids = new Set(found.conversations.map(({ id }) => id));
  const chats = [parley.conversations, parley.archived, parley.requests].flatMap(list =>
    list.value.filter(({ id, peer }) => (peer?.isMe ? showsNotes : ids.has(id))),
  );
  const wanted = isFiltered ? undefined : found.text;
  const colleagues = useColleagues(wanted);
  const listed = useListedGroups();
  const groups = (wanted ? filterGroups(listed.value ?? [], wanted) : []).filter(
    ({ state }) => state === 'open' || state === 'due',
  );
  const searching =
    found.searching || colleagues.searching || (!!parley.network.value && !listed.value && !listed.problem);
  const peers = new Set(chats.map(({ peer }) => peer?.address));
  const notes: Person[] = showsNotes ? [{ address: me.address, name: me.name, isMe: true }] : [];
  const people = [...found.people, ...[...notes, ...colleagues.people].filter(({ address }) => !peers.has(address))];
  return (
    <div class="search-results">
      {chats.length > 0 && <h2 class="card-label">{t('list')}</h2>}
      <ChatList chats={chats.slice(0, MAX_ROWS)} onOpen={() => clearQuery(parley)} />
      <Rest count={chats.length - MAX_ROWS} />
      {groups.length > 0 && <GroupHits groups={groups.slice(0, MAX_ROWS)} />}
      <Rest count={groups.length - MAX_ROWS} />
      {people.length > 0 && <People people={people.slice(0, MAX_ROWS)} />}
      {colleagues.end ? (
        <small class="card-hint">{t('search.keepTyping')}</small>
      ) : (
        <Rest count={people.length - MAX_ROWS} />
      )}
      {found.messages.length > 0 && <h2 class="card-label">{t('log')}</h2>}
      <ul>
        {found.messages.map(({ chat, message }) => (
          <Hit key={message.id} chat={chat} message={message} wanted={found.text} />
        ))}
      </ul>
      <Outcome found={{ ...found, conversations: chats, people, searching }} groups={groups.length} />
    </div>
  );
}

/** Uncovers the list beside a chat that was found. On a phone, Back returns to the results. */
function clearQuery(parley: Parley): void {
  if (columns.peek() > 1) parley.search('');
}

function Rest({ count }: { count: number }): JSX.Element | null {
  return count > 0 ? <small class="card-hint">{t('search.more', { count })}</small> : null;
}

function People({ people }: { people: readonly Person[] }): JSX.Element {
  const parley = useParley();
  const { problem, run } = useAction();
  const open = async ({ address }: Person): Promise<void> => {
    go({ at: 'chat', chat: await parley.people.dialog(address) });
    clearQuery(parley);
  };
  return (
    <>
      <h2 class="card-label">{t('search.people')}</h2>
      <ul>
        {people.map(person => {
          const groups = (person.isMe ? [] : parley.people.commonGroups(person.address)).map(({ title }) => title);
          return (
            <li key={person.address}>
              <button type="button" class="chat-row search-hit" onClick={() => void run(() => open(person))}>
                {person.isMe ? <NoteFlag /> : <PersonFlag person={person} />}
                <span class="chat-row-title">
                  {person.isMe ? <bdi class="name">{t('self')}</bdi> : <Name person={person} marks />}
                </span>
                <span class="chat-row-preview">
                  <span class="preview-text">{groups[0] && t('search.memberOf', { group: groups[0] })}</span>
                </span>
              </button>
            </li>
          );
        })}
      </ul>
      <ErrorMessage of={problem} />
    </>
  );
}

function Hit({ chat, message, wanted }: { chat: Conversation; message: Message; wanted: string }): JSX.Element {
  const parley = useParley();
  const show = async (): Promise<void> => {
    go({ at: 'chat', chat: chat.id });
    await openChat(parley, chat.id);
    await parley.opened.value?.show(message.id);
    focusHit({ chat: chat.id, message: message.id, words: wanted });
  };
  return (
    <HitRow
      message={message}
      wanted={wanted}
      flag={<ChatFlag chat={chat} />}
      title={<TitleOf chat={chat} />}
      author={message.own ? t('message.you') : chat.kind === 'group' ? nameOf(message.author) : undefined}
      onClick={() => void show()}
    />
  );
}
