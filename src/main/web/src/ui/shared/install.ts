/** Whether and how the web client can be installed as an app. */
import { signal } from '@preact/signals';
import { isInAppBrowser, isInstalled } from '../../workarounds';

/** Detects iPhones and iPads. An iPad's user agent claims to be a Macintosh. */
export const isIphone = (): boolean =>
  /iPhone|iPad/.test(navigator.userAgent) ||
  (navigator.userAgent.includes('Macintosh') && navigator.maxTouchPoints > 1);

/**
 * Whether the client should be installed on an iPhone's Home Screen. In the browser it gets no notifications, and loses
 * its data after a week without a visit. Over plain HTTP the app could not notify either.
 */
export const needsHomeScreen = (): boolean => isIphone() && !isInstalled() && isSecureContext;

/** Whether the client runs in an in-app browser. An account created there is missing from the user's real browser. */
export const isInOtherApp = (): boolean =>
  !isInstalled() && (isInAppBrowser() || (isIphone() && !navigator.userAgent.includes('Safari')));

/** Whether the client runs from an iPhone's Home Screen, where it has its own storage without the browser's account. */
export const isHomeScreenApp = (): boolean => isIphone() && isInstalled() && isSecureContext;

/** Shows the browser's install prompt. Only some browsers offer it, and only while the client is not installed. */
export const install = signal<(() => void) | undefined>(undefined);

addEventListener('beforeinstallprompt', event => {
  install.value = () => {
    // The event can be used once. The browser sends another one if the user declines.
    install.value = undefined;
    void (event as Event & { prompt(): Promise<unknown> }).prompt();
  };
});
addEventListener('appinstalled', () => (install.value = undefined));
