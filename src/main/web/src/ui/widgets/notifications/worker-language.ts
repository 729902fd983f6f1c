import { LANGUAGE_KEY, pushCache } from '../../../base-url';
import { preferred, setLanguage } from '../../shared/texts';

/** Loads the user's language in the service worker. If that fails, notifications are in English. */
export async function loadLanguage(base: URL): Promise<void> {
  const chosen = await caches
    .match(LANGUAGE_KEY, { cacheName: pushCache(base) })
    .then(found => found?.text())
    .catch(() => undefined);
  await setLanguage(preferred(chosen ? [chosen] : navigator.languages), base);
}
