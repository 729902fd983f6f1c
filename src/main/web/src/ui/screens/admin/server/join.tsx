import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Button } from '../../../components/button';
import { copyText } from '../../../components/clipboard';
import { Card } from '../../../components/row';
import { Sheet } from '../../../components/sheet';
import { Strip } from '../../../components/strip';
import { t } from '../../../shared/operator-texts';
import { BoardCard, CopyRow, HelpLink } from './board';
import { hostOf } from './node-name';

const LOOPBACK = /^\/ip4\/127\.|^\/ip6\/::1\//;

/** The address with which other nodes join the network. */
export function Join({ addresses }: { addresses: readonly string[] }): JSX.Element {
  const [showsAll, setShowsAll] = useState(false);
  const [best] = addresses;
  if (!best) {
    return (
      <BoardCard title={t('join.title')}>
        <p class="board-text quiet">{t('join.none')}</p>
      </BoardCard>
    );
  }
  return (
    <>
      <BoardCard title={t('join.title')}>
        <div class="board-text stack">
          <p>{t('join.text')}</p>
          <code class="inset" dir="ltr">
            {best}
          </code>
          {LOOPBACK.test(best) && <Strip icon="info">{t('join.local')}</Strip>}
          <div class="button-pair">
            <Button look="soft" compact icon="copy" onClick={() => void copyText(best)}>
              {t('join.copy')}
            </Button>

            {addresses.length > 1 && (
              <Button compact onClick={() => setShowsAll(true)}>
                {t('join.all')}
              </Button>
            )}
          </div>
          <small>
            {t('join.risk')}{' '}
            <HelpLink path="docs/run/network#peer-discovery-and-bootstrap-nodes">{t('join.help')}</HelpLink>
          </small>
        </div>
      </BoardCard>
      {showsAll && (
        <Sheet title={t('join.all')} onClose={() => setShowsAll(false)}>
          <Card>
            {addresses.map(address => (
              <CopyRow key={address} label={hostOf(address) ?? t('fact.address')} text={address} />
            ))}
          </Card>
        </Sheet>
      )}
    </>
  );
}
