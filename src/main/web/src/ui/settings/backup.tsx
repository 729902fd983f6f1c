import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { Field } from '../components/field';
import { Form } from '../components/form';
import { Button } from '../components/button';
import { Page } from '../components/page';
import { Sheet } from '../components/sheet';
import { Strip } from '../components/strip';
import { ErrorMessage, useAction } from '../shared/action';
import { useClickGuard } from '../shared/click-guard';
import { useParley } from '../shared/context';
import { download } from '../shared/download';
import { back } from '../shared/route';
import { t } from '../shared/texts';

const FILE = 'parley-account.json';

/** Saves the keys as a file, encrypted with a passphrase that the page proposes. */
export function Backup(): JSX.Element {
  const parley = useParley();
  const clickable = useClickGuard();
  const [typed, setTyped] = useState('');
  const [savedWith, setSavedWith] = useState('');
  const { problem, run } = useAction();
  useEffect(() => void run(async () => setTyped(await parley.account.proposePassphrase())), []);
  // The field that opens the file has one line, and nobody sees a space at the end of what they write down.
  const passphrase = typed.trim().replace(/\s+/g, ' ');
  const save = async (): Promise<void> => {
    download(await parley.account.saveCopy(passphrase), FILE);
    setSavedWith(passphrase);
  };
  return (
    <Page title={t('backup')}>
      <p class="page-intro quiet">{t('backup.text')}</p>
      <Form action={t('backup.save')} disabled={!clickable || !passphrase} onSubmit={save}>
        <Field label={t('passphrase')} required verbatim rows={2} value={typed} onInput={setTyped} />
        <Strip>{t('backup.warning')}</Strip>
      </Form>
      <ErrorMessage of={problem} />
      {savedWith && (
        <Sheet title={t('backup.saved')} text={t('backup.saved.text')} onClose={() => setSavedWith('')}>
          <p class="secret centered" translate={false}>
            {savedWith}
          </p>
          <Button look="main" onClick={back}>
            {t('backup.written')}
          </Button>
        </Sheet>
      )}
    </Page>
  );
}
