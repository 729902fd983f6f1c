import type { ComponentChildren, JSX, TargetedPointerEvent } from 'preact';
import { t } from '../shared/texts';
import { Icon } from './icon';
import { Modal } from './modal';

/** The pull distance that closes a sheet. */
const PULL_TO_CLOSE_PX = 72;

export interface SheetProps {
  title: string;
  /** The title is only for screen readers. */
  hideTitle?: boolean;
  /** The content above the title, such as an avatar. */
  picture?: ComponentChildren;
  /** A sentence below the title. */
  text?: ComponentChildren;
  onClose: () => void;
  children?: ComponentChildren;
}

/** The app's modal dialog: a bottom sheet on phones, and a centred card on wider screens. */
export function Sheet({ title, hideTitle, picture, text, onClose, children }: SheetProps): JSX.Element {
  return (
    <Modal class="sheet-layer" label={title} onClose={onClose}>
      <div class="sheet stack">
        <div class="sheet-head stack centered" onPointerDown={event => pull(event, onClose)}>
          <button type="button" class="sheet-close" aria-label={t('close')} onClick={onClose}>
            <Icon name="close" />
          </button>
          {picture}
          <h2 class={hideTitle ? 'visually-hidden' : undefined}>{title}</h2>
          {text && <p class="quiet">{text}</p>}
        </div>
        {children}
      </div>
    </Modal>
  );
}

/** Lets a finger pull the sheet down by its head. */
function pull(start: TargetedPointerEvent<HTMLElement>, close: () => void): void {
  if (start.pointerType === 'mouse') return;
  const head = start.currentTarget;
  const { style } = head.parentElement!;
  const distance = (event: PointerEvent): number => Math.max(0, event.clientY - start.clientY);
  head.onpointermove = event => (style.translate = `0 ${distance(event)}px`);
  head.onpointerup = head.onpointercancel = event => {
    head.onpointermove = head.onpointerup = head.onpointercancel = null;
    if (event.type === 'pointerup' && distance(event) > PULL_TO_CLOSE_PX) close();
    else style.translate = '';
  };
}
