import type { JSX } from 'preact';
import { useId, useState } from 'preact/hooks';
import type { Address, Person } from '../../model';
import { useParley } from './context';
import { FlagOf } from '../components/flag';
import { Name } from './person';
import { t } from './texts';

interface Props {
  chosen: readonly Address[];
  onChange: (chosen: readonly Address[]) => void;
  /** People to leave out, because they are members already. */
  without?: readonly Address[];
}

/** Selects people from the user's contacts, or by an invitation. */
export function PeoplePicker({ chosen, onChange, without = [] }: Props): JSX.Element {
  const parley = useParley();
  const id = useId();
  const [pasted, setPasted] = useState<readonly Person[]>([]);
  const known = parley.conversations.value.flatMap(chat => (chat.peer ? [chat.peer] : []));
  const people = [...pasted, ...known].filter(person => !without.includes(person.address));
  const toggle = (address: Address): void =>
    onChange(chosen.includes(address) ? chosen.filter(one => one !== address) : [...chosen, address]);
  const paste = async (field: HTMLInputElement): Promise<void> => {
    const address = parley.people.readInvitation(field.value);
    if (!address || people.some(person => person.address === address)) return;
    const person = await parley.people.lookUp(address);
    field.value = '';
    setPasted([person, ...pasted]);
    onChange([...chosen, address]);
  };
  return (
    <fieldset class="choose">
      <legend>{t('people')}</legend>
      {people.map(person => (
        <label key={person.address} class="choice">
          <input type="checkbox" checked={chosen.includes(person.address)} onChange={() => toggle(person.address)} />
          <FlagOf address={person.address} />
          <span>
            <Name person={person} />
          </span>
        </label>
      ))}
      <label for={id}>{t('people.paste')}</label>
      <input
        id={id}
        type="text"
        autocomplete="off"
        spellcheck={false}
        placeholder="0x…"
        onInput={event => void paste(event.currentTarget)}
      />
    </fieldset>
  );
}
