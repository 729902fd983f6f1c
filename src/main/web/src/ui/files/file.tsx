import type { ReadonlySignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Attachment, Chat, FileState, Message } from '../../model';
import { useParley } from '../shared/context';
import { Sheet } from '../components/sheet';
import { download } from '../shared/download';
import { Icon } from '../components/icon';
import { t } from '../shared/texts';
import { bytes } from '../shared/units';
import { usePicture } from './use-picture';

const MAX_WIDTH = 420;
const MAX_HEIGHT = 360;

interface Props {
  chat: Chat;
  message: Message;
  file: Attachment;
  /** The message's text, used as the picture's alt text. */
  text: string;
}

/** The file of a message: a picture is shown inline, any other file can be saved. */
export function File({ chat, message, file, text }: Props): JSX.Element {
  const parley = useParley();
  const [state, setState] = useState<ReadonlySignal<FileState>>();
  const [saving, setSaving] = useState(false);
  const load = (): void => setState(chat.file(message.id));
  // Pictures from new people are loaded only on request.
  const shows = file.width > 0 && (message.own || !parley.requests.value.some(other => other.id === chat.id));
  useEffect(() => {
    if (shows) load();
  }, [shows]);
  const now = state?.value;
  useEffect(() => {
    if (!saving || now?.state !== 'here') return;
    setSaving(false);
    download(now.file, file.name || t('file'));
  }, [saving, now]);

  const box = now?.state === 'here' ? now.picture : file.width > 0 && now?.state !== 'failed' ? file : undefined;
  if (box && state) return <Picture now={now} box={box} name={file.name} text={text} onSave={() => setSaving(true)} />;
  const get = (): void => {
    setSaving(file.width === 0);
    if (now?.state !== 'here') load();
  };
  return (
    <div class="file">
      <Icon name="file" />
      <p>
        <bdi>{file.name || t('file')}</bdi>
        <span class="small quiet"> {bytes(file.size)}</span>
        <Progress now={now} />
      </p>
      <button type="button" disabled={now?.state === 'loading' || now?.state === 'arriving'} onClick={get}>
        {t(now?.state === 'failed' ? 'retry' : file.width > 0 && now?.state !== 'here' ? 'file.show' : 'save')}
      </button>
    </div>
  );
}

function Progress({ now }: { now: FileState | undefined }): JSX.Element | null {
  if (now?.state === 'arriving')
    return <span class="small quiet state">{t('file.arriving', { parts: now.parts, of: now.of })}</span>;
  return now?.state === 'failed' ? (
    <span class="small alarm state">{t(now.reason === 'offline' ? 'problem.offline' : `file.${now.reason}`)}</span>
  ) : null;
}

interface PictureProps {
  now: FileState | undefined;
  /** The picture's size, which is untrusted input. */
  box: { readonly width: number; readonly height: number };
  name: string;
  text: string;
  onSave: () => void;
}

/** Reserves its space before it has loaded, to avoid a layout shift. */
function Picture({ now, box, name, text, onSave }: PictureProps): JSX.Element {
  const [open, setOpen] = useState(false);
  const address = usePicture(now?.state === 'here' ? now.file : undefined);
  const scale = Math.min(1, MAX_WIDTH / box.width, MAX_HEIGHT / box.height);
  const width = Math.max(1, Math.round(box.width * scale));
  const height = Math.max(1, Math.round(box.height * scale));
  const label = text || name || t('picture');
  if (!address) {
    return (
      <div class="picture">
        <svg width={width} height={height} viewBox={`0 0 ${width} ${height}`} aria-hidden="true" />
        <Progress now={now} />
      </div>
    );
  }
  return (
    <>
      <button type="button" class="picture" onClick={() => setOpen(true)}>
        <img src={address} width={width} height={height} alt={label} />
      </button>
      {open && (
        <Sheet title={name || t('picture')} onClose={() => setOpen(false)}>
          <img class="whole" src={address} alt={label} />
          <button type="button" onClick={onSave}>
            {t('save')}
          </button>
        </Sheet>
      )}
    </>
  );
}
