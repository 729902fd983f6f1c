import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Parley } from '../../../../model';
import { Button } from '../../../components/button';
import { Confirm } from '../../../components/confirm';
import { Sheet } from '../../../components/sheet';
import { useParley } from '../../../shared/context';
import { go } from '../../../shared/route';
import { t } from '../../../shared/texts';
import { WordsForm } from '../../../widgets/recovery/words-form';

/** Resets the encryption key, which creates new recovery words to write down. */
async function reset({ account }: Parley): Promise<void> {
  await account.resetEncryptionKey();
  if ((await account.words()).second) go({ at: 'settings', page: 'words' });
}

/** The sheet that resolves the problems `keys_unknown` and `keys_replaced`. */
export function RenewKeys({ onClose }: { onClose: () => void }): JSX.Element {
  const parley = useParley();
  const [isUnknown] = useState(() => parley.problems.peek().some(({ code }) => code === 'keys_unknown'));
  if (!isUnknown) return <ImportKey onClose={onClose} />;
  // Recovery words are checked against the key that the node has, so they cannot help here.
  return (
    <Confirm
      title={t('renew.announce.title')}
      text={t('renew.announce.text')}
      action={t('renew.announce')}
      onConfirm={() => reset(parley)}
      onClose={onClose}
    />
  );
}

/** Takes the user's current encryption key from the recovery words, or resets the key. */
function ImportKey({ onClose }: { onClose: () => void }): JSX.Element {
  const parley = useParley();
  const [resetting, setResetting] = useState(false);
  return (
    <>
      <Sheet title={t('renew.title')} text={t('renew.text')} onClose={onClose}>
        <WordsForm action={t('welcome.continue')} onSubmit={words => parley.account.useWords(words).then(onClose)} />
        <Button onClick={() => setResetting(true)}>{t('renew.reset')}</Button>
      </Sheet>
      {resetting && (
        <Confirm
          title={t('renew.reset')}
          text={t('renew.reset.text')}
          action={t('renew.reset')}
          danger
          onConfirm={() => reset(parley).then(onClose)}
          onClose={() => setResetting(false)}
        />
      )}
    </>
  );
}
