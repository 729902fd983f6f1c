import type { JSX } from 'preact';
import type { Chat, Message } from '../../model';
import { discard } from '../chat/send-failure';
import { IconButton } from '../components/button';
import { t } from '../shared/texts';
import { bytes } from '../shared/units';
import { saveFile } from './file-actions';
import {
  canRetry,
  describeFailure,
  describeFile,
  describeProgress,
  type FileProps,
  filesOf,
  receivedOf,
} from './file-state';
import { Meter } from './picture';

/** A file that can only be saved. One button saves it and cancels the download, so the focus stays. */
export function Document({ chat, message, index, file }: FileProps): JSX.Element {
  const source = chat.file(message.id, index);
  const state = source.state.value;
  const name = file.name || t('file');
  const received = receivedOf(state);
  const isLoading = received !== undefined;
  const isHere = state.state === 'here' || (state.state === 'absent' && state.stored);
  const facts = received ? describeProgress(received, file.size) : describeFile(file.name, file.size);
  const press = ({ detail: clicks }: MouseEvent): void => {
    // The second half of a double click must not cancel what the first has started.
    if (clicks > 1) return;
    if (isLoading) source.cancel();
    // The document itself shows a failure.
    else void saveFile(chat, message, index, () => undefined);
  };
  return (
    <div class={isLoading ? 'document busy' : 'document'}>
      <IconButton
        icon={
          isLoading ? 'close' : state.state === 'failed' && canRetry(state) ? 'refresh' : isHere ? 'file' : 'download'
        }
        look={isLoading ? undefined : 'main'}
        label={t(isLoading ? 'file.stop' : 'file.save', { name })}
        onClick={press}
      />
      <div class="document-text">
        <bdi class="document-name">{name}</bdi>
        {isLoading && <Meter value={received} label={t('file.receiving')} />}
        <small>{state.state === 'arriving' ? t('file.arriving') : facts}</small>
        {state.state === 'failed' && (
          <small class="document-failure" role="alert">
            {describeFailure(state, message)}
          </small>
        )}
      </div>
    </div>
  );
}

interface UploadProps {
  chat: Chat;
  message: Message;
  /** From 0 to 1. */
  sent: number;
  /** Without it, the line says only that files are being sent. */
  name?: string;
}

/** The progress of all files of a message, with a button that takes the message back. */
export function Upload({ chat, message, sent, name }: UploadProps): JSX.Element {
  const size = filesOf(message).reduce((sum, file) => sum + file.size, 0);
  return (
    <div class="document busy">
      <IconButton icon="close" label={t('file.cancel')} onClick={() => discard(chat, message)} />
      <div class="document-text">
        <bdi class="document-name">{name || t('file.sending')}</bdi>
        <Meter value={sent} label={t('file.sending')} />
        <small>{sent ? describeProgress(sent, size) : bytes(size)}</small>
      </div>
    </div>
  );
}
