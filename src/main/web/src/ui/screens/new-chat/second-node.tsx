import type { JSX } from 'preact';
import { pageBase } from '../../../base-url';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';
import { usePolled } from '../../shared/use-polled';
import { Command } from '../../widgets/invitations/node-command';

const SECOND_HOST = '127.0.0.1:3001';
const POLL_MS = 2_000;

/** For a local node: offers the command for a second node, and then a way to be a second person there. */
export function SecondNode(): JSX.Element {
  const parley = useParley();
  const me = parley.me.value;
  const count = usePolled(() => parley.countPeers(), [], POLL_MS).value ?? 0;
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
      <p class="centered" role="status">
        {count > 0 ? t('local.peers', { count }) : <small>{t('local.noPeers')}</small>}
      </p>
      {!isSecond && count > 0 && (
        <a class="button main" href={`http://${SECOND_HOST}/#${me?.address}`} target="_blank" rel="noopener noreferrer">
          {t('local.open')}
        </a>
      )}
    </>
  );
}
