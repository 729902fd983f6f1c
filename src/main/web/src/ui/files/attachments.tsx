import type { JSX } from 'preact';
import { kindOf } from '../../file-format';
import type { NewFile } from '../../model';
import { IconButton } from '../components/button';
import { Icon } from '../components/icon';
import { focusComposer } from '../shared/focus';
import { t } from '../shared/texts';
import { iconOf } from './describe-files';
import { describeFile } from './file-state';
import { Picture } from './picture';

interface Props {
  files: readonly NewFile[];
  onRemove: (file: NewFile) => void;
}

/** The files that are attached to the next message. */
export function Attachments({ files, onRemove }: Props): JSX.Element {
  const remove = (file: NewFile, button: Element): void => {
    if (document.activeElement === button) focusComposer();
    onRemove(file);
  };
  // Also a video that this browser could not measure.
  const hasVideo = files.some(
    file => kindOf(file) === 'video' || (kindOf(file) === 'document' && file.blob.type.startsWith('video/')),
  );
  return (
    <>
      <ul class="attached" aria-label={t('file.attached')} data-sideways>
        {files.map(file => (
          <li key={file} class={kindOf(file) === 'picture' ? 'attached-photo' : 'attached-file'}>
            {kindOf(file) === 'picture' ? <Picture file={file.blob} label={file.name} /> : <Chip file={file} />}
            <IconButton
              icon="close"
              label={t('file.remove', { name: file.name })}
              // A tap must not move the focus: a phone would open or close its keyboard.
              onMouseDown={event => event.preventDefault()}
              onClick={event => remove(file, event.currentTarget)}
            />
          </li>
        ))}
      </ul>
      {hasVideo && (
        <small class="attached-note" role="status">
          {t('media.place')}
        </small>
      )}
    </>
  );
}

function Chip({ file }: { file: NewFile }): JSX.Element {
  return (
    <>
      <span class="attached-tile">
        <Icon name={iconOf([{ ...file, size: file.blob.size }])} />
      </span>
      <span>
        <bdi class="truncated">{file.name}</bdi>
        <small class="truncated">{describeFile(file.name, file.blob.size)}</small>
      </span>
    </>
  );
}
