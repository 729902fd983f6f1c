import { useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { pageBase } from '../../../base-url';
import { ownRegistration } from '../../../engine/browser/offline';
import { IconButton } from '../../components/button';
import { Icon } from '../../components/icon';
import { lazy } from '../../components/lazy';
import { present } from '../../components/modal';
import { showToast } from '../../components/toast';
import { useParley } from '../../shared/context';
import { describeProblem } from '../../shared/descriptions';
import { problemOf } from '../../shared/errors';
import { focusListHeading } from '../../shared/focus';
import { install, needsHomeScreen } from '../../shared/install';
import { isOutside } from '../../shared/membership';
import { t } from '../../shared/texts';
import { offersNotifications } from './offer';
import { allowNotifications, canNotify, canPush } from './permission';

const BlockedSheet = lazy(async () => (await import('./blocked-sheet')).BlockedSheet);
const HomeScreenSheet = lazy(async () => (await import('./home-screen-sheet')).HomeScreenSheet);

/** The row above the chats that says that notifications are off, or else offers to install the app. */
export function SetupRow(): JSX.Element | null {
  const parley = useParley();
  const [isBusy, setBusy] = useState(false);
  const push = parley.me.value?.push;
  const isLost = useLostSubscription(push, isBusy);
  const isAlone = useComputed(() => !parley.network.value && parley.conversations.value.length === 0).value;
  const isAsked = useComputed(() => {
    const chat = parley.opened.value?.conversation.value;
    return chat !== undefined && offersNotifications(parley, chat);
  }).value;
  if (isOutside(parley) || isAsked) return null;
  const isOn = canNotify() && Notification.permission === 'granted' && (parley.settings.value.notify || !!push);
  const isComplete = !canNotify() || (isOn && (!canPush() || (!!push && !isLost)));
  if ((isComplete || isAlone) && !needsHomeScreen()) return <InstallOffer />;

  const turnOn = (): void => {
    if (needsHomeScreen()) return present(close => <HomeScreenSheet onClose={close} />);
    if (Notification.permission === 'denied') return present(close => <BlockedSheet onClose={close} />);
    if (isBusy) return;
    setBusy(true);
    allowNotifications(parley)
      .then(() => (canPush() ? parley.setPush(true) : undefined))
      .finally(() => setBusy(false))
      .then(
        () => showToast(t(canPush() ? 'notifications.on' : 'notifications.onWhileOpen')),
        error => showToast(describeProblem(problemOf(error))),
      );
  };
  return (
    <button type="button" class="folder-row setup-row" aria-busy={isBusy} onClick={turnOn}>
      <Icon name="mute" />
      <span class="folder-name">
        <span>{t(isOn && !isBusy ? 'notifications.offWhileClosed' : 'notifications.off')}</span>
        <b>{t('notifications.enable')}</b>
      </span>
    </button>
  );
}

/**
 * Whether the browser has dropped the push subscription. Renders again when the user returns to the tab, perhaps from
 * changing the permission.
 */
function useLostSubscription(push: string | undefined, isBusy: boolean): boolean {
  const [{ lost }, setChecked] = useState<{ lost?: string | undefined }>({});
  useEffect(() => {
    const end = new AbortController();
    const check = async (): Promise<void> => {
      const registration = push && canPush() ? await ownRegistration(pageBase().href) : undefined;
      const subscription = await registration?.pushManager.getSubscription().catch(() => null);
      if (!end.signal.aborted) setChecked({ lost: subscription === null ? push : undefined });
    };
    void check();
    for (const type of ['focus', 'visibilitychange'])
      addEventListener(type, () => void check(), { signal: end.signal });
    return () => end.abort();
  }, [push, isBusy]);
  return push !== undefined && lost === push;
}

function InstallOffer(): JSX.Element | null {
  const parley = useParley();
  if (!install.value || parley.settings.value.installDismissed || !navigator.userAgent.includes('Android')) return null;
  const dismiss = (): void => {
    focusListHeading();
    parley.change({ installDismissed: true });
  };
  return (
    <div class="install-offer">
      <button type="button" class="folder-row setup-row" onClick={install.value}>
        <Icon name="addToHome" />
        <span class="folder-name">{t('install')}</span>
      </button>
      <IconButton icon="close" label={t('notifications.later')} onClick={dismiss} />
    </div>
  );
}
