/** Rows with a control that applies at once. All are real form controls. */
import type { JSX } from 'preact';
import { useId } from 'preact/hooks';
import { rowClass, RowStart, type RowText } from './row';

interface Props extends RowText {
  checked: boolean;
  onChange: (checked: boolean) => void;
}

interface InputProps extends Props {
  control: 'switch' | 'checkbox' | 'radio';
  group?: string;
}

function InputRow({ control, group, checked, onChange, ...text }: InputProps): JSX.Element {
  return (
    <label class={rowClass(text)}>
      <RowStart {...text} />
      <input
        class={control}
        {...(control === 'switch' ? { type: 'checkbox', role: 'switch' } : { type: control as 'checkbox' })}
        name={group}
        checked={checked}
        onChange={({ currentTarget }) => {
          const wanted = currentTarget.checked;
          // Reset the DOM state: if the change is rejected or needs confirmation, no render would do so.
          if (control === 'switch') currentTarget.checked = checked;
          onChange(wanted);
        }}
      />
    </label>
  );
}

export const SwitchRow = (props: Props): JSX.Element => <InputRow control="switch" {...props} />;

export const CheckRow = (props: Props): JSX.Element => <InputRow control="checkbox" {...props} />;

/** One of the rows with the same `group`, of which only one can be selected. */
export const RadioRow = (props: Props & { group: string }): JSX.Element => <InputRow control="radio" {...props} />;

interface ChoiceProps<T> {
  label: string;
  options: readonly (readonly [value: T, label: string])[];
  value: T;
  onChange: (value: T) => void;
}

/** Two or three options side by side, for the end of a row. */
export function Choice<T>({ label, options, value, onChange }: ChoiceProps<T>): JSX.Element {
  const group = useId();
  return (
    <span class="choice" role="radiogroup" aria-label={label}>
      {options.map(([option, text]) => (
        <label>
          <input type="radio" name={group} checked={option === value} onChange={() => onChange(option)} />
          <span>{text}</span>
        </label>
      ))}
    </span>
  );
}
