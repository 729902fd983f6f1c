import { useRef, useState } from 'preact/hooks';
import { endsInCodeBlock } from '../../../../engine/protocol/conversation/markdown';
import type { Chat, Written } from '../../../../model';
import { UI_FEATURES } from '../../../../registry/ui';
import { useParley } from '../../../shared/context';
import {
  type Completion,
  completionAt,
  COMPLETION_LIST,
  optionId,
  withTypedAll,
} from '../../../widgets/text/completion';
import { replaceRange, toggleMarker } from '../../../widgets/text/field-edits';
import { retyped } from '../../../widgets/text/written';

/** The keys that format the selection, together with Ctrl. */
const MARKERS: Record<string, string> = { b: '**', i: '_', e: '`' };

export interface Writing {
  readonly written: Written;
  /** Returns the current text, including changes since the last render. */
  latest(): Written;
  write(next: Written): void;
  /** The people or commands that fit what is being typed. */
  readonly completion: Completion | undefined;
  /** The index of the option that Enter chooses. */
  readonly active: number;
  choose(index: number): void;
  /** Returns whether the key belongs to mentions or formatting, and so must do nothing else. */
  handleKey(event: KeyboardEvent): boolean;
  /** The attributes to spread onto the text field. */
  readonly attributes: object;
}

/** The composer's text with its mentions and formatting. It starts with the chat's draft. */
export function useWriting(chat: Chat, onChange: (written: Written) => void, onTyped: () => void): Writing {
  const me = useParley().me.peek()?.address;
  const field = useRef<HTMLTextAreaElement>(null);
  const [written, setWritten] = useState(() => chat.draft.peek());
  const latest = useRef(written);
  /** Where the user has typed last. Undefined once the caret has left, or the list was closed. */
  const [typedAt, setTypedAt] = useState<number>();
  const [chosen, setChosen] = useState(0);
  const completion =
    typedAt === undefined
      ? undefined
      : (completionAt(chat, me, written, typedAt) ??
        UI_FEATURES.map(one => one.complete?.(written.text.slice(0, typedAt))).find(Boolean));
  const active = Math.min(chosen, (completion?.options.length ?? 1) - 1);

  const write = (next: Written): void => {
    setWritten((latest.current = next));
    setTypedAt(undefined);
    onChange(next);
  };
  const choose = (index: number): void => {
    const { start, end, options } = completion!;
    const { text, person, command } = options[index]!;
    replaceRange(field.current!, start, written.text[end] === ' ' ? end + 1 : end, `${text} `);
    if (command) return;
    const mention = { start, end: start + text.length, ...(person && { address: person.address }) };
    const others = latest.current.mentions.filter(other => other.end <= start || other.start >= mention.end);
    write({ ...latest.current, mentions: [...others, mention].sort((a, b) => a.start - b.start) });
  };
  const handleListKey = ({ key }: KeyboardEvent, count: number): boolean => {
    if (key === 'ArrowDown' || key === 'ArrowUp') setChosen((active + (key === 'ArrowUp' ? count - 1 : 1)) % count);
    else if (key === 'Enter' || key === 'Tab') choose(active);
    else if (key === 'Escape') setTypedAt(undefined);
    else return false;
    return true;
  };
  const handleKey = (event: KeyboardEvent): boolean => {
    if (event.isComposing || event.altKey || event.shiftKey) return false;
    const { value, selectionStart } = field.current!;
    if (event.ctrlKey || event.metaKey) {
      // On a Mac, Ctrl+B and Ctrl+E move the caret.
      const marker = event.metaKey === navigator.platform.startsWith('Mac') && MARKERS[event.key.toLowerCase()];
      if (!marker) return false;
      toggleMarker(field.current!, marker);
    } else if (!completion || !handleListKey(event, completion.options.length)) {
      return event.key === 'Enter' && endsInCodeBlock(value.slice(0, selectionStart));
    }
    event.preventDefault();
    event.stopPropagation();
    return true;
  };
  const closeIfMoved = (): void => setTypedAt(at => (at === field.current?.selectionEnd ? at : undefined));

  const attributes = {
    ref: field,
    value: written.text,
    'aria-autocomplete': completion && 'list',
    'aria-controls': completion && COMPLETION_LIST,
    'aria-activedescendant': completion && optionId(active),
    onInput: (): void => {
      const { value, selectionEnd } = field.current!;
      write(withTypedAll(chat, retyped(latest.current, value, selectionEnd), selectionEnd));
      if (value) onTyped();
      setTypedAt(selectionEnd);
      setChosen(0);
    },
    onKeyUp: closeIfMoved,
    onClick: closeIfMoved,
    onBlur: (): void => setTypedAt(undefined),
  };
  return { written, latest: () => latest.current, write, completion, active, choose, handleKey, attributes };
}
