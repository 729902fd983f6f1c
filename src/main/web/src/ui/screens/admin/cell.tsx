import type { ComponentChildren, JSX } from 'preact';

/** A value in a row of a table. Its label is seen only where the table is too narrow for columns. */
export function Cell({ label, children }: { label: string; children: ComponentChildren }): JSX.Element {
  if (!children)
    return (
      <span class="cell empty" aria-hidden="true">
        –
      </span>
    );
  return (
    <span class="cell">
      <span class="cell-label">{label}: </span>
      {children}
    </span>
  );
}
