import type { ComponentChildren, JSX } from 'preact';

/** A collapsible section. */
export function Collapsible({ title, children }: { title: string; children: ComponentChildren }): JSX.Element {
  return (
    <details>
      <summary>{title}</summary>
      <div class="fold">{children}</div>
    </details>
  );
}
