import type { JSX } from 'preact';
import { IconButton } from '../../components/button';
import { lazy } from '../../components/lazy';
import type { Anchor } from '../../components/menu';
import { present } from '../../components/modal';
import { t } from '../../shared/texts';
import { replaceRange } from '../text/field-edits';

const EmojiPicker = lazy(async () => (await import('./picker')).EmojiPicker);

/** Opens the emoji picker. It has closed when it calls `onPick`. */
export function pickEmoji(anchor: Anchor, onPick: (emoji: string) => void): void {
  present(close => <EmojiPicker anchor={anchor} onPick={onPick} onClose={close} />);
}

/** Inserts an emoji into the composer, as if it was typed. */
export function EmojiButton(): JSX.Element {
  const open = (button: Element): void => {
    const field = document.querySelector<HTMLTextAreaElement>('#composer')!;
    // Chromium forgets the caret while the picker is open.
    const { selectionStart, selectionEnd } = field;
    pickEmoji(button, emoji => field.isConnected && replaceRange(field, selectionStart, selectionEnd, emoji));
  };
  return (
    <IconButton
      icon="smile"
      label={t('emoji.insert')}
      aria-haspopup="dialog"
      // The focus stays in the field, so that it returns there from the picker.
      onMouseDown={event => event.preventDefault()}
      onClick={event => open(event.currentTarget)}
    />
  );
}
