import type { JSX } from 'preact';
import type { Comparison } from '../../operator';
import { Icon } from '../components/icon';
import { Card, Row } from '../components/row';
import { locale } from '../shared/texts';
import { exact } from '../shared/time';
import { FoldedCard } from './board';
import { t } from './texts';

const ID_DIGITS = 12;

/** Which records only one of two nodes has. The result is announced when it arrives. */
export function ComparisonResult({ found }: { found: Comparison | null }): JSX.Element {
  return (
    <>
      <p class={found ? `centered ${found.equal ? 'calm' : 'warn'}` : 'visually-hidden'} role="status">
        {found && (
          <b>
            <Icon name={found.equal ? 'check' : 'alert'} inline />{' '}
            {t(found.equal ? 'compare.equal' : 'compare.differs')}
          </b>
        )}
      </p>
      {found && <Counts found={found} />}
      {found && found.records.length > 0 && <Differences found={found} />}
    </>
  );
}

function Counts({ found }: { found: Comparison }): JSX.Element {
  return (
    <Card hint={t('compare.time', { from: exact(found.from), to: exact(found.to) })}>
      <table class="record-counts">
        <thead>
          <tr>
            <th scope="col">{t('compare.domain')}</th>
            <th scope="col">{t('compare.here')}</th>
            <th scope="col">{t('compare.there')}</th>
          </tr>
        </thead>
        <tbody>
          {found.domains.map(({ domain, here, there }) => (
            <tr key={domain} class={here === there ? undefined : 'warn'}>
              <th scope="row">{t(`domain.${domain}`)}</th>
              <td>{here.toLocaleString(locale.value)}</td>
              <td>{there.toLocaleString(locale.value)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Card>
  );
}

function Differences({ found: { records, complete } }: { found: Comparison }): JSX.Element {
  return (
    <FoldedCard label={t('compare.records')}>
      {records.map(({ domain, id, time, missing }) => (
        <Row
          key={id}
          label={`${t(`domain.${domain}`)}: ${t(`compare.missing.${missing ?? 'null'}`)}`}
          detail={
            <>
              <code>{id.slice(0, ID_DIGITS)}</code> · {exact(time)}
            </>
          }
        />
      ))}
      {!complete && <Row label={<small>{t('compare.more')}</small>} />}
    </FoldedCard>
  );
}
