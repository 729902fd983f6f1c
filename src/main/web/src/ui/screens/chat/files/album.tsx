import type { JSX, TargetedMouseEvent } from 'preact';
import { useState } from 'preact/hooks';
import { kindOf } from '../../../../file-format';
import type { Attachment, Chat } from '../../../../model';
import { IconButton } from '../../../components/button';
import { lazy } from '../../../components/lazy';
import { describeFiles } from '../../../shared/describe-files';
import { t } from '../../../shared/texts';
import { cancelUpload } from '../../../widgets/files/cancel-upload';
import type { FileProps, Item } from '../../../widgets/files/file-state';
import { Meter } from '../../../widgets/files/picture';
import { Photo, Still } from './photo';

const Video = lazy(async () => (await import('../../../widgets/files/media/video')).Video);

/** The limits of a single photo's width divided by its height. Other shapes are cropped; the viewer shows them whole. */
const TALLEST = 0.8;
const WIDEST = 2.4;

/** How many tiles an album shows until the user asks for the others. */
const FOLDED = 4;

/** How many tiles share the row of the tile at `position`: three, but fewer at the top so that every row is full. */
function rowLength(position: number, count: number): number {
  if (count === 1 || (count === 3 && position === 0)) return 1;
  return count === 3 || position < [0, 4, 2][count % 3]! ? 2 : 3;
}

/** A tile's width divided by its height. A few photos keep their shape as far as a common one allows. */
function ratioOf(files: readonly Attachment[], inRow: number): number {
  if (files.length > 2) return [1.6, 1.4, 1][inRow - 1]!;
  const mean = files.reduce((sum, { width, height }) => sum + width / height, 0) / files.length;
  return inRow === 1 ? Math.min(WIDEST, Math.max(TALLEST, mean)) : Math.min(1.4, Math.max(0.66, mean));
}

interface Props {
  chat: Chat;
  items: readonly Item[];
  /** The uploaded fraction of the message's files; undefined unless they are being uploaded. */
  sent: number | undefined;
}

/** A mosaic of photos and videos. It is sized from the metadata, which avoids layout shifts when they load. */
export function Album({ chat, items, sent }: Props): JSX.Element {
  const files = items.map(({ file }) => file);
  const isSingle = items.length === 1;
  const [isUnfolded, setUnfolded] = useState(false);
  const shown = isUnfolded ? items : items.slice(0, FOLDED);
  const hidden = items.length - shown.length;
  const unfold = ({ currentTarget }: TargetedMouseEvent<HTMLElement>): void => {
    // Move the focus away from the button, which is about to be removed.
    currentTarget.closest<HTMLElement>('.message')!.focus({ preventScroll: true });
    setUnfolded(true);
  };
  return (
    <div class="album" role={isSingle ? undefined : 'group'} aria-label={isSingle ? undefined : describeFiles(files)}>
      {shown.map((item, position) => {
        const inRow = rowLength(position, shown.length);
        const isCovered = hidden > 0 && position === FOLDED - 1;
        return (
          <div key={item.index} style={{ gridColumn: `span ${6 / inRow}`, aspectRatio: `${ratioOf(files, inRow)}` }}>
            {isCovered ? (
              <button
                type="button"
                class="tile photo-open"
                aria-label={`+${hidden} · ${t('member.more')}`}
                onClick={unfold}
              >
                <Still chat={chat} {...item} />
                <b class="album-more">+{hidden}</b>
              </button>
            ) : (
              <Tile chat={chat} {...item} isSmall={!isSingle} />
            )}
          </div>
        );
      })}
      {sent !== undefined && (
        <span class="photo-sending">
          <Meter value={sent} label={t('delivery.sending')} />
          <IconButton
            icon="close"
            label={t('file.cancel')}
            onClick={() => void cancelUpload(chat, items[0]!.message)}
          />
        </span>
      )}
    </div>
  );
}

/** A photo, or a video over its still picture. It fills its parent. */
export function Tile({ isSmall, ...props }: FileProps & { isSmall: boolean }): JSX.Element {
  return (
    <div class={isSmall ? 'tile small' : 'tile'}>
      {kindOf(props.file) === 'video' ? (
        <>
          <Still {...props} />
          <Video {...props} isSmall={isSmall} />
        </>
      ) : (
        <Photo {...props} isSmall={isSmall} />
      )}
    </div>
  );
}
