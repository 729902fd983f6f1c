import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { FileState, Message } from '../../model';
import { Button } from '../components/button';
import { Icon } from '../components/icon';
import { t } from '../shared/texts';
import { plainText } from '../text/plain-text';
import { describeFailure, fileOf } from './file-state';
import { useObjectUrl } from './use-object-url';

/** What a screen reader says for a photo. */
export const labelOf = (message: Message): string =>
  (message.content.type === 'text' && plainText(message.content)) || fileOf(message)?.name || t('picture');

/** An image that the browser decodes. Only pass files whose first bytes say that they are pictures. */
export function Picture({ file, label }: { file: Blob; label: string }): JSX.Element {
  const url = useObjectUrl(file);
  const [broken, setBroken] = useState<string>();
  if (broken !== url) return <img src={url} alt={label} draggable={false} onError={() => setBroken(url)} />;
  return (
    <span class="photo-note">
      <Icon name="alert" />
      {label && t('photo.unreadable')}
    </span>
  );
}

interface Props {
  message: Message;
  state: FileState | undefined;
  onRetry: () => void;
}

/** Stands in the place of a photo that is loading, or cannot be shown. */
export function PhotoNote({ message, state, onRetry }: Props): JSX.Element {
  const isFinal = state?.state === 'failed' || state?.state === 'here';
  return (
    <div class="photo-note">
      <Icon name={isFinal ? 'alert' : 'image'} label={isFinal ? undefined : t('photo.loading')} />
      {state?.state === 'arriving' && <Meter value={state.done / state.of} label={t('file.receiving')} />}
      {state?.state === 'here' && t('photo.unreadable')}
      {state?.state === 'failed' && describeFailure(state, message)}
      {state?.state === 'failed' && state.reason === 'offline' && (
        <Button look="link" onClick={onRetry}>
          {t('retry')}
        </Button>
      )}
    </div>
  );
}

/** @param value from 0 to 1 */
export function Meter({ value, label }: { value: number; label: string }): JSX.Element {
  return <progress class="file-meter" value={value} aria-label={label} />;
}
