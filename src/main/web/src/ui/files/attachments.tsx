import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import type { NewFile } from '../../model';
import { Icon } from '../components/icon';
import { t } from '../shared/texts';
import { bytes } from '../shared/units';
import { usePicture } from './use-picture';

/** A preview of the files attached to the next message. */
export function Attachments({
  files,
  onRemove,
}: {
  files: readonly NewFile[];
  onRemove: (file: NewFile) => void;
}): JSX.Element {
  return (
    <ul class="attached">
      {files.map(file => (
        <li key={file}>
          <Preview file={file} />
          <span class="small">
            <bdi>{file.name}</bdi> <span class="quiet">{bytes(file.bytes.length)}</span>
          </span>
          <button
            type="button"
            class="bare square"
            aria-label={t('file.remove', { name: file.name })}
            onClick={() => onRemove(file)}
          >
            <Icon name="close" />
          </button>
        </li>
      ))}
    </ul>
  );
}

function Preview({ file }: { file: NewFile }): JSX.Element {
  const picture = useMemo(
    () => (file.width > 0 ? new Blob([file.bytes as Uint8Array<ArrayBuffer>]) : undefined),
    [file],
  );
  const address = usePicture(picture);
  return address ? <img src={address} alt="" /> : <Icon name="file" />;
}
