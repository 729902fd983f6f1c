import { effect, signal } from '@preact/signals';
import type { Parley } from '../model';

/** Applies the chosen theme to the page, and gives the browser's own bar the colour of the page's top. */
export function followTheme(parley: Parley): void {
  const systemChanges = signal(0);
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => systemChanges.value++);
  effect(() => {
    void systemChanges.value;
    document.documentElement.dataset['theme'] = parley.settings.value.theme;
    const isWelcome = !['loading', 'ready'].includes(parley.phase.value);
    for (const meta of document.querySelectorAll<HTMLMetaElement>('meta[name="theme-color"]')) {
      // The `theme-color` meta tag accepts no CSS variable, so resolve it through the computed style.
      meta.style.color = isWelcome ? 'var(--own)' : 'var(--paper)';
      meta.content = getComputedStyle(meta).color || meta.content;
    }
  });
}
