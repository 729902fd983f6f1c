import type { JSX } from 'preact';
import type { Comparison } from '../../operator';
import { locale } from '../shared/texts';
import { exact } from '../shared/time';
import { t } from './texts';

const ID_DIGITS = 12;

/** Which records only one of two nodes has. */
export function ComparisonResult({ found }: { found: Comparison }): JSX.Element {
  const { domains, records } = found;
  return (
    <div class="comparison" role="status">
      <p>
        <strong class={found.equal ? 'calm' : 'alarm'}>{t(found.equal ? 'compare.equal' : 'compare.differs')}</strong>
      </p>
      <table>
        <thead>
          <tr>
            <th scope="col">{t('compare.domain')}</th>
            <th scope="col">{t('compare.here')}</th>
            <th scope="col">{t('compare.there')}</th>
          </tr>
        </thead>
        <tbody>
          {domains.map(({ domain, here, there }) => (
            <tr key={domain}>
              <th scope="row">{t(`domain.${domain}`)}</th>
              <td>{here.toLocaleString(locale.value)}</td>
              <td>{there.toLocaleString(locale.value)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {records.length > 0 && (
        <details>
          <summary>{t('compare.records')}</summary>
          <ul>
            {records.map(({ domain, id, time, missing }) => (
              <li key={id}>
                {t(`domain.${domain}`)} <code>{id.slice(0, ID_DIGITS)}</code>, {exact(time)}:{' '}
                {t(`compare.missing.${missing ?? 'null'}`)}
              </li>
            ))}
          </ul>
          {!found.complete && <p>{t('compare.more')}</p>}
        </details>
      )}
      <p class="small quiet">{t('compare.time', { from: exact(found.from), to: exact(found.to) })}</p>
    </div>
  );
}
