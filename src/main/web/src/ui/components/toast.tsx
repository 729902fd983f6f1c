import { computed, signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useLayoutEffect, useMemo } from 'preact/hooks';
import { t } from '../shared/texts';

const SHOWN_MS = 5_000;

interface Toast {
  readonly text: string;
  /** If set, the toast shows an "Undo" button that calls it. */
  readonly undo?: () => void;
  /** Runs when the toast goes away without "Undo". */
  readonly commit?: () => void;
}

const current = signal<Toast | null>(null);
let timer = 0;

function end(how: 'undo' | 'commit'): void {
  const toast = current.peek();
  dropToast();
  toast?.[how]?.();
}

function startTimer(): void {
  clearTimeout(timer);
  timer = window.setTimeout(() => end('commit'), SHOWN_MS);
}

/** Shows a toast for a few seconds, replacing the previous one. */
export function showToast(text: string, options: Omit<Toast, 'text'> = {}): void {
  end('commit');
  current.value = { text, ...options };
  startTimer();
}

/** Removes the toast without a further action. */
export function dropToast(): void {
  clearTimeout(timer);
  current.value = null;
}

/** Runs the current toast's undo action. Returns false if it has none. */
export function undoToast(): boolean {
  if (!current.peek()?.undo) return false;
  end('undo');
  return true;
}

/**
 * The mounted toasters, of which the newest shows the toast. Each modal dialog has its own, since all outside it is
 * inert.
 */
const toasters = signal<readonly object[]>([]);

export function Toaster(): JSX.Element {
  const shown = useMemo(
    () => computed((): Toast | null => (toasters.value.at(-1) === shown ? current.value : null)),
    [],
  );
  useLayoutEffect(() => {
    toasters.value = [...toasters.peek(), shown];
    return () => void (toasters.value = toasters.peek().filter(other => other !== shown));
  }, []);
  const toast = shown.value;
  const pause = (): void => clearTimeout(timer);
  return (
    <div class="toaster" role="status">
      {toast && (
        // The toast stays while the user is about to press its button.
        <div
          class="toast"
          key={toast}
          onPointerMove={pause}
          onFocusIn={pause}
          onPointerLeave={startTimer}
          onFocusOut={startTimer}
        >
          <span>{toast.text}</span>
          {toast.undo && (
            <button type="button" aria-keyshortcuts="Control+Z" onClick={undoToast}>
              {t('toast.undo')}
            </button>
          )}
        </div>
      )}
    </div>
  );
}
