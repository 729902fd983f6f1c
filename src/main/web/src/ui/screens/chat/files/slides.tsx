import type { JSX } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import type { Chat } from '../../../../model';
import { t } from '../../../shared/texts';
import { type FileProps, type Item, keyOf, pictureOf } from '../../../widgets/files/file-state';
import { labelOf, PhotoNote, Picture, Placeholder } from '../../../widgets/files/picture';
import { MAX_AUTOMATIC_BYTES, tileFileOf, usePhoto } from '../../../widgets/files/use-photo';
import type { Stage } from './stage';

/** The number of photos in the film strip. Only these are loaded. */
const FILM_LENGTH = 5;
/** The drag distance at which the backdrop is most transparent. */
const FADE_PX = 400;

interface Props {
  chat: Chat;
  photos: readonly Item[];
  index: number;
}

/** The current photo, and its two neighbours just outside the screen. */
export function Slides({ chat, photos, index, stage }: Props & { stage: Stage }): JSX.Element {
  const { x, y } = stage.offset.value;
  const from = Math.max(0, index - 1);
  // The adjacent photos wait until the current one has loaded.
  const current = photos[index];
  const state = current && chat.file(current.message.id, current.index).state.value.state;
  const isLoading = state === 'absent' || state === 'loading';
  return (
    <>
      <div class="viewer-background" style={{ opacity: `${1 - 0.7 * Math.min(1, y / FADE_PX)}` }} />
      <div
        ref={element => void (stage.element = element)}
        class={`viewer-stage${stage.isFollowing.value ? ' following' : ''}${stage.canZoomOut.value ? ' zoomed' : ''}${y > 0 ? ' pulled' : ''}`}
        data-sideways
        {...stage.handlers}
      >
        {photos.slice(from, index + 2).map((photo, at) => (
          <div
            key={keyOf(photo)}
            class="viewer-slide"
            inert={from + at !== index}
            aria-hidden={from + at !== index}
            style={{ translate: `calc(${from + at - index} * var(--reading) * (100% + 16px) + ${x}px) ${y}px` }}
          >
            <Slide
              chat={chat}
              {...photo}
              stage={from + at === index ? stage : undefined}
              waits={from + at !== index && isLoading}
            />
          </div>
        ))}
      </div>
    </>
  );
}

interface SlideProps extends FileProps {
  /** The zoom and gesture state; set only for the current slide. */
  stage: Stage | undefined;
  /** Whether loading the full photo is deferred. */
  waits: boolean;
}

/** A photo, and its thumbnail until the photo is drawn. */
function Slide({ stage, waits, ...photo }: SlideProps): JSX.Element {
  const { chat, message, index, file } = photo;
  const isAutomatic = !!stage || file.size <= MAX_AUTOMATIC_BYTES;
  const { state, load } = usePhoto(chat.file(message.id, index), isAutomatic, !waits);
  const small = usePhoto(tileFileOf(photo), isAutomatic, true).state;
  const [drawn, setDrawn] = useState<Blob>();
  const full = state.state === 'here' && pictureOf(state) ? state.file : undefined;
  const isAwaited = state.state !== 'here' || (full && full !== drawn);
  const thumbnail = isAwaited && small !== state && small.state === 'here' && pictureOf(small) && small.file;
  const size = pictureOf(thumbnail ? small : state);
  useLayoutEffect(() => {
    if (stage) stage.photo = size;
  }, [stage, size]);
  const zoom = stage?.zoom.value;
  return (
    <>
      {size && (
        <div
          class="viewer-photo"
          style={{ transform: zoom ? `translate(${zoom.x}px, ${zoom.y}px) scale(${zoom.scale})` : '' }}
        >
          {thumbnail && <Picture file={thumbnail} label="" />}
          {full && <Picture file={full} label={labelOf(photo)} onLoad={() => setDrawn(full)} />}
        </div>
      )}
      {!full && <PhotoNote message={message} state={state} onRetry={load} />}
    </>
  );
}

/** Thumbnails of the photos around the current one. */
export function Film({ chat, photos, index, onSelect }: Props & { onSelect: (photo: Item) => void }): JSX.Element {
  const from = Math.max(0, Math.min(index - (FILM_LENGTH >> 1), photos.length - FILM_LENGTH));
  return (
    <>
      {photos.slice(from, from + FILM_LENGTH).map((photo, at) => (
        <button
          key={keyOf(photo)}
          type="button"
          class="viewer-thumbnail"
          aria-label={t('viewer.photo', { number: from + at + 1 })}
          aria-current={from + at === index}
          onClick={() => onSelect(photo)}
        >
          <Thumbnail chat={chat} {...photo} />
        </button>
      ))}
    </>
  );
}

function Thumbnail(photo: FileProps): JSX.Element {
  const { state } = usePhoto(tileFileOf(photo), photo.file.size <= MAX_AUTOMATIC_BYTES, true);
  const isShown = state.state === 'here' && pictureOf(state);
  return <span>{isShown ? <Picture file={state.file} label="" /> : <Placeholder preview={photo.file.preview} />}</span>;
}
