import { signal } from '@preact/signals';
import type { Address, ChatId } from '../../model';

/**
 * The current route. It is kept in `history.state` and not in the URL, which would record who talks with whom. Only the
 * operator's page has its own URL.
 */
export type Route =
  | { readonly at: 'list' }
  | { readonly at: 'chat'; readonly chat: ChatId }
  | { readonly at: 'details'; readonly chat: ChatId }
  | { readonly at: 'begin' }
  | { readonly at: 'create'; readonly kind: 'group' | 'channel' }
  | { readonly at: 'invited'; readonly by: Address }
  | { readonly at: 'settings' }
  | { readonly at: 'operator' }
  /** The link that another device of the user shows. */
  | { readonly at: 'joining'; readonly link: string };

interface Place {
  readonly route: Route;
  /** The number of earlier history entries that belong to this page. */
  readonly depth: number;
}

const LIST: Place = { route: { at: 'list' }, depth: 0 };

const isPlace = (state: unknown): state is Place => typeof state === 'object' && state !== null && 'route' in state;

const here = (): Place => (isPlace(history.state) ? history.state : LIST);

export const route = signal<Route>(here().route);

addEventListener('popstate', () => {
  route.value = here().route;
});

const addressOf = ({ at }: Route): string => location.pathname + (at === 'operator' ? '#operator' : '');

const same = (a: Route, b: Route): boolean => JSON.stringify(a) === JSON.stringify(b);

export function go(next: Route): void {
  if (same(route.value, next)) return;
  history.pushState({ route: next, depth: here().depth + 1 } satisfies Place, '', addressOf(next));
  route.value = next;
}

/** Navigates without adding a history entry. */
export function replace(next: Route): void {
  history.replaceState({ route: next, depth: here().depth } satisfies Place, '', addressOf(next));
  route.value = next;
}

export function back(): void {
  if (here().depth > 0) history.back();
  else replace(LIST.route);
}
