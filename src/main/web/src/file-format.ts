/** Detects a file's type: from its author's metadata before the download, and from its magic bytes afterwards. */
import type { Attachment, Format } from './model';
import { pictureIn } from './picture';

/** How many files one message can have. */
export const MAX_FILES = 32;

/** How many bytes of a file one piece holds. */
export const SLICE_BYTES = 262_128;

/** The size limit of a thumbnail, which fits into one piece. */
export const MAX_THUMBNAIL_BYTES = 0xffff;

export type FileKind = 'picture' | 'video' | 'sound' | 'voice' | 'document';

/** Chooses a file's placeholder from untrusted metadata. Only the sniffed `Format` may select a decoder. */
export function kindOf({
  name,
  width,
  height,
  milliseconds,
}: Omit<Attachment, 'size' | 'preview' | 'thumbnail'>): FileKind {
  if (width > 0 && height > 0) return milliseconds > 0 ? 'video' : 'picture';
  if (milliseconds > 0) return name ? 'sound' : 'voice';
  return 'document';
}

const OTHER: Format = { kind: 'other', type: 'application/octet-stream' };

/** The MP4 container brands of still images, such as AVIF and HEIC. */
const STILL_BRANDS = /^(avi[fs]|hei[cxms]|hev[cxms]|m[is]f1|crx )$/;

function playableType(bytes: Uint8Array): string | undefined {
  const head = String.fromCharCode(...bytes.subarray(0, 64));
  if (head.startsWith('ftyp', 4) && head.length >= 12) {
    const brand = head.slice(8, 12);
    return STILL_BRANDS.test(brand) ? undefined : brand === 'M4A ' ? 'audio/mp4' : 'video/mp4';
  }
  if (head.startsWith('\x1a\x45\xdf\xa3')) return 'video/webm';
  if (head.startsWith('OggS')) return 'audio/ogg';
  if (head.startsWith('RIFF') && head.startsWith('WAVE', 8)) return 'audio/wav';
  // An MP3 starts with an ID3 tag or a layer III frame header.
  return head.startsWith('ID3') || (bytes[0] === 0xff && (bytes[1]! & 0xe6) === 0xe2) ? 'audio/mpeg' : undefined;
}

/** Sniffs a file's format from its first bytes. A picture that is too large to show is `other`. */
export function formatOf(firstBytes: Uint8Array): Format {
  const picture = pictureIn(firstBytes);
  if (picture) return { kind: 'picture', ...picture };
  const type = playableType(firstBytes);
  return type ? { kind: 'playable', type } : OTHER;
}

/** Whether the nodes have deleted a file that was sent at `time`, if they keep files for so many days. */
export const hasExpired = (time: number, now: number, days = Infinity): boolean => now - time > days * 86_400_000;
