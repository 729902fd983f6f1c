import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { Field } from '../components/field';
import { reportUnexpected } from '../shared/errors';
import { t } from '../shared/texts';

/** The name of a new account. While the user types it, the rest of the page is loaded. */
export function useNewName(): [string, (name: string) => void] {
  const [name, setName] = useState('');
  // A failure is shown when the script is needed.
  useEffect(() => void (name && import('../main-layout').catch(reportUnexpected)), [name === '']);
  return [name, setName];
}

export function NameField(props: { value: string; onInput: (name: string) => void }): JSX.Element {
  return (
    <Field
      label={t('welcome.name')}
      required
      autofocus
      maxLength={64}
      autocomplete="nickname"
      enterkeyhint="go"
      value={props.value}
      // A name of spaces alone would count as filled in.
      onInput={name => props.onInput(name.trimStart())}
    />
  );
}
