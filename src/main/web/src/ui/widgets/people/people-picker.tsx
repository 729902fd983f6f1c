import type { JSX, TargetedMouseEvent } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Address, Person } from '../../../model';
import { SearchField } from '../../components/field';
import { PersonFlag } from '../../components/flag';
import { Icon } from '../../components/icon';
import { Card, Row } from '../../components/row';
import { CheckRow } from '../../components/switch';
import { usePaging } from '../../components/use-paging';
import { useParley } from '../../shared/context';
import { reportUnexpected } from '../../shared/errors';
import { offers } from '../../shared/offers';
import { nameOf } from '../../shared/person';
import { t } from '../../shared/texts';
import { filterPeople } from './filter-people';
import { LinkField } from './link-field';
import { Name } from './person';
import { useColleagues } from './use-colleagues';

interface Props {
  chosen: readonly Address[];
  onChange: (chosen: readonly Address[]) => void;
  /** People to leave out, because they are members already. */
  without?: readonly Address[];
  /** The people to offer instead of the contacts and the network's members. */
  among?: readonly Person[];
}

/** Selects people from the user's contacts, and from the private network or else by their invite links. */
export function PeoplePicker({ chosen, onChange, without, among }: Props): JSX.Element {
  const parley = useParley();
  const contacts = among ?? parley.contacts.value;
  const inNetwork = parley.network.value !== undefined;
  const takesLinks = !inNetwork && offers('invitations');
  const picker = useRef<HTMLDivElement>(null);
  const [text, setText] = useState('');
  const [pasted, setPasted] = useState<readonly Person[]>([]);
  const members = useMemo(() => new Set(without), [without]);
  const byAddress = useMemo(
    () => new Map([...pasted, ...contacts].flatMap(one => (members.has(one.address) ? [] : [[one.address, one]]))),
    [pasted, contacts, members],
  );
  const matches = useMemo(() => filterPeople([...byAddress.values()], text), [byAddress, text]);
  const [firstMatches, matchesEnd] = usePaging(matches);
  const colleagues = useColleagues(among ? undefined : text);
  const shown = matchesEnd
    ? firstMatches
    : [...matches, ...colleagues.people.filter(({ address }) => !members.has(address))];
  /** Remembers search results, so that a selected person keeps their name when the query changes. */
  const seen = useRef(new Map<Address, Person>()).current;
  for (const person of colleagues.people) seen.set(person.address, person);
  const [showsLinkField, setShowsLinkField] = useState(takesLinks && byAddress.size === 0);
  const offersLink = takesLinks && !showsLinkField;

  const choose = (address: Address, isChosen: boolean): void => {
    const others = chosen.filter(other => other !== address);
    onChange(isChosen ? [...others, address] : others);
  };
  const addPasted = (address: Address | undefined): void => {
    if (!address) return;
    const show = (person: Person): void => setPasted(all => [person, ...all.filter(one => one.address !== address)]);
    choose(address, true);
    show({ address, name: '' });
    // Without a connection the person stays nameless, and can still be chosen.
    parley.people.lookUp(address).then(show, reportUnexpected);
  };
  const openLinkField = (): void => {
    setShowsLinkField(true);
    requestAnimationFrame(() => picker.current?.querySelector<HTMLElement>('.link-field input')?.focus());
  };

  return (
    <div ref={picker} class="people-picker stack" role="group" aria-label={t('picker')} tabIndex={-1}>
      {(inNetwork || byAddress.size > 0) && (
        <SearchField
          label={t('network.search')}
          value={text}
          onInput={setText}
          // Enter would submit a form around the picker.
          onKeyDown={event => event.key === 'Enter' && event.preventDefault()}
        />
      )}
      {chosen.length > 0 && (
        <Chips
          people={chosen.map(address => byAddress.get(address) ?? seen.get(address) ?? { address, name: '' })}
          onRemove={address => choose(address, false)}
        />
      )}
      {showsLinkField && <LinkField members={members} onInput={addPasted} />}
      {(shown.length > 0 || offersLink || colleagues.end) && (
        <Card>
          {offersLink && <Row icon="link" label={t('picker.byLink')} onClick={openLinkField} />}
          {shown.map(person => (
            <CheckRow
              key={person.address}
              picture={<PersonFlag person={person} size={36} />}
              label={<Name person={person} marks />}
              checked={chosen.includes(person.address)}
              onChange={isChosen => choose(person.address, isChosen)}
            />
          ))}
          {matchesEnd ?? colleagues.end}
        </Card>
      )}
      <p class="no-match quiet centered" role="status">
        {text && shown.length === 0 && !colleagues.searching && t('search.nothing', { text })}
      </p>
    </div>
  );
}

/** The chosen people. Pressing one takes the person out. */
function Chips({ people, onRemove }: { people: readonly Person[]; onRemove: (address: Address) => void }): JSX.Element {
  const chips = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => void (chips.current!.scrollTop = chips.current!.scrollHeight), [people.at(-1)?.address]);
  const remove = ({ currentTarget: chip }: TargetedMouseEvent<HTMLElement>, { address }: Person): void => {
    const next = chip.nextElementSibling ?? chip.previousElementSibling ?? chip.closest('.people-picker');
    (next as HTMLElement).focus({ preventScroll: true });
    onRemove(address);
  };
  return (
    <div ref={chips} class="chips">
      {people.map(person => (
        <button
          key={person.address}
          type="button"
          class="chip"
          aria-label={t('file.remove', { name: nameOf(person) })}
          onClick={event => remove(event, person)}
        >
          <PersonFlag person={person} size={24} />
          <Name person={person} />
          <Icon name="close" inline />
        </button>
      ))}
    </div>
  );
}
