import type { JSX } from 'preact';
import { pageBase } from '../../../base-url';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';
import { Command } from '../../widgets/invitations/node-command';
import { peerCount } from '../../widgets/status/peer-count';

const SECOND_HOST = '127.0.0.1:3001';

/** For a local node: offers the command for a second node, and then a way to be a second person there. */
export function SecondNode(): JSX.Element {
  const me = useParley().me.value;
  const count = peerCount.value;
  const isSecond = location.host === SECOND_HOST;
  const listen = `--http ${SECOND_HOST} --p2p /ip4/127.0.0.1/tcp/0`;
  const command = `target/parley node --data second ${listen} --bootstrap ${pageBase().href}`;
  return (
    <>
      {!isSecond && count === 0 && (
        <>
          <p class="centered">{t('local.start')}</p>
          <Command text={command} />
        </>
      )}
      {!isSecond && count > 0 && (
        <a class="button main" href={`http://${SECOND_HOST}/#${me?.address}`} target="_blank" rel="noopener noreferrer">
          {t('local.open')}
        </a>
      )}
    </>
  );
}
