/** The text of a message. Its author must not be able to make a row so high that it blocks the page. */
import type { JSX, TargetedMouseEvent } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { Button } from '../components/button';
import { findWords } from '../shared/find-words';
import { t } from '../shared/texts';
import { LinkifiedText } from './linkified-text';

/** So much of a long text is shown at first. */
const FIRST_LINES = 20;
const FIRST_CHARACTERS = 1_000;
/** A text is long if it is this many times as long, so that "Read more" never hides just a few words. */
const LONG = 1.5;
/** Further line breaks are shown as spaces. */
const MAX_LINES = 1_000;

const LINE_BREAK = /\r\n|[\n\v\f\r\u0085\u2028\u2029]/;

/** The lines of a text, with at most one blank line in a row. */
function linesOf(text: string): string[] {
  const lines = text.split(LINE_BREAK).filter((line, index, all) => line.trim() || all[index - 1]?.trim());
  return lines.length > MAX_LINES ? [...lines.slice(0, MAX_LINES), lines.slice(MAX_LINES).join(' ')] : lines;
}

/** `searched` are the words of a search that led here. They are marked, and the whole text is shown. */
export function messageText(written: string, searched: string | undefined): JSX.Element {
  const lines = linesOf(written);
  const text = lines.join('\n');
  if (searched) return <LinkifiedText text={text} marked={findWords(text, searched)} />;
  if (lines.length <= LONG * FIRST_LINES && text.length <= LONG * FIRST_CHARACTERS)
    return <LinkifiedText text={text} />;
  const beginning = lines.slice(0, FIRST_LINES).join('\n').slice(0, FIRST_CHARACTERS);
  // The cut may have split a surrogate pair.
  return <LongText text={text} beginning={beginning.replace(/\p{Surrogate}$/u, '').trimEnd()} />;
}

function LongText({ text, beginning }: { text: string; beginning: string }): JSX.Element {
  /** Where the row was when the user asked for more. */
  const [opened, setOpened] = useState<{ row: HTMLElement; top: number }>();
  useLayoutEffect(() => {
    // The log grows upwards, which would leave the user at the end of the text.
    if (opened) opened.row.closest('.log')!.scrollTop += opened.row.getBoundingClientRect().top - opened.top;
  }, [opened]);
  if (opened) return <LinkifiedText text={text} />;
  const open = ({ currentTarget }: TargetedMouseEvent<HTMLElement>): void => {
    const row = currentTarget.closest('li')!;
    // The button is about to disappear.
    row.focus({ preventScroll: true });
    setOpened({ row, top: row.getBoundingClientRect().top });
  };
  return (
    <>
      <LinkifiedText text={beginning} isCut />…{' '}
      <Button look="link" onClick={open}>
        {t('message.readMore')}
      </Button>
    </>
  );
}
