import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { Icon } from './icon';
import { back, route } from '../shared/route';
import { t } from '../shared/texts';

/** A page beside the list, with its title above and a way back. */
export function Page({ title, children }: { title: string; children: ComponentChildren }): JSX.Element {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  return (
    <section class="page" aria-label={title}>
      <header class="head">
        {route.value.at !== 'list' && (
          <button type="button" class="bare square" aria-label={t('back')} onClick={back}>
            <Icon name="back" />
          </button>
        )}
        <h1 ref={heading} tabIndex={-1}>
          {title}
        </h1>
      </header>
      <div class="content">{children}</div>
    </section>
  );
}
