import type { JSX } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import type { Chat, Message } from '../../model';
import { t } from '../shared/texts';
import { pictureOf, useFile } from './file-state';
import { labelOf, PhotoNote, Picture } from './picture';
import type { Stage } from './stage';

/** The film strip shows so many photos. Only these are loaded. */
const FILM_LENGTH = 5;
/** A pull of this length makes the background as clear as it gets. */
const FADE_PX = 400;

interface Props {
  chat: Chat;
  photos: readonly Message[];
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
        {photos.slice(from, index + 2).map((message, at) => (
          <div
            key={message.id}
            class="viewer-slide"
            inert={from + at !== index}
            aria-hidden={from + at !== index}
            style={{ translate: `calc(${from + at - index} * var(--reading) * (100% + 16px) + ${x}px) ${y}px` }}
          >
            <Slide chat={chat} message={message} stage={from + at === index ? stage : undefined} />
          </div>
        ))}
      </div>
    </>
  );
}

/** Only the current slide gets the stage. */
function Slide({ chat, message, stage }: { chat: Chat; message: Message; stage: Stage | undefined }): JSX.Element {
  const [state, load] = useFile(chat, message, true);
  const picture = pictureOf(state);
  useLayoutEffect(() => {
    if (stage) stage.photo = picture;
  }, [stage, picture]);
  if (state?.state !== 'here' || !picture) return <PhotoNote message={message} state={state} onRetry={load} />;
  const zoom = stage?.zoom.value;
  return (
    <div
      class="viewer-photo"
      style={{ transform: zoom ? `translate(${zoom.x}px, ${zoom.y}px) scale(${zoom.scale})` : '' }}
    >
      <Picture file={state.file} label={labelOf(message)} />
    </div>
  );
}

/** Thumbnails of the photos around the current one. */
export function Film({ chat, photos, index, onSelect }: Props & { onSelect: (photo: Message) => void }): JSX.Element {
  const from = Math.max(0, Math.min(index - (FILM_LENGTH >> 1), photos.length - FILM_LENGTH));
  return (
    <>
      {photos.slice(from, from + FILM_LENGTH).map((message, at) => (
        <button
          key={message.id}
          type="button"
          class="viewer-thumbnail"
          aria-label={t('viewer.photo', { number: from + at + 1 })}
          aria-current={from + at === index}
          onClick={() => onSelect(message)}
        >
          <Thumbnail chat={chat} message={message} />
        </button>
      ))}
    </>
  );
}

function Thumbnail({ chat, message }: { chat: Chat; message: Message }): JSX.Element {
  const [state] = useFile(chat, message, true);
  return <span>{state?.state === 'here' && pictureOf(state) && <Picture file={state.file} label="" />}</span>;
}
