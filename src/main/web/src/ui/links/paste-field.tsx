import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Field } from '../components/field';
import { useParley } from '../shared/context';
import { t } from '../shared/texts';
import { openLinkIn } from './opened-link';

/** The field for somebody who is outside a private network. A link that is pasted into it opens at once. */
export function PasteField({ onOpened }: { onOpened?: () => void }): JSX.Element {
  const parley = useParley();
  const [text, setText] = useState('');
  const read = (typed: string): void => {
    const isLink = openLinkIn(parley, typed);
    setText(isLink ? '' : typed);
    if (isLink) onOpened?.();
  };
  return (
    <div class="link-field">
      <Field label={t('paste')} verbatim value={text} onInput={read} />
      <p class="error-message alarm" role="alert">
        {text.trim() && t('paste.invalid')}
      </p>
    </div>
  );
}
