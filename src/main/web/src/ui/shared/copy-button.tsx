import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from './texts';

/**
 * Hidden where the browser offers no clipboard (plain HTTP from another machine); users can select the text by hand
 * there.
 */
export function CopyButton({ text, label }: { text: string; label?: string }): JSX.Element | null {
  const [copied, setCopied] = useState(false);
  if (!navigator.clipboard) return null;
  const copy = async (): Promise<void> => {
    await navigator.clipboard.writeText(text);
    setCopied(true);
  };
  return (
    <>
      <button type="button" onClick={() => void copy()} onBlur={() => setCopied(false)}>
        {copied ? t('copied') : (label ?? t('copy'))}
      </button>
      <span class="visually-hidden" role="status">
        {copied && t('copied')}
      </span>
    </>
  );
}
