import { signal } from '@preact/signals';
import { type ComponentChildren, Fragment, type JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { useParley } from '../shared/context';
import { addLayer } from '../shared/route';
import { dropToast, Toaster } from './toast';

/** While the component is shown, Back calls `onClose` instead of leaving the route. So does a change of the route. */
export function useLayer(onClose: () => void): void {
  const latest = useRef(onClose);
  latest.current = onClose;
  useLayoutEffect(() => addLayer(() => latest.current()), []);
}

/** The number of open modal layers. */
export const openModals = signal(0);

interface Props {
  class: string;
  label: string;
  onClose: () => void;
  children: ComponentChildren;
}

/**
 * A layer that covers the page and keeps the focus: the base of sheets, menus and the photo viewer. Escape, Back and a
 * click beside its content call `onClose`.
 */
export function Modal({ class: kind, label, onClose, children }: Props): JSX.Element {
  const dialog = useRef<HTMLDialogElement>(null);
  const isShown = useRef(true);
  const pressedBeside = useRef(false);
  useLayer(onClose);
  useLayoutEffect(() => {
    const element = dialog.current!;
    const opener = document.activeElement;
    const heading = headingAbove(opener);
    element.showModal();
    openModals.value++;
    if (!element.querySelector('[autofocus]')) element.focus();
    return () => {
      isShown.current = false;
      openModals.value--;
      // Returns the focus to where it was.
      element.close();
      restoreCaret();
      // The dialog may have removed the button that opened it.
      if (!opener?.isConnected) heading?.focus({ preventScroll: true });
    };
  }, []);
  return (
    <dialog
      ref={dialog}
      class={`modal ${kind}`}
      aria-label={label}
      tabIndex={-1}
      onClose={() => isShown.current && onClose()}
      // Track where the press began, since dragging a selection out of a field also ends in a click on the backdrop.
      onPointerDown={event => (pressedBeside.current = event.target === event.currentTarget)}
      onClick={event => pressedBeside.current && event.target === event.currentTarget && onClose()}
    >
      {children}
      <Toaster />
    </dialog>
  );
}

/** The heading of the innermost section around an element that has one. */
function headingAbove(element: Element | null | undefined): HTMLElement | undefined {
  const section = element?.closest('section');
  return section ? (section.querySelector('h1') ?? headingAbove(section.parentElement)) : undefined;
}

/**
 * Restores the caret in the focused text field. After a dialog, Chromium restores only the focus, so typing does
 * nothing.
 */
function restoreCaret(): void {
  const field = document.activeElement;
  if (!(field instanceof HTMLTextAreaElement || field instanceof HTMLInputElement)) return;
  field.blur();
  field.focus({ preventScroll: true });
}

type Render = (close: () => void) => ComponentChildren;

const presented = signal<readonly Render[]>([]);

/** Opens a layer from an event handler: `present(close => <Sheet title="…" onClose={close}>…</Sheet>)`. */
export function present(render: Render): void {
  presented.value = [...presented.peek(), render];
}

/** Renders what `present` has opened. */
export function PresentedLayers(): JSX.Element {
  // Close all dialogs when the account is locked or removed.
  const phase = useParley().phase.value;
  useLayoutEffect(
    () => () => {
      presented.value = [];
      dropToast();
    },
    [phase],
  );
  const close = (layer: Render): void => void (presented.value = presented.peek().filter(other => other !== layer));
  return (
    <>
      {presented.value.map(render => (
        <Fragment key={render}>{render(() => close(render))}</Fragment>
      ))}
    </>
  );
}
