/** The chips that narrow a search to one author, one chat, or the mentions of the user. */
import type { ComponentChildren, JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { fold } from '../../../fold';
import type { Conversation, Parley, Person, SearchFilter } from '../../../model';
import { SearchField } from '../../components/field';
import { PersonFlag } from '../../components/flag';
import { Icon } from '../../components/icon';
import { present } from '../../components/modal';
import { Sheet } from '../../components/sheet';
import { useParley } from '../../shared/context';
import { nameOf, titleOf } from '../../shared/person';
import { t } from '../../shared/texts';
import { ChatFlag, Name, TitleOf } from '../people/person';

/** From this many letters on, a person or a chat whose name begins with them is suggested. */
const SUGGEST_FROM = 3;
/** The maximum number of options in the filter sheet. */
const LISTED = 50;

type Kind = 'author' | 'chat';

interface Option {
  readonly id: string;
  readonly label: string;
  readonly filter: SearchFilter;
  readonly view: () => ComponentChildren;
}

const authorOption = (author: Person, me: string): Option => ({
  id: author.address,
  label: author.address === me ? t('message.you') : nameOf(author),
  filter: { author },
  view: () => [
    <PersonFlag person={author} size={24} />,
    author.address === me ? <bdi class="name">{t('message.you')}</bdi> : <Name person={author} />,
  ],
});

const chatOption = (chat: Conversation): Option => ({
  id: chat.id,
  label: titleOf(chat),
  filter: { chat },
  view: () => [<ChatFlag chat={chat} size={24} />, <TitleOf chat={chat} />],
});

function matching(options: readonly Option[], text: string): readonly Option[] {
  const wanted = fold(text.trim());
  return wanted ? options.filter(({ label }) => fold(label).includes(wanted)) : options;
}

/** The people who may have written in a chat, or in any chat. */
function authorsIn(parley: Parley, chat: Conversation | undefined): readonly Person[] {
  if (chat?.peer) return [chat.peer];
  const open = parley.opened.value;
  if (!chat || open?.id !== chat.id) return parley.contacts.value;
  // Former members have messages too.
  const people = [...open.members.value.map(({ person }) => person), ...open.messages.peek().map(one => one.author)];
  return [...new Map(people.map(person => [person.address, person])).values()].filter(({ blocked }) => !blocked);
}

interface Props {
  text: string;
  filter: SearchFilter;
  /** The only chat that is searched. */
  within?: Conversation;
  onSearch: (text: string, filter: SearchFilter) => void;
}

export function Filters({ text, filter, within, onSearch }: Props): JSX.Element {
  const parley = useParley();
  const row = useRef<HTMLDivElement>(null);
  const me = parley.me.value!;
  const optionsOf = (kind: Kind): Option[] =>
    kind === 'chat'
      ? [...parley.conversations.value, ...parley.archived.value].map(chatOption)
      : [me, ...authorsIn(parley, within ?? filter.chat).filter(({ address }) => address !== me.address)].map(person =>
          authorOption(person, me.address),
        );
  const apply = (words: string, change: SearchFilter): void => {
    // Focus the search field, since the chip is about to be removed and the user may keep typing.
    row.current!.closest('.list, .chat-search')!.querySelector('input')!.focus();
    onSearch(words, { ...filter, ...change });
  };
  const pick = (kind: Kind): void =>
    present(close => (
      <Picker kind={kind} options={optionsOf(kind)} onPick={one => apply(text, one.filter)} onClose={close} />
    ));

  const kinds: Kind[] = within ? ['author'] : ['author', 'chat'];
  const chosen = {
    author: filter.author && authorOption(filter.author, me.address),
    chat: filter.chat && chatOption(filter.chat),
  };
  const typed = fold(text.trim());
  const suggested = (kind: Kind): readonly Option[] =>
    chosen[kind] || typed.length < SUGGEST_FROM
      ? []
      : optionsOf(kind)
          .filter(({ label, filter }) => !filter.chat?.peer && fold(label).startsWith(typed))
          .slice(0, 1);
  return (
    <div ref={row} class="search-filters" role="group" aria-label={t('search.filters')}>
      {kinds.flatMap(kind =>
        suggested(kind).map(option => (
          <button key={option.id} type="button" class="chip unset" onClick={() => apply('', option.filter)}>
            <small>{t(`search.${kind}`)}</small> {option.view()}
          </button>
        )),
      )}
      {kinds.map(kind =>
        chosen[kind] ? (
          <button key={kind} type="button" class="chip" onClick={() => apply(text, { [kind]: undefined })}>
            <small>{t(`search.${kind}`)}</small> {chosen[kind].view()}
            <Icon name="close" inline label={t('search.removeFilter')} />
          </button>
        ) : (
          <button key={kind} type="button" class="chip unset" aria-haspopup="dialog" onClick={() => pick(kind)}>
            {t(`search.${kind}.any`)}
            <Icon name="down" inline />
          </button>
        ),
      )}
      {/* The mentions chip needs a second line, so it is hidden while the user types. */}
      {!within?.peer && (filter.mentions || !text) && (
        <button
          type="button"
          class={filter.mentions ? 'chip' : 'chip unset'}
          onClick={() => apply(text, { mentions: !filter.mentions })}
        >
          <Icon name="at" inline />
          {t('search.mentions')}
          {filter.mentions && <Icon name="close" inline label={t('search.removeFilter')} />}
        </button>
      )}
    </div>
  );
}

interface PickerProps {
  kind: Kind;
  options: readonly Option[];
  onPick: (option: Option) => void;
  onClose: () => void;
}

function Picker({ kind, options, onPick, onClose }: PickerProps): JSX.Element {
  const [text, setText] = useState('');
  const found = matching(options, text);
  const choose = (option: Option, button: Element): void => {
    // Close the dialog first, since nothing outside an open modal can take the focus.
    button.closest('dialog')!.close();
    onClose();
    onPick(option);
  };
  return (
    <Sheet title={t(`search.${kind}.title`)} onClose={onClose}>
      <SearchField label={t('search.byName')} value={text} onInput={setText} />
      <ul class="filter-options">
        {found.slice(0, LISTED).map(option => (
          <li key={option.id}>
            <button type="button" onClick={event => choose(option, event.currentTarget)}>
              {option.view()}
            </button>
          </li>
        ))}
      </ul>
      <small class="centered" role="status">
        {found.length === 0 && t('search.nothing', { text })}
        {found.length > LISTED && t('search.more', { count: found.length - LISTED })}
      </small>
    </Sheet>
  );
}
