import type { InputHTMLAttributes, JSX } from 'preact';
import { Icon } from './icon';

type Attributes = Pick<
  InputHTMLAttributes<HTMLInputElement>,
  | 'id'
  | 'required'
  | 'maxLength'
  | 'autofocus'
  | 'autocomplete'
  | 'enterkeyhint'
  | 'onKeyDown'
  | 'onClick'
  | 'placeholder'
  | 'min'
  | 'max'
>;

interface Props extends Attributes {
  label: string;
  value: string;
  onInput: (value: string) => void;
}

interface FieldProps extends Props {
  type?: 'text' | 'password' | 'date' | 'datetime-local';
  /** For codes, links and secrets. Turns off spell checking and translation, which may send the text to a server. */
  verbatim?: boolean;
  /** The number of rows, for a multi-line field. */
  rows?: number;
}

const VERBATIM = { spellcheck: false, autocapitalize: 'none', autocorrect: 'off', translate: false } as const;

/** A text field with its label inside. */
export function Field({ label, onInput, type = 'text', verbatim, rows, ...attributes }: FieldProps): JSX.Element {
  const Input = (rows ? 'textarea' : 'input') as 'input';
  return (
    <label class="field">
      <small>{label}</small>
      <Input
        {...((rows ? { rows } : { type }) as { type: 'text' })}
        dir={type === 'text' && !attributes.value ? undefined : 'auto'}
        autocomplete="off"
        {...(verbatim && VERBATIM)}
        {...attributes}
        onInput={event => onInput(event.currentTarget.value)}
      />
    </label>
  );
}

/** A field that filters while the user types. `keyHint` names the shortcut that leads to it. */
export function SearchField({ label, onInput, keyHint, ...attributes }: Props & { keyHint?: string }): JSX.Element {
  return (
    <label class="search-field">
      <Icon name="search" />
      <input
        type="search"
        autocomplete="off"
        aria-label={label}
        placeholder={label}
        {...attributes}
        onInput={event => onInput(event.currentTarget.value)}
      />
      {keyHint && !attributes.value && (
        <kbd class="key-hint" aria-hidden="true">
          {keyHint}
        </kbd>
      )}
    </label>
  );
}
