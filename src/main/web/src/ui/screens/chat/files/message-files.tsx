import { useComputed } from '@preact/signals';
import type { JSX } from 'preact';
import { kindOf } from '../../../../file-format';
import type { Chat, Message } from '../../../../model';
import { lazy } from '../../../components/lazy';
import { isVisual } from '../../../shared/describe-files';
import { Document, Upload } from '../../../widgets/files/document';
import { type FileProps, itemsOf, pictureOf, sentOf } from '../../../widgets/files/file-state';
import { Album } from './album';

const Sound = lazy(async () => (await import('../../../widgets/files/media/sound')).Sound);

/** The files of a message: a mosaic of its photos and videos, and the others below it. */
export function MessageFiles({ chat, message }: { chat: Chat; message: Message }): JSX.Element {
  const items = itemsOf(message);
  // The layout is computed as a string, so that download progress does not re-render the whole message.
  const places = useComputed(() => items.map(item => (isTile({ chat, ...item }) ? 't' : 'e')).join('')).value;
  const tiles = items.filter(({ index }) => places[index] === 't');
  const entries = items.filter(({ index }) => places[index] !== 't');
  const sent = sentOf(message);
  const onlyKind = items.length === 1 && kindOf(items[0]!.file);
  if (sent !== undefined && onlyKind === 'document') {
    return <Upload chat={chat} message={message} sent={sent} name={items[0]!.file.name} />;
  }
  return (
    <>
      {tiles.length > 0 && <Album chat={chat} items={tiles} sent={sent} />}
      {entries.map(item => (
        <Entry key={item.index} chat={chat} {...item} />
      ))}
      {sent !== undefined && tiles.length === 0 && onlyKind !== 'voice' && (
        <Upload chat={chat} message={message} sent={sent} />
      )}
    </>
  );
}

/** Whether a file is shown in the mosaic. A claimed photo or video is not if its sniffed format differs. */
function isTile({ chat, message, index, file }: FileProps): boolean {
  if (!isVisual(file)) return false;
  const state = chat.file(message.id, index).state.value;
  if (state.state !== 'here') return true;
  return kindOf(file) === 'picture' ? !!pictureOf(state) : state.format.kind === 'playable';
}

/** A file that takes a line of its own. */
export function Entry(props: FileProps): JSX.Element {
  const kind = kindOf(props.file);
  if (kind !== 'sound' && kind !== 'voice') return <Document {...props} />;
  return (
    <div class={kind === 'sound' ? 'sound named' : 'sound'}>
      <Sound {...props} />
    </div>
  );
}
