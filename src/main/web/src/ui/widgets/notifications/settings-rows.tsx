import type { JSX } from 'preact';
import { useAction } from '../../components/action';
import { present } from '../../components/modal';
import { Row } from '../../components/row';
import { SwitchRow } from '../../components/switch';
import { useParley } from '../../shared/context';
import { describeProblem } from '../../shared/descriptions';
import { needsHomeScreen } from '../../shared/install';
import { offers } from '../../shared/offers';
import { t } from '../../shared/texts';
import { HomeScreenSheet } from './home-screen-sheet';
import { allowNotifications, canNotify, canPush } from './permission';
import { TestRow } from './test-row';

export function NotificationRows(): JSX.Element {
  const label = t('notifications');
  if (needsHomeScreen()) {
    const explain = (): void => present(close => <HomeScreenSheet onClose={close} />);
    return <Row icon="bell" label={label} detail={t('install.title')} arrow onClick={explain} />;
  }
  return canNotify() ? <Switches /> : <Row icon="bell" label={label} detail={t('notifications.impossible')} />;
}

function Switches(): JSX.Element {
  const parley = useParley();
  const { notify, notifyWithText } = parley.settings.value;
  const pushes = parley.me.value?.push !== undefined;
  // The user may have withdrawn the permission in the browser's settings.
  const isOn = (notify || pushes) && Notification.permission === 'granted';
  const { busy, problem, run } = useAction();
  const turnOn = async (): Promise<void> => {
    await allowNotifications(parley);
    if (canPush()) await parley.setPush(true);
  };
  const turnOff = async (): Promise<void> => {
    parley.change({ notify: false });
    if (pushes) await parley.setPush(false);
  };
  const failure = problem && (
    <span class="alarm" role="alert">
      {describeProblem(problem)}
    </span>
  );
  return (
    <>
      <SwitchRow
        icon="bell"
        label={t('notifications')}
        detail={failure ?? (isOn && !pushes && !busy && t('notifications.onWhileOpen'))}
        checked={isOn}
        onChange={on => void run(on ? turnOn : turnOff)}
      />

      {isOn && offers('notificationDetails') && (
        <SwitchRow
          icon="eye"
          label={t('notifications.previews')}
          detail={t(pushes && parley.me.value?.locked ? 'notifications.previewsLocked' : 'notifications.previewsKept')}
          checked={notifyWithText}
          onChange={on => parley.change({ notifyWithText: on })}
        />
      )}
      {isOn && canPush() && <TestRow />}
    </>
  );
}
