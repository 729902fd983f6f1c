import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Address, Chat, Member } from '../../../../model';
import { Badge } from '../../../components/badge';
import { IconButton } from '../../../components/button';
import { SearchField } from '../../../components/field';
import { PersonFlag } from '../../../components/flag';
import { present } from '../../../components/modal';
import { Card, Row } from '../../../components/row';
import { useParley } from '../../../shared/context';
import { describeOutside } from '../../../shared/person';
import { language, t } from '../../../shared/texts';
import { filterPeople } from '../../../widgets/people/filter-people';
import { Name } from '../../../widgets/people/person';
import { MemberSheet } from './member-sheet';

/** A list of more members than this can be searched. */
const SEARCH_ABOVE = 8;
/** How many member rows each press adds. There is no infinite scrolling, so that the rows below stay reachable. */
const STEP = 50;

/** The user first, then the admins, then the others by name. */
function sorted(members: readonly Member[], me: Address | undefined, language: string): Member[] {
  const { compare } = new Intl.Collator(language);
  const section = ({ person, role }: Member): number =>
    person.address === me ? 0 : role === 'admin' ? 1 : person.name ? 2 : 3;
  return [...members].sort((a, b) => section(a) - section(b) || compare(a.person.name, b.person.name));
}

function matching(members: readonly Member[], query: string): readonly Member[] {
  const people = members.map(({ person }) => person);
  const matches = new Set(filterPeople(people, query));
  return members.filter(({ person }) => matches.has(person));
}

export function Members({ chat }: { chat: Chat }): JSX.Element | null {
  const parley = useParley();
  const me = parley.me.value?.address;
  const members = chat.members.value;
  const all = useMemo(() => sorted(members, me, language.value), [members, me, language.value]);
  /** The member search query; null while the search is closed. */
  const [query, setQuery] = useState<string | null>(null);
  const [limit, setLimit] = useState(STEP);
  const found = useMemo(() => matching(all, query ?? ''), [all, query]);
  const head = useRef<HTMLDivElement>(null);
  const isSearching = query !== null;
  useLayoutEffect(() => head.current?.querySelector('input')?.focus(), [isSearching]);
  useLayoutEffect(() => {
    // "Show more" has moved away or is gone, so the first new row takes the focus.
    if (limit === STEP) return;
    head.current!.parentElement!.querySelectorAll<HTMLElement>('.with-picture')[limit - STEP]?.focus();
  }, [limit]);
  const shown = found.slice(0, limit);
  if (all.length === 0) return null;

  const search = (next: string | null): void => {
    setQuery(next);
    setLimit(STEP);
  };
  const closeOnEscape = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return;
    event.preventDefault();
    head.current!.querySelector('button')!.focus();
    search(null);
  };
  return (
    <Card>
      <div ref={head} class="row details-heading">
        {isSearching ? (
          <SearchField label={t('member.search')} value={query} onInput={search} onKeyDown={closeOnEscape} />
        ) : (
          <h2>{t('member.count', { count: all.length })}</h2>
        )}
        {(isSearching || all.length > SEARCH_ABOVE) && (
          <IconButton
            icon={isSearching ? 'close' : 'search'}
            label={t(isSearching ? 'search.end' : 'member.search')}
            onClick={() => search(isSearching ? null : '')}
          />
        )}
      </div>
      {shown.map(member => (
        <MemberRow key={member.person.address} chat={chat} member={member} isMe={member.person.address === me} />
      ))}
      {found.length > limit && <Row icon="down" label={t('member.more')} onClick={() => setLimit(limit + STEP)} />}
      <p class={found.length > 0 ? 'visually-hidden' : 'row quiet'} role="status">
        {query && (found.length > 0 ? t('member.count', { count: found.length }) : t('member.notFound'))}
      </p>
    </Card>
  );
}

function MemberRow({ chat, member, isMe }: { chat: Chat; member: Member; isMe: boolean }): JSX.Element {
  const { person, role } = member;
  return (
    <Row
      picture={<PersonFlag person={person} size={36} />}
      label={
        <>
          <Name person={person} marks /> {isMe && <small class="member-you">{t('member.you')}</small>}
        </>
      }
      detail={describeOutside(person)}
      onClick={() => present(close => <MemberSheet chat={chat} opened={member} onClose={close} />)}
    >
      {role === 'admin' && <Badge look="tag">{t('member.admin')}</Badge>}
    </Row>
  );
}
