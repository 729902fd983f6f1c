import type { Attachment } from '../../../model';
import type { IconName } from '../../components/icon';
import { commonKind } from '../../shared/describe-files';

const ICONS = {
  picture: 'image',
  visual: 'image',
  video: 'play',
  sound: 'play',
  voice: 'microphone',
  document: 'file',
} as const;

export const iconOf = (files: readonly Attachment[]): IconName => ICONS[commonKind(files)];
