import { signal } from '@preact/signals';
import type { Address, ChatId } from '../../model';

/**
 * The current route. It is kept in `history.state` and not in the URL, which would record who talks with whom. Only the
 * operator's page has its own URL.
 */
export type Route =
  | { readonly at: 'list'; readonly view?: ListView }
  | { readonly at: 'chat'; readonly chat: ChatId }
  | { readonly at: 'details'; readonly chat: ChatId }
  | { readonly at: 'begin' }
  | { readonly at: 'create'; readonly kind: 'group' | 'channel' }
  | { readonly at: 'invited'; readonly by: Address }
  | { readonly at: 'settings'; readonly page?: SettingsPage }
  | { readonly at: 'operator' }
  /** The link that another device of the user shows. */
  | { readonly at: 'joining'; readonly link: string };

export type ListView = 'requests' | 'archived' | 'search';

export type SettingsPage = 'words' | 'devices' | 'blocked' | 'backup' | 'advanced' | 'help';

/** An entry of the browser's history. */
interface Place {
  readonly route: Route;
  /** The number of earlier entries that belong to this page. */
  readonly depth: number;
  /** The number of entries with this route that were added for layers, including this one. */
  readonly layers: number;
}

const LIST: Place = { route: { at: 'list' }, depth: 0, layers: 0 };

const isPlace = (state: unknown): state is Place => typeof state === 'object' && state !== null && 'layers' in state;

const stored = (): Place => (isPlace(history.state) ? history.state : LIST);

let here = stored();
// From now on only an entry for a link that was just opened has no state.
history.replaceState(here, '');

export const route = signal<Route>(here.route);

/**
 * How to close each open layer (a sheet, a menu, the photo viewer), the top one last. Each layer has an entry in the
 * history, so that Back closes it and nothing else. A layer that is closed in another way leaves its entry behind,
 * because `history.back()` is asynchronous and would race with the next navigation. Such an entry is reused or skipped.
 */
const layers: (() => void)[] = [];

const same = (a: Route, b: Route): boolean => JSON.stringify(a) === JSON.stringify(b);

const addressOf = ({ at }: Route): string => location.pathname + (at === 'operator' ? '#operator' : '');

function store(place: Place, how: 'pushState' | 'replaceState'): void {
  history[how]((here = place), '', addressOf(place.route));
}

function show(next: Route): void {
  if (same(route.peek(), next)) return;
  for (const close of layers.splice(0).reverse()) close();
  route.value = next;
}

addEventListener('popstate', () => {
  const from = here;
  here = stored();
  const leftLayer = from.layers > 0 && isPlace(history.state) && here.depth === from.depth - 1;
  if (!leftLayer) return show(here.route);
  // The route may have been replaced while the layer's entry was on top.
  replace(from.route);
  if (layers.length > 0) layers.pop()!();
  else history.go(-here.layers - 1);
});

/** Lets Back call `close` instead of leaving the route. Call the returned function when the layer has gone. */
export function addLayer(close: () => void): () => void {
  layers.push(close);
  if (here.layers < layers.length) store({ ...here, depth: here.depth + 1, layers: here.layers + 1 }, 'pushState');
  return () => {
    if (layers.includes(close)) layers.splice(layers.indexOf(close), 1);
  };
}

export function go(next: Route): void {
  if (same(route.peek(), next)) return;
  if (here.layers > 0) store({ route: next, depth: here.depth, layers: 0 }, 'replaceState');
  else store({ route: next, depth: here.depth + 1, layers: 0 }, 'pushState');
  show(next);
}

/** Navigates so that Back does not return to the current route. */
export function replace(next: Route): void {
  store({ ...here, route: next }, 'replaceState');
  show(next);
}

/** Returns to the previous route, or to the list if there is none. */
export function back(): void {
  if (here.depth === here.layers) return replace(LIST.route);
  history.go(-here.layers - 1);
}
