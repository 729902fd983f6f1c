import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { ErrorMessage, useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { Sheet } from '../components/sheet';
import { useClickGuard } from '../shared/click-guard';
import { t } from '../shared/texts';

type Lists = Awaited<ReturnType<ReturnType<typeof useParley>['account']['words']>>;

/**
 * The keys as words to write down. They hide when the window loses the focus, and there is no button that copies them.
 */
export function Words({ onClose }: { onClose: () => void }): JSX.Element {
  const parley = useParley();
  const clickable = useClickGuard();
  const [words, setWords] = useState<Lists | null>(null);
  const { busy, problem, run } = useAction();
  useEffect(() => {
    const hide = (): void => setWords(null);
    addEventListener('blur', hide);
    return () => removeEventListener('blur', hide);
  }, []);
  return (
    <Sheet title={t('words.show')} onClose={onClose}>
      <p>{t('words.text')}</p>
      {words ? (
        <div translate={false}>
          {/* A key that came from a file may have no words. */}
          {words.address.length > 0 && (
            <>
              <h3>{t('words.address')}</h3>
              <WordList words={words.address} />
            </>
          )}
          <h3>{t('words.encryption')}</h3>
          <WordList words={words.encryption} />
        </div>
      ) : (
        <button
          type="button"
          class="main"
          disabled={busy || !clickable}
          onClick={() => void run(async () => setWords(await parley.account.words()))}
        >
          {t('words.reveal')}
        </button>
      )}
      <ErrorMessage of={problem} />
    </Sheet>
  );
}

function WordList({ words }: { words: readonly string[] }): JSX.Element {
  return (
    <ol class="words" lang="en">
      {words.map((word, index) => (
        <li key={index}>{word}</li>
      ))}
    </ol>
  );
}
