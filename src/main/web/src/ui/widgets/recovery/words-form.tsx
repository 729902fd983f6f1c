import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { completions, corrections, isWord, WORD_COUNT, wordsIn } from '../../../word-list';
import { Button } from '../../components/button';
import { Field } from '../../components/field';
import { Form } from '../../components/form';
import { t } from '../../shared/texts';

interface Props {
  action: string;
  onSubmit: (words: string) => Promise<unknown>;
}

/** Takes typed or pasted recovery words. It completes the last word, and offers corrections for a misspelled one. */
export function WordsForm({ action, onSubmit }: Props): JSX.Element {
  const [text, setText] = useState('');
  const help = useRef<HTMLDivElement>(null);
  const words = wordsIn(text);
  const last = words.length - 1;
  const endings = /\p{L}$/u.test(text) ? completions(words[last]!) : [];
  const wrong = words.findIndex((word, index) => !isWord(word) && !(index === last && endings.length > 0));
  // A phone's keyboard could cover the suggestions.
  useEffect(() => {
    if (text) help.current!.scrollIntoView({ block: 'nearest' });
  }, [text]);
  const choose = (chosen: string): void => {
    setText(words.map((word, index) => `${index === (wrong < 0 ? last : wrong) ? chosen : word} `).join(''));
    help.current!.closest('form')!.querySelector('textarea')!.focus();
  };
  const submitIfComplete = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || words.length < WORD_COUNT) return;
    event.preventDefault();
    help.current!.closest('form')!.requestSubmit();
  };
  return (
    <Form action={action} input={text} onSubmit={() => onSubmit(words.join(' '))}>
      <Field
        label={t('words')}
        required
        autofocus
        verbatim
        rows={4}
        maxLength={1024}
        value={text}
        onInput={setText}
        onKeyDown={submitIfComplete}
      />
      <div class="words-help" ref={help}>
        <small class={wrong < 0 ? undefined : 'alarm'} role="status">
          {wrong < 0
            ? t('words.count', { typed: words.length, all: WORD_COUNT })
            : t('words.check.word', { position: wrong + 1 })}
        </small>
        <div lang="en" translate={false}>
          {(wrong < 0 ? endings : corrections(words[wrong]!)).map(word => (
            // The field keeps the focus, so a phone's keyboard stays open.
            <Button look="soft" compact onMouseDown={event => event.preventDefault()} onClick={() => choose(word)}>
              {word}
            </Button>
          ))}
        </div>
      </div>
    </Form>
  );
}
