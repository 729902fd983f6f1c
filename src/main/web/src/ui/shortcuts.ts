import type { ChatId, Parley } from '../model';
import { undoToast } from './components/toast';
import { searchedChat } from './screens/chat/search-state';
import { closeView, endSearch, view } from './screens/list/view';
import { deselectMessage, focusComposer, focusSearch, isComposerFocused, isInSelectedMessage } from './shared/focus';
import { allowChatSwitch, closePanel, isPanel, route, startOver } from './shared/route';
import { isSingleChat } from './shared/single-chat';
import { listedChats } from './widgets/messages/read-only';

/** The conversation before or after the open one; with `unread`, the next one with unread messages. */
function neighbour(parley: Parley, step: 1 | -1, unread: boolean): ChatId | undefined {
  const shown = view.value;
  const all = shown === 'requests' || shown === 'archived' ? parley[shown].value : listedChats(parley);
  const open = 'chat' in route.value ? route.value.chat : undefined;
  const from = all.findIndex(chat => chat.id === open);
  const ahead = step > 0 ? all.slice(from + 1) : all.slice(0, Math.max(from, 0)).reverse();
  return ahead.find(chat => !unread || chat.unread > 0)?.id;
}

const FIELDS = 'input:not([type=checkbox], [type=radio], [type=range]), textarea, select, [contenteditable]';
/** What Space presses or scrolls. */
const SPACE_CONTROLS = 'button, input, summary, video, [tabindex="0"]';

const isField = (target: EventTarget | null): boolean => target instanceof Element && target.matches(FIELDS);

const hasText = (target: EventTarget | null): boolean => isField(target) && (target as HTMLInputElement).value !== '';

const isDialogOpen = (): boolean => document.querySelector('dialog[open]') !== null;

/** Whether a key writes, begins a composition or pastes. Windows reports AltGr as Ctrl with Alt. */
function isTyping({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  if (metaKey || (ctrlKey && !altKey)) return key.toLowerCase() === 'v';
  return [...key].length === 1 || key === 'Dead' || key === 'Process';
}

/**
 * Moves the focus to the composer before a key or a paste takes effect, so that the browser itself inserts it there.
 * Returns false if the focused element keeps the input, or if no composer is visible.
 */
function redirectToComposer(key?: string): boolean {
  const focused = document.activeElement ?? document.body;
  if (isField(focused) || isInSelectedMessage(focused) || (key === ' ' && focused.matches(SPACE_CONTROLS)))
    return false;
  focusComposer();
  return isComposerFocused();
}

/**
 * Global keyboard shortcuts. In an open chat, typing and pasting go to the composer. Single-key shortcuts work only
 * where a key is not typed, and can be switched off.
 */
export function listenToKeys(parley: Parley, help: () => void): () => void {
  /** Never leaves a chat, since the user may be in the middle of a sentence. */
  const escape = (): void => {
    if (parley.found.value) endSearch(parley);
    else if (document.activeElement?.closest('.message')) deselectMessage();
    else if (isPanel(route.value)) closePanel();
    else if (searchedChat.value) searchedChat.value = null;
    else closeView();
  };
  const singleKeys: Record<string, () => void> = { '/': focusSearch, '?': help };

  const press = (event: KeyboardEvent): void => {
    // An open dialog handles the keys itself.
    if (event.defaultPrevented || isDialogOpen()) return;
    // Autofill sends key events without a key.
    const { key } = event;
    if (!key) return;
    if (isTyping(event) && redirectToComposer(key)) return;
    if (event.altKey && (key === 'ArrowUp' || key === 'ArrowDown')) {
      const chat = neighbour(parley, key === 'ArrowUp' ? -1 : 1, event.shiftKey);
      allowChatSwitch();
      if (chat) startOver({ at: 'chat', chat });
    } else if ((event.ctrlKey || event.metaKey) && key.toLowerCase() === 'k' && !isSingleChat) {
      focusSearch();
    } else if ((event.ctrlKey || event.metaKey) && key === 'z' && !hasText(event.target)) {
      if (!undoToast()) return;
    } else if ((event.ctrlKey || event.metaKey) && !event.altKey && key === '/') {
      help();
    } else if (key === 'Escape') {
      escape();
    } else {
      const plain = !event.ctrlKey && !event.metaKey && !event.altKey && !isField(event.target);
      const act = plain && parley.settings.value.singleKeys ? singleKeys[key] : undefined;
      if (!act) return;
      act();
    }
    event.preventDefault();
  };
  const listeners = new AbortController();
  const { signal } = listeners;
  addEventListener('keydown', press, { signal });
  // Other ways to paste, such as Shift+Insert. Capturing lets the composer's own listener find the focus moved.
  addEventListener('paste', () => void (isDialogOpen() || redirectToComposer()), { signal, capture: true });
  return () => listeners.abort();
}
