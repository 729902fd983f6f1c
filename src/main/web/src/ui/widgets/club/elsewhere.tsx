import type { JSX } from 'preact';
import type { Elsewhere } from '../../../model';
import { Button } from '../../components/button';
import { Strip } from '../../components/strip';
import { useParley } from '../../shared/context';
import { go } from '../../shared/route';
import { t } from '../../shared/texts';

/** Returns display names for two servers: their hosts, with ports and paths only if the hosts are equal. */
export function serverNames({ home, url }: Pick<Elsewhere, 'home' | 'url'>): { home: string; other: string } {
  const [own, other] = [new URL(home), new URL(url)];
  const name = ({ hostname, host, pathname }: URL): string =>
    own.hostname === other.hostname ? host + pathname.slice(0, -1) : hostname;
  return { home: name(own), other: name(other) };
}

export const moveTitle = ({ isNewUrl }: Elsewhere): string => t(isNewUrl ? 'newAddress.move' : 'move');

/** The failover banner. It prompts a move if the home node was removed or has a new URL. */
export function ElsewhereStrip({ of }: { of: Elsewhere }): JSX.Element | null {
  const names = serverNames(of);
  if (useParley().devices.move.value) return null;
  if (!of.isHomeRemoved && !of.isNewUrl) return <Strip icon="refresh">{t('strip.elsewhere', names)}</Strip>;
  if (of.isSelfHosted) return of.isHomeRemoved ? <Strip icon="info">{t('move.removed', names)}</Strip> : null;
  const actions = (
    <Button look="link" onClick={() => go({ at: 'settings', page: 'move' })}>
      {moveTitle(of)}
    </Button>
  );
  if (of.isNewUrl)
    return (
      <Strip icon="info" actions={actions}>
        <b>{t('newAddress.title')}.</b> {t('newAddress.text', names)}
      </Strip>
    );
  return (
    <Strip urgent actions={actions}>
      <b>{t('move.removed', names)}</b> {t('move.why', names)}
    </Strip>
  );
}
