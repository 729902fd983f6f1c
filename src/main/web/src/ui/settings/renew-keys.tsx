import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Button } from '../components/button';
import { Confirm } from '../components/confirm';
import { Field } from '../components/field';
import { Form } from '../components/form';
import { Sheet } from '../components/sheet';
import { useParley } from '../shared/context';
import { WORDS_PER_KEY, wordsIn } from '../shared/recovery-words';
import { t } from '../shared/texts';

/** Mends the problems `keys_unknown` and `keys_replaced`. */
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
      onConfirm={() => parley.account.resetEncryptionKey()}
      onClose={onClose}
    />
  );
}

/** Takes the user's current encryption key from the recovery words, or resets the key. */
function ImportKey({ onClose }: { onClose: () => void }): JSX.Element {
  const parley = useParley();
  const [text, setText] = useState('');
  const [resetting, setResetting] = useState(false);
  const enter = async (): Promise<void> => {
    await parley.account.useWords(wordsIn(text).slice(-WORDS_PER_KEY).join(' '));
    onClose();
  };
  return (
    <>
      <Sheet title={t('renew.title')} text={t('renew.text')} onClose={onClose}>
        <Form action={t('renew.use')} onSubmit={enter}>
          <Field label={t('words')} required verbatim rows={4} value={text} onInput={setText} />
        </Form>
        <Button onClick={() => setResetting(true)}>{t('renew.reset')}</Button>
      </Sheet>
      {resetting && (
        <Confirm
          title={t('renew.reset.title')}
          text={t('renew.reset.text')}
          action={t('renew.reset')}
          danger
          onConfirm={() => parley.account.resetEncryptionKey().then(onClose)}
          onClose={() => setResetting(false)}
        />
      )}
    </>
  );
}
