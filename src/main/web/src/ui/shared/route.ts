import { signal } from '@preact/signals';
import { LOGIN_QUERY } from '../../base-url';
import type { Address, ChatId } from '../../model';
import type { Reported } from '../../report-link';
import { isSingleChat, showsChat } from './single-chat';

/**
 * The current route. It is kept in `history.state` and not in the URL, which would record who talks with whom. Only the
 * operator's page has its own URL. A view of a single chat leaves the history to the page that frames it.
 */
export type Route =
  | { readonly at: 'list'; readonly view?: ListView }
  | { readonly at: 'chat'; readonly chat: ChatId }
  | { readonly at: 'details'; readonly chat: ChatId }
  | { readonly at: 'begin' }
  | { readonly at: 'create' }
  /** The groups that are open to everybody in the private network. */
  | { readonly at: 'groups' }
  | { readonly at: 'invited'; readonly by: Address }
  | { readonly at: 'settings'; readonly page?: SettingsPage }
  /**
   * The pages of admins and operators. Only admins have another page than `server`. `purge` is a reported message,
   * which the page offers to remove.
   */
  | { readonly at: 'operator'; readonly page?: 'server'; readonly purge?: Reported }
  /** The link that another device of the user shows. */
  | { readonly at: 'joining'; readonly link: string }
  /** The destination of an account move, opened by the user's client at another server. */
  | { readonly at: 'arriving'; readonly link: string };

export type ListView = 'requests' | 'archived' | 'search';

export type SettingsPage =
  'account' | 'words' | 'link' | 'move' | 'lost' | 'blocked' | 'storage' | 'files' | 'backup' | 'advanced' | 'help';

/** An entry of the browser's history. */
interface HistoryEntry {
  readonly route: Route;
  /** The number of earlier entries that belong to this page. */
  readonly depth: number;
  /** How many entries before this one count as the same route: those of layers, and those that `startOver` has left. */
  readonly extra: number;
  /** The entry from which a panel was opened. */
  readonly opener?: HistoryEntry | undefined;
}

const LIST: HistoryEntry = { route: { at: 'list' }, depth: 0, extra: 0 };

const isHistoryEntry = (state: unknown): state is HistoryEntry =>
  typeof state === 'object' && state !== null && 'extra' in state;

const stored = (): HistoryEntry => (!isSingleChat && isHistoryEntry(history.state) ? history.state : LIST);

let here = stored();
// Give the initial entry a state, so that only entries of newly opened links have none.
if (!isSingleChat)
  history.replaceState(here, '', location.search === LOGIN_QUERY ? location.pathname + location.hash : undefined);

export const route = signal<Route>(here.route);

let lastTwo = [here.route, here.route] as const;
route.subscribe(next => (lastTwo = [lastTwo[1], next]));

/** The route that the current one has replaced. */
export const previousRoute = (): Route => lastTwo[0];

/**
 * How to close each open layer (a sheet, a menu, the photo viewer), the top one last. Each layer has an entry in the
 * history, so that Back closes it and nothing else. A layer that is closed in another way leaves its entry behind,
 * because `history.back()` is asynchronous and would race with the next navigation. Such an entry is reused or skipped.
 */
const layers: (() => void)[] = [];

const same = (a: Route, b: Route): boolean => JSON.stringify(a) === JSON.stringify(b);

/** Whether a route is shown in place of the list or a chat, or beside them, until the user closes it. */
export const isPanel = ({ at }: Route): boolean => at !== 'list' && at !== 'chat';

/** The fragment of an invite link that has not been used yet. */
let linkFragment = '';

const addressOf = (to: Route): string =>
  location.pathname + (to.at === 'operator' ? `#${to.page ?? to.at}` : linkFragment);

function store(place: HistoryEntry, how: 'pushState' | 'replaceState'): void {
  here = place;
  if (!isSingleChat) history[how](place, '', addressOf(place.route));
}

/** Puts the code of an invite link into the address, or takes it out. */
export function keepInAddress(code: string | undefined): void {
  const fragment = code ? `#join=${code}` : '';
  if (fragment === linkFragment) return;
  linkFragment = fragment;
  store(here, 'replaceState');
}

