import { t } from '../shared/texts';
import { showToast } from './toast';

/** Copies a text, and says `done` in a toast. */
export async function copyText(text: string, done = t('copied')): Promise<void> {
  const copied = await navigator.clipboard?.writeText(text).then(
    () => true,
    () => false,
  );
  showToast(copied || copyByCommand(text) ? done : t('copy.failed'));
}

/** The legacy clipboard fallback for insecure contexts, which have no Clipboard API. */
function copyByCommand(text: string): boolean {
  let copied = false;
  const fill = (event: ClipboardEvent): void => {
    event.preventDefault();
    event.clipboardData?.setData('text/plain', text);
    copied = event.clipboardData !== null;
  };
  document.addEventListener('copy', fill);
  document.execCommand('copy');
  document.removeEventListener('copy', fill);
  return copied;
}
