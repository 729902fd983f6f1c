import type { JSX } from 'preact';
import type { Chat, Message } from '../../../model';
import { IconButton } from '../../components/button';
import type { IconName } from '../../components/icon';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';
import { bytes } from '../../shared/units';
import { cancelUpload } from './cancel-upload';
import { saveFile } from './file-actions';
import {
  canRetry,
  describeExpired,
  describeExpiry,
  describeFailure,
  describeFile,
  describeProgress,
  type FileProps,
  filesOf,
  isInterrupted,
  receivedOf,
  useEarlyExpiry,
  useIsExpired,
} from './file-state';
import { Meter } from './picture';

/** A file that can only be saved. One button saves it and cancels the download, so the focus stays. */
export function Document(props: FileProps): JSX.Element {
  const { chat, message, index, file } = props;
  const { connection } = useParley();
  const isExpired = useIsExpired(props);
  const expiry = useEarlyExpiry(message);
  const source = chat.file(message.id, index);
  const state = source.state.value;
  const name = file.name || t('file');
  const received = receivedOf(state);
  const isWaiting = isInterrupted(state) && connection.value.state !== 'live';
  const isLoading = received !== undefined || isWaiting;
  const isHere = state.state === 'here' || (state.state === 'absent' && state.stored);
  const facts = (): string => {
    if (isWaiting) return t('delivery.offline');
    if (state.state === 'arriving') return t('file.arriving');
    if (received) return describeProgress(received, file.size);
    return isExpired && state.state !== 'failed' ? describeExpired(file.size) : describeFile(file.name, file.size);
  };
  const icon = (): IconName => {
    if (isLoading) return 'close';
    if (isExpired) return 'clock';
    return state.state === 'failed' && canRetry(state) ? 'refresh' : isHere ? 'file' : 'download';
  };
  const press = ({ detail: clicks }: MouseEvent): void => {
    // The second half of a double click must not cancel what the first has started.
    if (clicks > 1) return;
    if (isLoading) source.cancel();
    // Ignore the failure callback, since this component displays the error itself.
    else void saveFile(chat, message, index, () => undefined);
  };
  return (
    <div class={isLoading ? 'document busy' : isExpired ? 'document expired' : 'document'}>
      <IconButton
        icon={icon()}
        look={isLoading || isExpired ? undefined : 'main'}
        label={t(isLoading ? 'file.stop' : 'file.save', { name })}
        onClick={press}
      />
      <div class="document-text">
        <bdi class="document-name">{name}</bdi>
        {received !== undefined && <Meter value={received} label={t('file.receiving')} />}
        {expiry && !isExpired && <small>{describeExpiry(expiry)}</small>}
        <small>{facts()}</small>
        {state.state === 'failed' && !isWaiting && (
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
  /** The uploaded fraction, from 0 to 1. */
  sent: number;
  /** The file name to display. Without it, a generic label is shown. */
  name?: string;
}

/** The upload progress of a message's files, with a cancel button. */
export function Upload({ chat, message, sent, name }: UploadProps): JSX.Element {
  const size = filesOf(message).reduce((sum, file) => sum + file.size, 0);
  return (
    <div class="document busy">
      <IconButton icon="close" label={t('file.cancel')} onClick={() => void cancelUpload(chat, message)} />
      <div class="document-text">
        <bdi class="document-name">{name || t('delivery.sending')}</bdi>
        <Meter value={sent} label={t('delivery.sending')} />
        <small>{sent ? describeProgress(sent, size) : bytes(size)}</small>
      </div>
    </div>
  );
}
