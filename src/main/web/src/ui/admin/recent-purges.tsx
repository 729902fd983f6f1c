import type { JSX } from 'preact';
import type { Admin, RecentPurge } from '../../network';
import { Button } from '../components/button';
import { Row } from '../components/row';
import { BoardCard } from '../operator/board';
import { chatText, t } from '../operator/texts';
import { describeDeleted, someNames } from '../shared/descriptions';
import { clock, date } from '../shared/time';
import { change, showError } from './changes';

function describe({ authors, groups }: RecentPurge): string {
  if (authors.length > 0) return t('recent.authors', { names: someNames(authors) });
  return groups.length > 0 ? groups.filter(Boolean).join(', ') || chatText('chat.purged') : chatText('message.deleted');
}

/** The purges and account deletions that an admin can still undo. */
export function RecentPurges({ admin, purges }: { admin: Admin; purges: readonly RecentPurge[] }): JSX.Element | null {
  if (purges.length === 0) return null;
  return (
    <BoardCard title={t('recent.title')}>
      <small class="board-note">{t('recent.text')}</small>
      {purges.map(purge => {
        const { id, by, time } = purge;
        return (
          <Row
            key={id}
            label={<bdi>{describe(purge)}</bdi>}
            detail={`${describeDeleted(by, by.isMe && by.address)} · ${date(time)}, ${clock(time)}`}
          >
            <Button
              look="soft"
              compact
              aria-label={`${chatText('toast.undo')}: ${describe(purge)}`}
              onClick={() => void change(admin.undoPurge(purge), t('recent.undone')).catch(showError)}
            >
              {chatText('toast.undo')}
            </Button>
          </Row>
        );
      })}
    </BoardCard>
  );
}
