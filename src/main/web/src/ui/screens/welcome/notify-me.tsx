import type { JSX } from 'preact';
import { useAction } from '../../components/action';
import { Button } from '../../components/button';
import { useParley } from '../../shared/context';
import { describeProblem } from '../../shared/descriptions';
import { t } from '../../shared/texts';
import { allowNotifications, canPush } from '../../widgets/notifications/permission';

/** Lets an applicant turn notifications on, to learn of the approval while the page is closed. */
export function NotifyMe(): JSX.Element | null {
  const parley = useParley();
  const { busy, problem, run } = useAction();
  if (!canPush()) return null;
  if (parley.me.value?.push !== undefined && Notification.permission === 'granted')
    return (
      <p class="quiet centered" role="status">
        {t('approval.willNotify')}
      </p>
    );
  const turnOn = async (): Promise<void> => {
    await allowNotifications(parley);
    await parley.setPush(true);
  };
  return (
    <>
      {problem && (
        <p class="alarm centered" role="alert">
          {describeProblem(problem)}
        </p>
      )}
      <Button look="main" disabled={busy} onClick={() => void run(turnOn)}>
        {t('approval.notifyMe')}
      </Button>
    </>
  );
}
