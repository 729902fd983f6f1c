import type { JSX } from 'preact';
import { Field } from '../components/field';
import { t } from '../shared/texts';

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
