import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { Address } from '../../../model';
import { type Action, ErrorMessage, useAction } from '../../components/action';
import { Button } from '../../components/button';
import { FlagOf } from '../../components/flag';
import { useParley } from '../../shared/context';
import { go, route, startOver } from '../../shared/route';
import { t } from '../../shared/texts';
import { usePerson } from '../../shared/use-person';
import { LinkField } from './link-field';
import { Name } from './person';

interface StartChat extends Omit<Action, 'run'> {
  readonly start: (address: Address) => void;
}

/** Opens the chat with a person. Back then leads to the list, not to the page on which the person was found. */
export function useStartChat(onOpened?: () => void): StartChat {
  const parley = useParley();
  const { run, ...state } = useAction();
  const start = async (address: Address): Promise<void> => {
    const chat = await parley.people.dialog(address);
    onOpened?.();
    (route.peek().at === 'list' ? go : startOver)({ at: 'chat', chat });
  };
  return { ...state, start: address => void run(() => start(address)) };
}

interface Props {
  /** The person whose link was pasted. */
  address: Address | undefined;
  onChange: (address: Address | undefined) => void;
}

/** The field for an invite link, and below it the person to whom the link leads. */
export function PasteLink({ address, onChange }: Props): JSX.Element {
  const { busy, problem, start } = useStartChat();
  const person = usePerson(address);
  const card = useRef<HTMLDivElement>(null);
  useEffect(() => void card.current?.scrollIntoView({ block: 'nearest' }), [address]);
  return (
    <div>
      <LinkField joins onInput={onChange} onEnter={() => address && start(address)} />
      <div aria-live="polite">
        {address && (
          <div ref={card} class="pasted-person card stack">
            <p>
              <FlagOf address={address} name={person?.name} picture={person?.picture} />
              {person && <Name person={person} marks />}
            </p>
            <ErrorMessage of={problem} />
            <Button look="main" disabled={busy} onClick={() => start(address)}>
              {t('paste.start')}
            </Button>
          </div>
        )}
      </div>
    </div>
  );
}
