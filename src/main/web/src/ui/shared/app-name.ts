/** In a private network the app has that network's name: above the list, in the tab, and when it is installed. */
import { effect, signal } from '@preact/signals';
import { enableOfflineCache } from '../../engine/browser/offline';
import type { Parley } from '../../model';
import { isIphone } from './install';
import { clubName } from './texts';

/** The name of the network that a newcomer is invited to. */
export const invitedTo = signal<string | undefined>(undefined);

/** The prefix of the tab's title. */
export const titlePrefix = signal('');

const networkNameOf = ({ application, networkName }: Parley): string | undefined =>
  application?.name || networkName.value || invitedTo.value;

export const appName = (parley: Parley): string => networkNameOf(parley) || 'Parley';

/**
 * Links the web app manifest, and keeps the app's name current. Call it once the URL is the one that an installed app
 * should open. The iPhone manifest omits `start_url` and the name, so that the current URL and title are used. The HTML
 * links no manifest, because Safari may keep the first that it sees.
 */
export function followAppName(parley: Parley): void {
  // Browsers fetch a manifest without cookies by default, even from the page's origin.
  const manifest = Object.assign(document.createElement('link'), { rel: 'manifest', crossOrigin: 'use-credentials' });
  const title = Object.assign(document.createElement('meta'), { name: 'apple-mobile-web-app-title' });
  const workers: ServiceWorkerContainer | undefined = navigator.serviceWorker;
  const hasWorker = signal(Boolean(workers?.controller));
  workers?.addEventListener('controllerchange', () => (hasWorker.value = true));
  effect(() => void (clubName.value = networkNameOf(parley)));
  effect(() => {
    title.content = appName(parley);
    document.title = titlePrefix.value + appName(parley);
  });
  effect(() => {
    // The node does not reveal the network's name to strangers, so the service worker injects it into the manifest.
    const name = parley.networkName.value;
    if (name) enableOfflineCache();
    const query = name && hasWorker.value ? `?${new URLSearchParams({ name })}` : '';
    const href = isIphone() ? 'client/iphone.webmanifest' : `client/manifest.webmanifest${query}`;
    if (manifest.getAttribute('href') !== href) manifest.setAttribute('href', href);
  });
  document.head.append(title, manifest);
}
