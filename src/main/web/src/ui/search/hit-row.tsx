import type { ComponentChildren, JSX } from 'preact';
import { fold } from '../../fold';
import type { Message } from '../../model';
import { line } from '../shared/descriptions';
import { findWords } from '../shared/find-words';
import { brief } from '../shared/time';
import { plainText } from '../text/plain-text';

/** The number of characters shown before and after the match. */
const BEFORE = 16;
const AFTER = 160;

interface Props {
  message: Message;
  /** What the user searched for. */
  wanted: string;
  flag: ComponentChildren;
  title: ComponentChildren;
  /** Stands before the text, where the title does not say who wrote it. */
  author?: string;
  onClick: () => void;
}

/** A message that was found, with the match marked. */
export function HitRow({ message: { content, time }, wanted, flag, title, author, onClick }: Props): JSX.Element {
  const folded = fold(wanted.trim());
  const texts = content.type === 'text' ? [plainText(content), ...(content.files ?? []).map(({ name }) => name)] : [];
  const text = texts.find(one => one && fold(one).includes(folded)) ?? line(content, '', false);
  return (
    <li>
      <button type="button" class="chat-row search-hit" onClick={onClick}>
        {flag}
        <span class="chat-row-title">
          {title}
          <span class="chat-row-time">{brief(time)}</span>
        </span>
        <span class="chat-row-preview">
          {author && (
            <span class="preview-author">
              <bdi class="truncated">{author}</bdi>:
            </span>
          )}
          <bdi class="preview-text">{marked(text, wanted)}</bdi>
        </span>
      </button>
    </li>
  );
}

function marked(text: string, wanted: string): ComponentChildren {
  const span = findWords(text, wanted);
  if (!span) return text.slice(0, AFTER);
  const [start, end] = span;
  const before = [...text.slice(0, start)];
  // The excerpt starts with a whole word, if there is one.
  const lead =
    before.length > BEFORE
      ? `…${before
          .slice(-BEFORE)
          .join('')
          .replace(/^\S*\s/, '')}`
      : before.join('');
  return [lead, <mark>{text.slice(start, end)}</mark>, text.slice(end, end + AFTER)];
}
