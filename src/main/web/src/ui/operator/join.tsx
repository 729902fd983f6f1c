import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { CopyButton } from '../shared/copy-button';
import { lazy } from '../shared/lazy';
import { t as common } from '../shared/texts';
import { t } from './texts';

const QrCode = lazy(async () => (await import('../components/qr-code')).QrCode);

const ONLY_HERE = /^\/ip4\/127\.|^\/ip6\/::1\//;

/** The address with which other nodes enter the network. */
export function Join({ addresses }: { addresses: readonly string[] }): JSX.Element {
  const [code, setCode] = useState(false);
  const [best, ...others] = addresses;
  return (
    <section class="join">
      <h2>{t('join')}</h2>
      {best ? (
        <>
          <p>{t('join.text')}</p>
          <p>
            <code dir="ltr">{best}</code>
          </p>
          {ONLY_HERE.test(best) && <p class="small quiet">{t('join.local')}</p>}
          <p class="small quiet">
            {t('join.risk')} <a href="docs/run/network#let-others-join">{t('join.help')}</a>
          </p>
          <div class="pair">
            <CopyButton text={best} />
            <button type="button" aria-expanded={code} onClick={() => setCode(!code)}>
              {common(code ? 'qr.hide' : 'qr.show')}
            </button>
          </div>
          {code && <QrCode text={best} label={t('join.qr')} />}
          {others.length > 0 && (
            <details>
              <summary>{t('join.more')}</summary>
              {others.map(address => (
                <p key={address}>
                  <code dir="ltr">{address}</code>
                </p>
              ))}
            </details>
          )}
        </>
      ) : (
        <p>{t('join.none')}</p>
      )}
    </section>
  );
}
