import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { back } from '../shared/route';
import { t } from '../shared/texts';
import { IconButton } from './button';

interface Props {
  title: string;
  /** Buttons that stay at the bottom while the content scrolls. */
  footer?: ComponentChildren;
  /** Overrides Back, for a page that is an overlay rather than a route. */
  onBack?: () => void;
  /** Hides the page but keeps its state, while a later step is shown. */
  hidden?: boolean;
  children: ComponentChildren;
}

/** A page of cards, below a bar with its title and a back button. */
export function Page({ title, footer, onBack = back, hidden, children }: Props): JSX.Element {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), [title, hidden]);
  return (
    <section class="page" aria-label={title} hidden={hidden}>
      <header class="bar">
        <IconButton icon="back" label={t('back')} onClick={onBack} />
        <h1 ref={heading} tabIndex={-1}>
          {title}
        </h1>
      </header>
      <div class="page-content stack">{children}</div>
      {footer && <footer class="page-footer stack">{footer}</footer>}
    </section>
  );
}
