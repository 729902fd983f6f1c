import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Confirm } from '../components/confirm';
import { Field } from '../components/field';
import { Form } from '../components/form';
import { useParley } from '../shared/context';
import { splitWords, WORDS_PER_KEY, wordsIn } from '../shared/recovery-words';
import { t } from '../shared/texts';
import { Step } from './frame';

export function FromWords({ onBack }: { onBack: () => void }): JSX.Element {
  const parley = useParley();
  const [text, setText] = useState('');
  const [asking, setAsking] = useState(false);
  const words = wordsIn(text);
  const count = words.length;
  const restore = (): Promise<void> => parley.account.startWithWords(...splitWords(words));
  // The words of one key are valid by themselves, but they open an account without its encryption key, or a wrong one.
  const isOneKey = count === WORDS_PER_KEY || count === WORDS_PER_KEY / 2;
  return (
    <Step icon="buoy" title={t('words')} text={t('signIn.words.text')} onBack={onBack}>
      <Form action={t('signIn.restore')} onSubmit={async () => (isOneKey ? setAsking(true) : restore())}>
        <Field label={t('words')} required autofocus verbatim rows={5} value={text} onInput={setText} />
        <small class="centered">{t('words.count', { count })}</small>
      </Form>
      {asking && (
        <Confirm
          title={t('signIn.words.few', { count })}
          text={t('signIn.words.few.text')}
          action={t('signIn.words.few.go')}
          onConfirm={restore}
          onClose={() => setAsking(false)}
        />
      )}
    </Step>
  );
}