function show(next: Route): void {
  if (same(route.peek(), next)) return;
  for (const close of layers.splice(0).reverse()) close();
  route.value = next;
}

/**
 * Goes back past the current route's extra history entries. The jump is clamped, since a browser ignores one beyond its
 * history.
 */
const skipExtraEntries = (): void => history.go(-Math.min(here.extra + 1, Math.max(1, history.length - 1)));

addEventListener('popstate', () => {
  if (isSingleChat) return;
  const from = here;
  here = stored();
  const staysInRoute = from.extra > 0 && isHistoryEntry(history.state) && here.depth === from.depth - 1;
  if (!staysInRoute) {
    // Rewrite the entry's URL, which may still contain an invite link that was used since.
    if (isHistoryEntry(history.state)) store(here, 'replaceState');
    return show(here.route);
  }
  store({ ...from, depth: here.depth, extra: from.extra - 1 }, 'replaceState');
  if (layers.length > 0) layers.pop()!();
  else skipExtraEntries();
});

/** Lets Back call `close` instead of leaving the route. Call the returned function when the layer has gone. */
export function addLayer(close: () => void): () => void {
  layers.push(close);
  if (here.extra < layers.length) store({ ...here, depth: here.depth + 1, extra: here.extra + 1 }, 'pushState');
  return () => {
    if (layers.includes(close)) layers.splice(layers.indexOf(close), 1);
  };
}

/** Whether the user's latest action was to type a message. */
let isWriting = false;

/** Lets the next navigation leave the chat in which the user is writing. A click does that by itself. */
export const allowChatSwitch = (): void => void (isWriting = false);

addEventListener('input', ({ target }) => (isWriting = (target as Element).id === 'composer'), { capture: true });
addEventListener('click', allowChatSwitch, { capture: true });

/**
 * Whether a navigation would send the rest of a sentence to another chat. Such a navigation is dropped: it is the late
 * result of an earlier action, such as joining a group.
 */
const divertsWriting = (next: Route): boolean =>
  isWriting && 'chat' in here.route && 'chat' in next && next.chat !== here.route.chat;

const leavesSingleChat = (next: Route): boolean => isSingleChat && !('chat' in next && showsChat(next.chat));

const isDropped = (next: Route): boolean => divertsWriting(next) || leavesSingleChat(next);

export function go(next: Route): void {
  if (same(route.peek(), next) || isDropped(next)) return;
  store({ route: next, depth: here.depth + 1, extra: 0, opener: isPanel(next) ? here : undefined }, 'pushState');
  show(next);
}

/** Navigates so that Back does not return to the current route. */
export function replace(next: Route): void {
  if (isDropped(next)) return;
  store({ ...here, route: next }, 'replaceState');
  show(next);
}

/** Navigates at the end of a task. Back then leads to the list, and not through the task's steps. */
export function startOver(next: Route): void {
  if (isDropped(next)) return;
  if (next.at !== 'list' && here.depth === here.extra) {
    replace(LIST.route);
    return go(next);
  }
  store({ route: next, depth: here.depth, extra: next.at === 'list' ? here.depth : here.depth - 1 }, 'replaceState');
  show(next);
}

/** Returns to the previous route, or to the list if there is none. */
export function back(): void {
  if (isSingleChat) closePanel();
  else if (here.depth === here.extra) replace(LIST.route);
  else skipExtraEntries();
}

/**
 * Closes a chat's details to that chat, and any other panel to the route from which it was opened. Unlike `back`, it
 * takes effect at once, so a repeated call cannot overshoot into an earlier chat.
 */
export function closePanel(): void {
  const { route: panel, depth, opener = LIST } = here;
  const next: Route = panel.at === 'details' ? { at: 'chat', chat: panel.chat } : opener.route;
  if (isSingleChat || !same(next, opener.route)) return replace(next);
  store({ ...opener, depth, extra: opener.extra + depth - opener.depth }, 'replaceState');
  show(next);
}
