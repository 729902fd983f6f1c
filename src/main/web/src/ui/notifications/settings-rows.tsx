import type { JSX } from 'preact';
import { present } from '../components/modal';
import { Row } from '../components/row';
import { SwitchRow } from '../components/switch';
import { useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { describeProblem } from '../shared/descriptions';
import { t } from '../shared/texts';
import { HomeScreenSheet } from './home-screen-sheet';
import { needsHomeScreen } from './install';
import { canNotify, canPush, turnOnNotifications } from './permission';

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
  const all = useAction();
  const push = useAction();
  const turnOff = async (): Promise<void> => {
    parley.change({ notify: false });
    if (pushes) await parley.setPush(false);
  };
  const failure = ({ problem }: typeof all) =>
    problem && (
      <span class="alarm" role="alert">
        {describeProblem(problem)}
      </span>
    );
  return (
    <>
      <SwitchRow
        icon="bell"
        label={t('notifications')}
        detail={failure(all)}
        checked={isOn}
        onChange={on => void all.run(on ? () => turnOnNotifications(parley) : turnOff)}
      />
      {isOn && canPush() && (
        <SwitchRow
          icon="mobile"
          label={t('notifications.closed')}
          detail={failure(push) ?? t('notifications.privacy')}
          checked={pushes !== push.busy}
          onChange={on => void push.run(() => parley.setPush(on))}
        />
      )}
      {isOn && (
        <SwitchRow
          icon="eye"
          label={t('notifications.previews')}
          detail={t(pushes && parley.me.value?.locked ? 'notifications.previewsLocked' : 'notifications.previewsKept')}
          checked={notifyWithText}
          onChange={on => parley.change({ notifyWithText: on })}
        />
      )}
    </>
  );
}
