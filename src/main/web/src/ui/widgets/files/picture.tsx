import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { FileState, Message } from '../../../model';
import { Button } from '../../components/button';
import { Icon } from '../../components/icon';
import { isVisual } from '../../shared/describe-files';
import { reportUnexpected } from '../../shared/errors';
import { plainText } from '../../shared/plain-text';
import { t } from '../../shared/texts';
import { canRetry, describeFailure, filesOf, type Item, receivedOf } from './file-state';
import { useObjectUrl } from './use-object-url';

/** The alt text of a photo. The caption is used only if the message has a single file. */
export function labelOf({ message, index, file }: Item): string {
  if (filesOf(message).filter(isVisual).length > 1) return file.name || t('viewer.photo', { number: index + 1 });
  return (message.content.type === 'text' && plainText(message.content)) || file.name || t('picture');
}

/** An image that the browser decodes. Only pass files whose first bytes say that they are pictures. */
export function Picture({ file, label, onLoad }: { file: Blob; label: string; onLoad?: () => void }): JSX.Element {
  const url = useObjectUrl(file);
  const [broken, setBroken] = useState<string>();
  if (broken !== url)
    return <img src={url} alt={label} draggable={false} onLoad={onLoad} onError={() => setBroken(url)} />;
  return <Note icon="alert" text={label && t('photo.unreadable')} />;
}

/** The blurred preview of a photo or a video. It fills its positioned parent. */
export function Placeholder({ preview }: { preview: string }): JSX.Element | null {
  const [url, setUrl] = useState<string>();
  useEffect(() => {
    if (!preview) return;
    import('./thumb-hash').then(
      ({ previewUrl }) => setUrl(previewUrl(preview)),
      // If the preview cannot be decoded, the tile stays grey.
      reportUnexpected,
    );
  }, [preview]);
  return url ? <span class="placeholder" style={{ backgroundImage: `url(${url})` }} /> : null;
}

interface Props {
  message: Message;
  state: FileState;
  onRetry: () => void;
}

/** The placeholder for a photo that is loading or cannot be shown. */
export function PhotoNote({ message, state, onRetry }: Props): JSX.Element {
  if (state.state === 'here') return <Note icon="alert" text={t('photo.unreadable')} />;
  if (state.state === 'failed') {
    return (
      <Note icon={state.reason === 'gone' ? 'clock' : 'alert'} text={describeFailure(state, message)}>
        {canRetry(state) && (
          <Button look="link" onClick={onRetry}>
            {t('retry')}
          </Button>
        )}
      </Note>
    );
  }
  const received = receivedOf(state);
  return (
    <span class="photo-note loading">
      <span>
        <Icon name="image" label={t('photo.loading')} />
        {!!received && <Meter value={received} label={t('file.receiving')} />}
      </span>
    </span>
  );
}

interface NoteProps {
  icon: 'alert' | 'clock';
  text: string;
  children?: JSX.Element | false;
}

function Note({ icon, text, children }: NoteProps): JSX.Element {
  return (
    <span class="photo-note">
      <span>
        <Icon name={icon} />
        <span class="photo-words">{text}</span>
        {children}
      </span>
    </span>
  );
}

/** @param value from 0 to 1 */
export function Meter({ value, label }: { value: number; label: string }): JSX.Element {
  return <progress value={value} aria-label={label} />;
}
