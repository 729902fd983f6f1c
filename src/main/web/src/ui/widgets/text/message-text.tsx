import type { JSX, TargetedMouseEvent } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import type { MarkedText } from '../../../engine/protocol/conversation/markdown';
import type { Mention } from '../../../model';
import { Button } from '../../components/button';
import { findWords, type Span } from '../../shared/find-words';
import { t } from '../../shared/texts';
import { beginningOf, tidy } from './folding';
import { format, formattedText } from './formatted-text';
import { LinkifiedText } from './linkified-text';

/** Renders the first `length` characters of a text. */
type Show = (length: number, marked?: readonly Span[]) => JSX.Element;

/**
 * The text of a message. `searched` are the words of a search that led here. They are marked, and the whole text is
 * shown.
 */
export function messageText(content: MarkedText<Mention>, searched: string | undefined): JSX.Element {
  const formatted = content.markdown || content.mentions?.length ? format(content) : undefined;
  const text = formatted?.text ?? tidy(content.text);
  const show: Show = (length, marked = []) =>
    formatted ? (
      formattedText(formatted, length, marked)
    ) : (
      <LinkifiedText text={text.slice(0, length)} isCut={length < text.length} marked={marked} />
    );
  if (searched) return show(Infinity, findWords(text, searched));
  const beginning = beginningOf(text);
  return beginning === undefined ? show(Infinity) : <LongText show={show} length={beginning.length} />;
}

function LongText({ show, length }: { show: Show; length: number }): JSX.Element {
  /** The row's position when the user pressed "Read more". */
  const [opened, setOpened] = useState<{ row: HTMLElement; top: number }>();
  useLayoutEffect(() => {
    // Restore the scroll position: the log grows upwards, which would leave the user at the end of the text.
    if (opened) opened.row.closest('.log')!.scrollTop += opened.row.getBoundingClientRect().top - opened.top;
  }, [opened]);
  if (opened) return show(Infinity);
  const open = ({ currentTarget }: TargetedMouseEvent<HTMLElement>): void => {
    const row = currentTarget.closest('li')!;
    // Move the focus away from the button, which is about to be removed.
    row.focus({ preventScroll: true });
    setOpened({ row, top: row.getBoundingClientRect().top });
  };
  return (
    <>
      {show(length)}…{' '}
      <Button look="link" onClick={open}>
        {t('message.readMore')}
      </Button>
    </>
  );
}
