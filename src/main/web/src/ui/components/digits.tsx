import type { JSX } from 'preact';

/** A number that people compare on two screens, in groups of digits. */
export function Digits({ of }: { of: string }): JSX.Element {
  return (
    <p class="digits">
      {of.split(' ').map(group => (
        <span>{group}</span>
      ))}
    </p>
  );
}
