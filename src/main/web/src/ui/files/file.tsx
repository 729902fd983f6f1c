import type { JSX } from 'preact';
import type { Attachment, Chat, FileState, Message, Parley } from '../../model';
import { isRequest } from '../chat/request-bar';
import { discard } from '../chat/send-failure';
import { IconButton } from '../components/button';
import { Icon } from '../components/icon';
import { present } from '../components/modal';
import { showToast } from '../components/toast';
import { useParley } from '../shared/context';
import { t } from '../shared/texts';
import { bytes } from '../shared/units';
import { saveFile } from './file-actions';
import { describeFailure, describeFile, isBeingSent, pictureOf, progressOf, useFile } from './file-state';
import { Meter, PhotoNote, Picture } from './picture';

/** The limits of a photo's width divided by its height. The bubble crops other shapes; the viewer shows them whole. */
const TALLEST = 0.8;
const WIDEST = 2.4;
/** A picture with a side shorter than this is not enlarged to fill its place. */
const SMALL_PX = 100;

interface Props {
  chat: Chat;
  message: Message;
  file: Attachment;
  /** The message's text, which describes the photo for screen readers. */
  text: string;
}

interface PartProps extends Props {
  state: FileState | undefined;
  load: () => void;
}

/** The file of a message: a photo is shown, and any other file can only be saved. */
export function File(props: Props): JSX.Element {
  const { chat, message, file } = props;
  const parley = useParley();
  // Photos from strangers are loaded only on request.
  const [state, load] = useFile(chat, message, file.width > 0 && (message.own || !isRequest(parley, chat.id)));
  const isPhoto = file.width > 0 && (state?.state !== 'here' || pictureOf(state));
  const Part = isPhoto ? Photo : Document;
  return <Part {...props} state={state} load={load} />;
}

let isOpening = false;

async function openViewer(parley: Parley, chat: Chat, message: Message): Promise<void> {
  if (isOpening) return;
  isOpening = true;
  const loaded = await import('./viewer').catch(() => showToast(t('load.failed')));
  isOpening = false;
  if (!loaded || parley.opened.peek() !== chat) return;
  present(close => <loaded.Viewer chat={chat} first={message} alone={isRequest(parley, chat.id)} onClose={close} />);
}

/** Its size comes from the message, so nothing moves when the photo arrives. */
function Photo({ chat, message, file, text, state, load }: PartProps): JSX.Element {
  const parley = useParley();
  const ratio = Math.min(WIDEST, Math.max(TALLEST, file.width / file.height));
  const { width, height } = pictureOf(state) ?? file;
  const show = (): void => {
    // The button that was pressed goes away.
    document.getElementById(message.id)!.focus({ preventScroll: true });
    load();
  };
  return (
    <div class={Math.min(width, height) < SMALL_PX ? 'photo tiny' : 'photo'} style={{ aspectRatio: `${ratio}` }}>
      {state?.state === 'here' ? (
        <button
          type="button"
          class="photo-open"
          aria-haspopup="dialog"
          onClick={() => void openViewer(parley, chat, message)}
        >
          <Picture file={state.file} label={text || file.name || t('picture')} />
        </button>
      ) : state ? (
        <PhotoNote message={message} state={state} onRetry={show} />
      ) : (
        <button type="button" class="photo-note" onClick={show}>
          <Icon name="image" />
          <b>{t('photo.show')}</b> {bytes(file.size)}
        </button>
      )}
      {isBeingSent(message) && (
        <div class="photo-sending">
          <Meter value={progressOf(message, state)!} label={t('file.sending')} />
          <IconButton icon="close" label={t('file.cancel')} onClick={() => discard(chat, message)} />
        </div>
      )}
    </div>
  );
}

function Document({ chat, message, file, state, load }: PartProps): JSX.Element {
  const name = file.name || t('file');
  const isSending = isBeingSent(message);
  const progress = progressOf(message, state) ?? (state?.state === 'loading' ? 0 : undefined);
  const save = (): void => {
    load();
    // The bubble itself shows a failure.
    void saveFile(chat, message, () => undefined);
  };
  return (
    <div class={isSending ? 'document sending' : 'document'}>
      {isSending ? (
        <IconButton icon="close" label={t('file.cancel')} onClick={() => discard(chat, message)} />
      ) : (
        <IconButton icon="file" look="main" label={t('file.save', { name })} onClick={save} />
      )}
      <div class="document-text">
        <bdi class="document-name">{name}</bdi>
        {progress !== undefined && <Meter value={progress} label={t(isSending ? 'file.sending' : 'file.receiving')} />}
        <small>
          {progress
            ? t('file.progress', { done: bytes(progress * file.size), size: bytes(file.size) })
            : describeFile(file.name, file.size)}
        </small>
        {state?.state === 'failed' && (
          <small class="document-failure" role="alert">
            {describeFailure(state, message)}
          </small>
        )}
      </div>
    </div>
  );
}
