import type { JSX } from 'preact';
import type { Admin, RecentPurge } from '../../../network';
import { Button } from '../../components/button';
import { Confirm } from '../../components/confirm';
import { present } from '../../components/modal';
import { Row } from '../../components/row';
import { describeDeleted, someNames } from '../../shared/descriptions';
import { chatText, t } from '../../shared/operator-texts';
import { nameOf } from '../../shared/person';
import { clock, date } from '../../shared/time';
import { change } from './changes';
import { BoardCard } from './server/board';

function describe({ authors, groups, messageAuthor }: RecentPurge): string {
  if (authors.length > 0) return t('recent.authors', { names: someNames(authors) });
  if (messageAuthor) return t('recent.message', { name: nameOf(messageAuthor) });
  return groups.length > 0 ? groups.filter(Boolean).join(', ') || chatText('chat.purged') : chatText('message.deleted');
}

function askToUndo(admin: Admin, purge: RecentPurge): void {
  const isOwnWish = purge.authors.some(({ address }) => address === purge.by.address);
  present(close => (
    <Confirm
      title={describe(purge)}
      text={t(isOwnWish ? 'recent.ownWish' : 'recent.visible')}
      action={chatText('toast.undo')}
      danger={isOwnWish}
      onConfirm={() => change(admin.undoPurge(purge), t('recent.undone'))}
      onClose={close}
    />
  ));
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
              onClick={() => askToUndo(admin, purge)}
            >
              {chatText('toast.undo')}
            </Button>
          </Row>
        );
      })}
    </BoardCard>
  );
}
