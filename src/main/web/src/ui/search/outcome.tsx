import type { JSX } from 'preact';
import type { Found } from '../../model';
import { Icon } from '../components/icon';
import { t } from '../shared/texts';
import { date } from '../shared/time';

/** Announces the number of results. If there are none, it says so on the screen too. */
export function Outcome({ found }: { found: Found | undefined }): JSX.Element {
  if (!found || found.searching) return <div role="status" />;
  const count = found.conversations.length + found.people.length + found.messages.length;
  return (
    <div role="status">
      {count > 0 ? (
        <p class="visually-hidden">{t('search.count', { count })}</p>
      ) : (
        <div class="no-results stack centered">
          <Icon name="search" />
          <p>{t('search.nothing', { text: found.text })}</p>
          {found.since !== undefined && <small>{t('search.since', { date: date(found.since) })}</small>}
        </div>
      )}
    </div>
  );
}
