import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Address } from '../../../model';
import { Field } from '../../components/field';
import { useParley } from '../../shared/context';
import { openLinkIn } from '../../shared/opened-link';
import { t } from '../../shared/texts';

interface Props {
  /** Receives the address from a pasted link, or undefined for any other text. */
  onInput: (address: Address | undefined) => void;
  onEnter?: () => void;
  /** A link to a group or a network is opened, instead of being refused. */
  joins?: boolean;
  /** People whose links are refused, because they are members already. */
  members?: ReadonlySet<Address>;
}

/** The field for somebody's invite link. A link does not stay in it: the caller shows the person instead. */
export function LinkField({ onInput, onEnter, joins, members }: Props): JSX.Element {
  const parley = useParley();
  const [{ text, error }, setState] = useState<{ text: string; error?: 'invalid' | 'own' | 'member' }>({ text: '' });
  const read = (typed: string): void => {
    if (joins && openLinkIn(parley, typed)) {
      setState({ text: '' });
      return onInput(undefined);
    }
    const address = parley.people.readInvitation(typed);
    if (!address) {
      setState({ text: typed, error: typed.trim() ? 'invalid' : undefined });
      return onInput(undefined);
    }
    const error = address === parley.me.value?.address ? 'own' : members?.has(address) ? 'member' : undefined;
    setState({ text: '', error });
    onInput(error ? undefined : address);
  };
  const press = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    onEnter?.();
  };
  return (
    <div class="link-field">
      <Field label={t('paste')} verbatim enterkeyhint="go" value={text} onInput={read} onKeyDown={press} />
      <p class="error-message alarm" role="alert">
        {error && t(`paste.${error}`)}
      </p>
    </div>
  );
}
