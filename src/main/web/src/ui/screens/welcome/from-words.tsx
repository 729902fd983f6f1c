import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Refusal } from '../../../model';
import { ErrorMessage, useAction } from '../../components/action';
import { Button } from '../../components/button';
import { Sheet } from '../../components/sheet';
import { useClickGuard } from '../../shared/click-guard';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';
import { WordsForm } from '../../widgets/recovery/words-form';
import { Step } from './frame';
import { usePreload } from './newcomer';

export function FromWords({ onBack }: { onBack: () => void }): JSX.Element {
  const { account } = useParley();
  const [unknown, setUnknown] = useState('');
  usePreload();
  const restore = (words: string): Promise<void> =>
    account
      .startWithWords(words)
      .catch(e =>
        e instanceof Refusal && e.problem.code === 'words_no_account' ? setUnknown(words) : Promise.reject(e),
      );
  return (
    <Step icon="buoy" title={t('words')} onBack={onBack}>
      <WordsForm action={t('signIn.restore')} onSubmit={restore} />
      {unknown && <NoAccount words={unknown} onClose={() => setUnknown('')} />}
    </Step>
  );
}

/**
 * Shown if the node has no account for the recovery words. They may still be right, for a removed user or another
 * network.
 */
function NoAccount({ words, onClose }: { words: string; onClose: () => void }): JSX.Element {
  const { account } = useParley();
  const { problem, run } = useAction();
  const clickable = useClickGuard();
  return (
    <Sheet title={t('signIn.words.unknown')} text={t('problem.words_no_account')} onClose={onClose}>
      <ErrorMessage of={problem} />
      <Button look="main" onClick={onClose}>
        {t('retry')}
      </Button>
      <Button disabled={!clickable} onClick={() => void run(() => account.startWithWords(words, { anyway: true }))}>
        {t('signIn.words.anyway')}
      </Button>
    </Sheet>
  );
}
