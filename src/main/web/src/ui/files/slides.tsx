import type { JSX } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import type { Chat } from '../../model';
import { t } from '../shared/texts';
import { type FileProps, type Item, keyOf, pictureOf } from './file-state';
import { labelOf, PhotoNote, Picture, Placeholder } from './picture';
import type { Stage } from './stage';
import { MAX_AUTOMATIC_BYTES, usePhoto } from './use-photo';

/** The film strip shows so many photos. Only these are loaded. */
const FILM_LENGTH = 5;
/** A pull of this length makes the background as clear as it gets. */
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
            <Slide chat={chat} {...photo} stage={from + at === index ? stage : undefined} />
          </div>
        ))}
      </div>
    </>
  );
}

/** Only the current slide gets the stage. */
function Slide({ stage, ...photo }: FileProps & { stage: Stage | undefined }): JSX.Element {
  const { message, file } = photo;
  const { state, load } = usePhoto(photo, !!stage || file.size <= MAX_AUTOMATIC_BYTES, true);
  const picture = pictureOf(state);
  useLayoutEffect(() => {
    if (stage) stage.photo = picture;
  }, [stage, picture]);
  if (state.state !== 'here' || !picture) return <PhotoNote message={message} state={state} onRetry={load} />;
  const zoom = stage?.zoom.value;
  return (
    <div
      class="viewer-photo"
      style={{ transform: zoom ? `translate(${zoom.x}px, ${zoom.y}px) scale(${zoom.scale})` : '' }}
    >
      <Picture file={state.file} label={labelOf(photo)} />
    </div>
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
  const { state } = usePhoto(photo, photo.file.size <= MAX_AUTOMATIC_BYTES, true);
  const isShown = state.state === 'here' && pictureOf(state);
  return <span>{isShown ? <Picture file={state.file} label="" /> : <Placeholder preview={photo.file.preview} />}</span>;
}
