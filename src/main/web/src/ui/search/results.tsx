import type { ComponentChildren, JSX } from 'preact';
import type { Found, Message } from '../../model';
import { useParley } from '../shared/context';
import { FlagOf } from '../components/flag';
import { messageToFocus } from '../shared/focus';
import { flagOf, nameOf, TitleOf } from '../shared/person';
import { go } from '../shared/route';
import { Rows } from '../list/rows';
import { t } from '../shared/texts';
import { brief, date } from '../shared/time';
import { line } from '../shared/descriptions';

/** The number of characters shown before the match. */
const BEFORE = 24;

/** The results of a local search: people and groups first, then messages. */
export function Results({ found }: { found: Found }): JSX.Element {
  const empty = found.conversations.length === 0 && found.messages.length === 0;
  return (
    <>
      <p class="visually-hidden" role="status">
        {!found.searching && t('found', { count: found.conversations.length + found.messages.length })}
      </p>
      {found.conversations.length > 0 && <Rows chats={found.conversations} open={undefined} />}
      {found.messages.length > 0 && <h2>{t('found.messages')}</h2>}
      <ul>
        {found.messages.map(hit => (
          <Hit key={hit.message.id} hit={hit} text={found.text} />
        ))}
      </ul>
      {empty && <NoResults found={found} />}
    </>
  );
}

export function NoResults({ found: { searching, since, text } }: { found: Found }): JSX.Element | null {
  if (searching) return null;
  return (
    <p class="nobody">
      {since === undefined ? t('found.nothing', { text }) : t('found.nothingSince', { text, date: date(since) })}
    </p>
  );
}

type FoundMessage = Found['messages'][number];

function Hit({ hit, text }: { hit: FoundMessage; text: string }): JSX.Element {
  const parley = useParley();
  const { chat, message } = hit;
  const show = async (): Promise<void> => {
    go({ at: 'chat', chat: chat.id });
    await parley.open(chat.id);
    await parley.opened.value?.show(message.id);
    messageToFocus.value = message.id;
  };
  return (
    <HitRow message={message} text={text} onClick={() => void show()}>
      <FlagOf address={flagOf(chat)} shape={chat.kind} />
      <span class="title">
        <TitleOf chat={chat} />
      </span>
    </HitRow>
  );
}

interface RowProps {
  message: Message;
  text: string;
  onClick: () => void;
  children: ComponentChildren;
}

/** A message with the word that was found in it. */
export function HitRow({ message, text, onClick, children }: RowProps): JSX.Element {
  return (
    <li>
      <button type="button" class="chat-row" onClick={onClick}>
        {children}
        <time class="quiet">{brief(message.time)}</time>
        <span class="preview quiet">
          <Marked text={line(message.content, nameOf(message.author), message.own)} word={text} />
        </span>
      </button>
    </li>
  );
}

function Marked({ text, word }: { text: string; word: string }): JSX.Element {
  const at = text.toLocaleLowerCase().indexOf(word.trim().toLocaleLowerCase());
  if (at < 0) return <bdi>{text}</bdi>;
  const from = Math.max(0, at - BEFORE);
  const end = at + word.trim().length;
  return (
    <bdi>
      {from > 0 && '…'}
      {text.slice(from, at)}
      <mark>{text.slice(at, end)}</mark>
      {text.slice(end)}
    </bdi>
  );
}
