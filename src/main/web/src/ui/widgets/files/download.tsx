import { savesByShareSheet } from '../../../workarounds';
import { Button } from '../../components/button';
import { present } from '../../components/modal';
import { Sheet } from '../../components/sheet';
import { showToast } from '../../components/toast';
import { t } from '../../shared/texts';

/** Saves a file on the user's device. Resolves when the next one can follow. */
export async function download(content: Blob, name: string): Promise<void> {
  const file = new File([content], name, { type: content.type });
  if (savesByShareSheet(file)) return share(file).catch(() => shareAfterTap(file));
  const link = document.createElement('a');
  link.href = URL.createObjectURL(content);
  link.download = name;
  link.click();
  // Revoke the object URL after a delay that lets the download start.
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

/** Opens the system's share sheet. An `AbortError` means that the user has closed it. */
const share = (file: File): Promise<void> =>
  navigator.share({ files: [file] }).catch((e: Error) => (e.name === 'AbortError' ? undefined : Promise.reject(e)));

/** The share sheet opens only just after a tap, and preparing the file may have taken longer. */
function shareAfterTap(file: File): Promise<void> {
  return new Promise(resolve =>
    present(close => {
      const end = (shared?: Promise<void>): void => {
        close();
        resolve(shared);
      };
      return (
        <Sheet title={t('download.ready')} text={<bdi>{file.name}</bdi>} onClose={() => end()}>
          <Button
            look="main"
            icon="download"
            onClick={() => end(share(file).catch(() => showToast(t('file.shareFailed'))))}
          >
            {t('save')}
          </Button>
        </Sheet>
      );
    }),
  );
}
