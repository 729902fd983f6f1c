import type { JSX } from 'preact';
import type { Elsewhere } from '../../model';
import { Button } from '../components/button';
import { Strip } from '../components/strip';
import { useParley } from '../shared/context';
import { go } from '../shared/route';
import { t } from '../shared/texts';

/** How two servers are named: by their hosts, and with ports and paths only if those are what differs. */
export function serverNames({ home, url }: Elsewhere): { home: string; other: string } {
  const [own, other] = [new URL(home), new URL(url)];
  const name = ({ hostname, host, pathname }: URL): string =>
    own.hostname === other.hostname ? host + pathname.slice(0, -1) : hostname;
  return { home: name(own), other: name(other) };
}

/** Says that the page uses another server than its own, and urges to move if an admin has removed its own. */
export function ElsewhereStrip({ of }: { of: Elsewhere }): JSX.Element | null {
  const names = serverNames(of);
  if (useParley().devices.move.value) return null;
  if (!of.isHomeRemoved) return <Strip icon="refresh">{t('strip.elsewhere', names)}</Strip>;
  const actions = (
    <Button look="link" onClick={() => go({ at: 'settings', page: 'move' })}>
      {t('move')}
    </Button>
  );
  return (
    <Strip urgent actions={actions}>
      <b>{t('move.removed', names)}</b> {t('move.why', names)}
    </Strip>
  );
}
