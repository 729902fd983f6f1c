import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useId, useRef, useState } from 'preact/hooks';
import { Icon } from '../components/icon';
import { t } from './texts';

interface Props {
  title: string;
  onClose: () => void;
  children: ComponentChildren;
}

/** A modal dialog. It closes on Escape, on the browser's "back" on phones, and on a click outside it. */
export function Dialog({ title, onClose, children }: Props): JSX.Element {
  const element = useRef<HTMLDialogElement>(null);
  const heading = useId();
  useEffect(() => element.current?.showModal(), []);
  return (
    <dialog
      ref={element}
      aria-labelledby={heading}
      onClose={onClose}
      onClick={event => event.target === element.current && element.current?.close()}
    >
      <div class="sheet">
        <header>
          <h2 id={heading}>{title}</h2>
          <button type="button" class="bare square" aria-label={t('close')} onClick={() => element.current?.close()}>
            <Icon name="close" />
          </button>
        </header>
        {children}
      </div>
    </dialog>
  );
}

const CLICK_GUARD_MS = 500;

/**
 * Clickjacking protection: false for half a second after the component appeared or the window got the focus. A click
 * meant for another page must not reveal or delete a key.
 */
export function useClickGuard(): boolean {
  const [clickable, setClickable] = useState(false);
  useEffect(() => {
    let timer = 0;
    const wait = (): void => {
      setClickable(false);
      clearTimeout(timer);
      timer = window.setTimeout(() => setClickable(true), CLICK_GUARD_MS);
    };
    wait();
    addEventListener('focus', wait);
    return () => {
      clearTimeout(timer);
      removeEventListener('focus', wait);
    };
  }, []);
  return clickable;
}
