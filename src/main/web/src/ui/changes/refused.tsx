import type { JSX } from 'preact';
import type { Chat } from '../../model';
import { Button } from '../components/button';
import { Icon } from '../components/icon';
import { describeProblem } from '../shared/descriptions';
import { t } from '../shared/texts';

/** Says that a change was taken back. It stays until it is closed, since the user may have made the change long ago. */
export function RefusedChange({ chat }: { chat: Chat }): JSX.Element | null {
  const refused = chat.refused.value;
  if (!refused) return null;
  const dismiss = (): void => {
    // The button is about to disappear.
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
