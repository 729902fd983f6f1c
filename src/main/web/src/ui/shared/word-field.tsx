import type { JSX } from 'preact';

interface Props {
  label: string;
  value: string;
  onChange: (words: string) => void;
}

/** A field for secret words. Spell checking and translation are off, since they may send the words to a server. */
export function WordField({ label, value, onChange }: Props): JSX.Element {
  return (
    <label>
      {label}
      <textarea
        required
        rows={3}
        spellcheck={false}
        autocomplete="off"
        autocapitalize="none"
        translate={false}
        value={value}
        onInput={event => onChange(event.currentTarget.value)}
      />
    </label>
  );
}
