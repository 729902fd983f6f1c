import type { ComponentChildren, JSX } from 'preact';

interface Props {
  /** Yellow asks for attention, grey counts what is muted, blue marks a mention, and `tag` names a property such as "Admin". */
  look?: 'unread' | 'muted' | 'mentioned' | 'tag';
  /** The accessible name, which replaces the text for screen readers. */
  label?: string;
  children: ComponentChildren;
}

/** A number or a word on a small swallow-tailed flag. */
export function Badge({ look = 'unread', label, children }: Props): JSX.Element {
  return (
    <span class={`badge ${look}`} role={label ? 'img' : undefined} aria-label={label}>
      {children}
    </span>
  );
}
