/**
 * The list pane's current view, such as the search or the archive. On a phone it is part of the route, so that Back
 * works. On wide screens it is not, so that it persists across chats.
 */
import { signal } from '@preact/signals';
import type { Parley } from '../../../model';
import { focusSearch } from '../../shared/focus';
import { back, go, type ListView, route } from '../../shared/route';
import { columns } from '../../shared/viewport';

export const view = signal<ListView | undefined>(undefined);

export function openView(next: ListView): void {
  if (columns.peek() === 1) go({ at: 'list', view: next });
  else if (next !== 'search') view.value = next;
}

export function closeView(): void {
  const at = route.peek();
  if (at.at === 'list' && at.view) back();
  if (columns.peek() > 1) view.value = undefined;
}

export function endSearch(parley: Parley): void {
  if (view.peek() === 'search') closeView();
  else if (document.activeElement?.closest('.search-results, .search-filters')) focusSearch();
  parley.search('');
}

/** Keeps `view` in step with the route on a phone. Call it in an effect. */
export function followRoute(parley: Parley): void {
  const at = route.value;
  if (columns.value > 1 || at.at !== 'list') return;
  if (view.peek() === 'search' && at.view !== 'search') parley.search('');
  view.value = at.view;
}
