/** The files of a message in a few words, for the list, quotes and notifications. */
import { kindOf } from '../../file-format';
import type { Attachment } from '../../model';
import { t } from './texts';

/** Whether a file belongs into the mosaic of an album. */
export const isVisual = (file: Attachment): boolean => ['picture', 'video'].includes(kindOf(file));

/** The kind that all files have, `visual` for photos with videos, and `document` for any other mix. */
export function commonKind(files: readonly Attachment[]) {
  const [kind = 'document', other] = new Set(files.map(kindOf));
  return !other ? kind : files.every(isVisual) ? 'visual' : 'document';
}

/** Summarizes files, for example as "3 photos", "Voice message" or "Programme.pdf". */
export function describeFiles(files: readonly Attachment[]): string {
  const kind = commonKind(files);
  const count = files.length;
  if (kind === 'picture' || kind === 'video' || kind === 'visual') return t(`files.${kind}`, { count });
  if (count !== 1) return t('files.document', { count });
  return kind === 'voice' ? t('media.voice') : files[0]!.name || t('file');
}
