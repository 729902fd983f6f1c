import type { ChatId, Parley } from '../model';
import { undoToast } from './components/toast';
import { closeView, endSearch, view } from './screens/list/view';
import { focusSearch } from './shared/focus';
import { back, go, startOver, route } from './shared/route';

/** The conversation before or after the open one; with `unread`, the next one with unread messages. */
function neighbour(parley: Parley, step: 1 | -1, unread: boolean): ChatId | undefined {
  const shown = view.value;
  const all = (shown === 'requests' || shown === 'archived' ? parley[shown] : parley.conversations).value;
  const open = 'chat' in route.value ? route.value.chat : undefined;
  const from = all.findIndex(chat => chat.id === open);
  const ahead = step > 0 ? all.slice(from + 1) : all.slice(0, Math.max(from, 0)).reverse();
  return ahead.find(chat => !unread || chat.unread > 0)?.id;
}

const isField = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement && target.matches('input, textarea, select, [contenteditable]');

const hasText = (target: EventTarget | null): boolean => isField(target) && (target as HTMLInputElement).value !== '';

/** Global keyboard shortcuts. Single-letter ones work only outside of input fields, and can be switched off. */
export function listenToKeys(parley: Parley, help: () => void): () => void {
  const escape = (): void => {
    if (parley.found.value) endSearch(parley);
    else if (route.value.at !== 'list') back();
    else closeView();
  };
  const letters: Record<string, () => void> = { '/': focusSearch, n: () => go({ at: 'begin' }), '?': help };

  const press = (event: KeyboardEvent): void => {
    // An open dialog handles the keys itself.
    if (event.defaultPrevented || document.querySelector('dialog[open]')) return;
    const { key } = event;
    if (event.altKey && (key === 'ArrowUp' || key === 'ArrowDown')) {
      const chat = neighbour(parley, key === 'ArrowUp' ? -1 : 1, event.shiftKey);
      if (chat) startOver({ at: 'chat', chat });
    } else if ((event.ctrlKey || event.metaKey) && key.toLowerCase() === 'k') {
      focusSearch();
    } else if ((event.ctrlKey || event.metaKey) && key === 'z' && !hasText(event.target)) {
      if (!undoToast()) return;
    } else if (key === 'Escape') {
      escape();
    } else {
      const plain = !event.ctrlKey && !event.metaKey && !event.altKey && !isField(event.target);
      const act = plain && parley.settings.value.singleKeys ? letters[key.toLowerCase()] : undefined;
      if (!act) return;
      act();
    }
    event.preventDefault();
  };
  addEventListener('keydown', press);
  return () => removeEventListener('keydown', press);
}
