import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { kindOf } from '../../../../file-format';
import type { Parley } from '../../../../model';
import { Icon } from '../../../components/icon';
import { present } from '../../../components/modal';
import { showToast } from '../../../components/toast';
import { useParley } from '../../../shared/context';
import { reportUnexpected } from '../../../shared/errors';
import { t } from '../../../shared/texts';
import { bytes } from '../../../shared/units';
import { canRetry, describeFailure, type FileProps, pictureOf } from '../../../widgets/files/file-state';
import { labelOf, PhotoNote, Picture, Placeholder } from '../../../widgets/files/picture';
import { MAX_AUTOMATIC_BYTES, tileFileOf, usePhoto } from '../../../widgets/files/use-photo';
import { isRequest } from '../../../widgets/messages/read-only';

/** A picture with a side shorter than this is not enlarged to fill its place. */
const TINY_PX = 100;

/** The content of a photo's tile. A small tile has no room for sentences. */
export function Photo(props: FileProps & { isSmall: boolean }): JSX.Element {
  const { chat, message, file, isSmall } = props;
  const parley = useParley();
  const place = useRef<HTMLDivElement>(null);
  // Photos from strangers are loaded only on request.
  const isAutomatic = message.own || (file.size <= MAX_AUTOMATIC_BYTES && !isRequest(parley, chat.id));
  const { state, needsTap, load } = usePhoto(tileFileOf(props), isAutomatic, useIsVisible(place));
  const picture = pictureOf(state);
  const show = (): void => {
    // Move the focus away from the button, which is about to be removed.
    place.current!.focus({ preventScroll: true });
    load();
  };
  const content = (): JSX.Element => {
    if (needsTap) {
      return (
        <button type="button" class="photo-note" onClick={show}>
          <span>
            <Icon name="download" />
            <b class={isSmall ? 'visually-hidden' : undefined}>{t('photo.show')}</b> {bytes(file.size)}
          </span>
        </button>
      );
    }
    if (state.state !== 'failed') {
      // The button also exists while the photo loads, so that the keyboard reaches photos that are out of view.
      return (
        <button
          key="open"
          type="button"
          class="photo-open"
          aria-haspopup="dialog"
          onClick={() => void openViewer(parley, props)}
        >
          {state.state === 'here' && picture ? (
            <Picture file={state.file} label={labelOf(props)} />
          ) : (
            <>
              <span class="visually-hidden">{labelOf(props)}</span>
              <PhotoNote message={message} state={state} onRetry={show} />
            </>
          )}
        </button>
      );
    }
    if (!isSmall) return <PhotoNote message={message} state={state} onRetry={show} />;
    const reason = describeFailure(state, message);
    return (
      <button
        type="button"
        class="photo-note"
        aria-label={canRetry(state) ? `${reason} ${t('retry')}` : reason}
        title={reason}
        onClick={() => {
          if (state.reason !== 'offline') showToast(reason);
          if (canRetry(state)) show();
        }}
      >
        <span>
          <Icon name={canRetry(state) ? 'refresh' : state.reason === 'gone' ? 'clock' : 'alert'} />
          {!canRetry(state) && t(state.reason === 'gone' ? 'photo.gone' : 'photo.damaged')}
        </span>
      </button>
    );
  };
  const isTiny = picture && Math.min(picture.width, picture.height) < TINY_PX;
  return (
    <div ref={place} class={isTiny ? 'photo tiny' : 'photo'} tabIndex={-1}>
      {/* The preview would show through a transparent picture. */}
      {!picture && <Preview {...props} />}
      {content()}
    </div>
  );
}

/** A still image: the thumbnail or a small photo, or else the blurred preview. It never loads a video itself. */
export function Still(props: FileProps): JSX.Element {
  const { chat, message, index, file } = props;
  const parley = useParley();
  const place = useRef<HTMLDivElement>(null);
  const isVisible = useIsVisible(place);
  const isSmallPhoto = kindOf(file) === 'picture' && file.size <= MAX_AUTOMATIC_BYTES;
  const isWanted = (!!file.thumbnail || isSmallPhoto) && (message.own || !isRequest(parley, chat.id));
  const { state } = usePhoto(
    chat.file(message.id, index, isSmallPhoto && !file.thumbnail ? undefined : 'thumbnail'),
    true,
    isVisible && isWanted,
  );
  return (
    <div ref={place} class="still">
      {state.state === 'here' && pictureOf(state) ? <Picture file={state.file} label="" /> : <Preview {...props} />}
    </div>
  );
}

/** The blurred preview. Like any other picture, it is hidden if it comes from a stranger. */
function Preview({ chat, message, file }: FileProps): JSX.Element | null {
  const parley = useParley();
  return message.own || !isRequest(parley, chat.id) ? <Placeholder preview={file.preview} /> : null;
}

function useIsVisible(element: { readonly current: Element | null }): boolean {
  const [isVisible, setVisible] = useState(false);
  useEffect(() => {
    // With `scrollMargin`, browsers that know it start a little before the photo scrolls in.
    const options = { threshold: 0, scrollMargin: '300px' };
    const observer = new IntersectionObserver(entries => setVisible(entries.at(-1)!.isIntersecting), options);
    observer.observe(element.current!);
    return () => observer.disconnect();
  }, []);
  return isVisible;
}

let isOpening = false;

async function openViewer(parley: Parley, { chat, message, index, file }: FileProps): Promise<void> {
  if (isOpening) return;
  isOpening = true;
  const loaded = await import('./viewer').catch(error => {
    reportUnexpected(error);
    showToast(t('load.failed'));
  });
  isOpening = false;
  if (!loaded || parley.opened.peek() !== chat) return;
  const first = { message, index, file };
  present(close => <loaded.Viewer chat={chat} first={first} alone={isRequest(parley, chat.id)} onClose={close} />);
}
