import type { JSX } from 'preact';
import type { Chat } from '../../../model';
import { Button } from '../../components/button';
import { Icon } from '../../components/icon';
import { describeProblem } from '../../shared/descriptions';
import { t } from '../../shared/texts';

/**
 * Reports that a change was rolled back. It stays until dismissed, since the user may have made the change long ago.
 */
export function RefusedChange({ chat }: { chat: Chat }): JSX.Element | null {
  const refused = chat.refused.value;
  if (!refused) return null;
  const dismiss = (): void => {
    // Move the focus away from the button, which is about to be removed.
    document.querySelector<HTMLElement>('.log')?.focus();
    chat.dismissRefused();
  };
  return (
    <div class="refused-change">
      <p class="alarm" role="alert">
        <Icon name="alert" inline /> {t(`notSent.${refused.change}`)} {describeProblem(refused.problem)}
      </p>
      <Button look="link" onClick={dismiss}>
        {t('close')}
      </Button>
    </div>
  );
}
