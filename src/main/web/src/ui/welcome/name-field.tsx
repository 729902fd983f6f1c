import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { Field } from '../components/field';
import { reportUnexpected } from '../shared/errors';
import { t } from '../shared/texts';

/** Loads the rest of the page while the user is busy with a form. A failure is shown when the script is needed. */
export function usePreload(isBusy = true): void {
  useEffect(() => void (isBusy && import('../main-layout').catch(reportUnexpected)), [isBusy]);
}

/** The name of a new account. */
export function useNewName(): [string, (name: string) => void] {
  const [name, setName] = useState('');
  usePreload(name !== '');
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
