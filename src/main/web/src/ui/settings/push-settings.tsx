import type { JSX } from 'preact';
import { useEffect, useId } from 'preact/hooks';
import { pageBase, TITLE_KEY, titleCache } from '../../base-url';
import { Refusal } from '../../model';
import { ErrorMessage, useAction } from '../shared/action';
import { useParley } from '../shared/context';
import { t } from '../shared/texts';

/** Browsers have no service worker for pages over plain HTTP, and some have no push service. */
const isPossible = (): boolean => 'PushManager' in window && 'Notification' in window && 'serviceWorker' in navigator;

/** Notifications while no page is open. */
export function PushSettings(): JSX.Element | null {
  return isPossible() ? <Choice /> : null;
}

function Choice(): JSX.Element {
  const parley = useParley();
  const id = useId();
  const { busy, problem, run } = useAction();
  const on = parley.me.value?.push !== undefined;
  const title = t('push.title');
  // The service worker has no texts, and cannot read which language the user has chosen.
  useEffect(() => {
    void caches.open(titleCache(pageBase())).then(cache => cache.put(TITLE_KEY, new Response(title)));
  }, [title]);
  const change = async (): Promise<void> => {
    if (!on && (await Notification.requestPermission()) !== 'granted') throw new Refusal({ code: 'push_forbidden' });
    await parley.setPush(!on);
  };
  return (
    <>
      <label class="choice">
        <input type="checkbox" checked={on !== busy} aria-describedby={id} onChange={() => void run(change)} />
        {t('push')}
      </label>
      <p id={id} class="small quiet">
        {t('push.text')}
      </p>
      <ErrorMessage of={problem} />
    </>
  );
}
