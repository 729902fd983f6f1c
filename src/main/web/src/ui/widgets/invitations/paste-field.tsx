import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Button } from '../../components/button';
import { Field } from '../../components/field';
import { showToast } from '../../components/toast';
import { useParley } from '../../shared/context';
import { openLinkIn } from '../../shared/opened-link';
import { replace } from '../../shared/route';
import { t } from '../../shared/texts';

/** Opens the link that the user has copied before installing the app. */
export function PasteButton({ look }: { look: 'main' | 'soft' }): JSX.Element {
  const parley = useParley();
  const paste = async (): Promise<void> => {
    // The user may deny access to the clipboard.
    const text = await navigator.clipboard.readText().catch(() => '');
    if (openLinkIn(parley, text)) return;
    const by = parley.people.readInvitation(text);
    if (by) replace({ at: 'invited', by });
    else showToast(t('paste.none'));
  };
  return (
    <Button look={look} icon="link" onClick={() => void paste()}>
      {t('paste.copied')}
    </Button>
  );
}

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
