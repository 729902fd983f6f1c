import type { JSX } from 'preact';

interface Props {
  label: string;
  value: string;
  onChange: (words: string) => void;
}

/** A field for secret words, without the browser's spelling and translation, which may send the words away. */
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
        onInput={(event) => onChange(event.currentTarget.value)}
      />
    </label>
  );
}
