import type { JSX } from 'preact';
import type { Found } from '../../../model';
import { Icon } from '../../components/icon';
import { t } from '../../shared/texts';
import { date } from '../../shared/time';

/** Announces the number of results. If there are none, it says so on the screen too. */
export function Outcome({ found, groups = 0 }: { found: Found | undefined; groups?: number }): JSX.Element {
  if (!found || found.searching) return <div role="status" />;
  const count = found.conversations.length + groups + found.people.length + found.messages.length;
  return (
    <div role="status">
      {found.unfetched && (
        <small class="card-hint">
          {t('search.unfetched', {
            count: found.unfetched.of - found.unfetched.done,
            date: date(found.unfetched.reached),
          })}
        </small>
      )}
      {found.capped ? (
        <small class="card-hint">{t('search.capped', { number: found.messages.length })}</small>
      ) : count > 0 ? (
        <p class="visually-hidden">{t('search.count', { count })}</p>
      ) : (
        <div class="no-results stack centered">
          <Icon name="search" />
          <p>{found.text.trim() ? t('search.nothing', { text: found.text }) : t('search.noMessages')}</p>
          {found.since !== undefined && !found.unfetched && (
            <small>{t('search.since', { date: date(found.since) })}</small>
          )}
        </div>
      )}
    </div>
  );
}
