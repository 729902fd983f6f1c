import type { ComponentChildren, JSX } from 'preact';
import type { Message } from '../../../model';
import { line } from '../../shared/descriptions';
import { findWords } from '../../shared/find-words';
import { plainText } from '../../shared/plain-text';
import { brief } from '../../shared/time';
import { withMarks } from '../text/marked';

/** The number of characters shown before and after the first match. */
const BEFORE = 16;
const AFTER = 160;

interface Props {
  message: Message;
  /** The search query. */
  wanted: string;
  flag: ComponentChildren;
  title: ComponentChildren;
  /** The author's name, shown before the text if the title does not identify the author. */
  author?: string;
  onClick: () => void;
}

/** A message that was found, with the matches marked. */
export function HitRow({ message: { content, time }, wanted, flag, title, author, onClick }: Props): JSX.Element {
  const texts = content.type === 'text' ? [plainText(content), ...(content.files ?? []).map(({ name }) => name)] : [];
  const text = texts.filter(one => findWords(one, wanted).length > 0).join(' · ') || line(content, '', false);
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
  const spans = findWords(text, wanted);
  const [start, end] = spans[0] ?? [0, 0];
  const before = [...text.slice(0, start)];
  // The excerpt starts with a whole word, if there is one.
  const lead =
    before.length > BEFORE
      ? `…${before
          .slice(-BEFORE)
          .join('')
          .replace(/^\S*\s/, '')}`
      : before.join('');
  return [lead, withMarks((from, to) => text.slice(from, to), [start, end + AFTER], spans)];
}
