import type { JSX } from 'preact';
import { kindOf } from '../../../file-format';
import { Button, IconButton } from '../../components/button';
import { Icon } from '../../components/icon';
import { useParley } from '../../shared/context';
import { focusComposer } from '../../shared/focus';
import { t } from '../../shared/texts';
import type { Attached } from './attached';
import { iconOf } from './file-icon';
import { describeFile } from './file-state';
import { Meter, Picture } from './picture';

interface Props {
  attached: readonly Attached[];
  /** The attachments that will be sent as soon as they are prepared. */
  waiting: readonly Attached[];
  onRemove: (one: Attached) => void;
}

/** Event handlers that manage the focus for a button that is removed when pressed. */
const vanishing = (action: () => void) => ({
  // A tap must not move the focus: a phone would open or close its keyboard.
  onMouseDown: (event: Event) => event.preventDefault(),
  onClick: ({ currentTarget }: Event) => {
    if (document.activeElement === currentTarget) focusComposer();
    action();
  },
});

export function Attachments({ attached, waiting, onRemove }: Props): JSX.Element {
  const all = [...waiting, ...attached];
  const notes = [
    waiting.some(({ progress }) => progress.value !== undefined) && t('media.waiting'),
    all.some(({ smaller }) => smaller.value === null) && t('media.notSmaller'),
    all.some(one => one.isOriginalVideo) && t('media.place'),
    all.some(one => one.isOriginalPhoto) && t('media.photoPlace'),
  ].filter(Boolean);
  return (
    <>
      <ul class="attached" aria-label={t('file.attached')} data-sideways>
        {all.map(one => (
          <Item key={one} one={one} onRemove={() => onRemove(one)} />
        ))}
      </ul>
      {notes.length > 0 && (
        <small class="attached-note" role="status">
          {notes.join(' ')}
        </small>
      )}
    </>
  );
}

function Item({ one, onRemove }: { one: Attached; onRemove: () => void }): JSX.Element {
  const file = one.result;
  const name = file?.name ?? one.name;
  const isPhoto = file ? kindOf(file) === 'picture' : one.type.startsWith('image/');
  const photo = (): JSX.Element =>
    file ? (
      <Picture file={file.blob} label={name} />
    ) : (
      <span class="photo-note">
        <Icon name="image" label={t('file.preparing')} />
      </span>
    );
  return (
    <li class={isPhoto ? 'attached-photo' : 'attached-file'} aria-busy={!file}>
      {isPhoto ? photo() : <Chip one={one} name={name} />}
      <IconButton icon="close" label={t('file.remove', { name })} {...vanishing(onRemove)} />
    </li>
  );
}

function Chip({ one, name }: { one: Attached; name: string }): JSX.Element {
  const largest = useParley().files.largest.value;
  const [file, progress] = [one.result, one.progress.value];
  const offersOriginal = (progress !== undefined || !!one.smaller.value) && one.file.value!.blob.size <= largest;
  return (
    <>
      <span class="attached-tile">
        {file?.thumbnail ? (
          <Picture file={file.thumbnail} label="" />
        ) : (
          <Icon name={file ? iconOf([{ ...file, size: file.blob.size }]) : 'file'} />
        )}
      </span>
      <span>
        <bdi class="truncated">{name}</bdi>
        {progress === undefined ? (
          <small class="truncated">{file ? describeFile(name, file.blob.size) : t('file.preparing')}</small>
        ) : (
          <>
            <small class="truncated">{t('media.shrinking')}</small>
            <Meter value={progress} label={t('media.shrinking')} />
          </>
        )}
        {offersOriginal && (
          <small>
            <Button look="link" {...vanishing(() => one.keepOriginal())}>
              {t('media.original')}
            </Button>
          </small>
        )}
      </span>
    </>
  );
}
