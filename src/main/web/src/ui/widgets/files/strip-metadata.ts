/** Removes the metadata of a picture, such as its location, without re-encoding its pixels. */
import { gifBlocks, gifStart, type Picture } from '../../../picture';

type Bytes = Uint8Array<ArrayBuffer>;

const PNG_CHUNKS = ['IHDR', 'PLTE', 'IDAT', 'tRNS', 'gAMA', 'cHRM', 'sRGB', 'iCCP', 'IEND'];
const WEBP_CHUNKS = ['VP8X', 'VP8 ', 'VP8L', 'ALPH', 'ICCP'];
/** The flags of a WebP's header that announce EXIF and XMP data. */
const WEBP_METADATA = 0x0c;

const text = (bytes: Bytes, from: number, length: number): string =>
  String.fromCharCode(...bytes.subarray(from, from + length));

/**
 * Keeps only the parts of a file that are known to describe pixels, and nothing after the picture's end, where cameras
 * append further pictures. The orientation is lost too, and a malformed file may give an undecodable result.
 */
export function stripMetadata(bytes: Bytes, type: Picture['type']): Blob {
  const partsOf = { 'image/png': pngParts, 'image/jpeg': jpegParts, 'image/webp': webpParts, 'image/gif': gifParts };
  return new Blob(partsOf[type](bytes), { type });
}

function pngParts(bytes: Bytes): Bytes[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const parts = [bytes.subarray(0, 8)];
  for (let at = 8, name = ''; name !== 'IEND' && at + 12 <= bytes.length;) {
    const end = at + 12 + view.getUint32(at);
    name = text(bytes, at + 4, 4);
    if (PNG_CHUNKS.includes(name) && end <= bytes.length) parts.push(bytes.subarray(at, end));
    at = end;
  }
  return parts;
}

function jpegParts(bytes: Bytes): Bytes[] {
  const isMarkerAt = (at: number): boolean => bytes[at] === 0xff && bytes[at + 1] !== 0 && bytes[at + 1]! >> 3 !== 0x1a;
  const parts = [bytes.subarray(0, 2)];
  for (let at = 2; bytes[at] === 0xff && at + 4 <= bytes.length;) {
    const marker = bytes[at + 1]!;
    const hasLength = marker >= 0xc0 && marker !== 0xff && (marker < 0xd0 || marker > 0xd9);
    if (!hasLength) break;
    let end = at + 2 + (bytes[at + 2]! << 8) + bytes[at + 3]!;
    // The pixels follow the header of a scan, up to the next marker that is neither an escape nor a restart.
    if (marker === 0xda) while (end < bytes.length && !isMarkerAt(end)) end++;
    const isNeeded = marker < 0xe0 || /^(ICC_PROFILE\0|Adobe)/.test(text(bytes, at + 4, 12));
    if (isNeeded && end < bytes.length) parts.push(bytes.subarray(at, end));
    at = end;
  }
  return [...parts, Uint8Array.of(0xff, 0xd9)];
}

function webpParts(bytes: Bytes): Bytes[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const length = Math.min(bytes.length, 8 + view.getUint32(4, true));
  const chunks: Bytes[] = [];
  for (let at = 12; at + 8 <= length;) {
    const size = view.getUint32(at + 4, true);
    const [name, end] = [text(bytes, at, 4), at + 8 + size + (size % 2)];
    const chunk = bytes.slice(at, end);
    if (name === 'VP8X') chunk[8]! &= ~WEBP_METADATA;
    if (WEBP_CHUNKS.includes(name) && end <= length) chunks.push(chunk);
    at = end;
  }
  const header = bytes.slice(0, 12);
  const size = chunks.reduce((sum, chunk) => sum + chunk.length, 4);
  new DataView(header.buffer).setUint32(4, size, true);
  return [header, ...chunks];
}

/** Keeps a GIF's frames, their timing and the loop count. */
function gifParts(bytes: Bytes): Bytes[] {
  const isNeeded = (label: number | undefined, start: number): boolean =>
    label === undefined || label === 0xf9 || (label === 0xff && text(bytes, start + 3, 11) === 'NETSCAPE2.0');
  const blocks = [...gifBlocks(bytes)].filter(({ label, start }) => isNeeded(label, start));
  return [
    bytes.subarray(0, gifStart(bytes)),
    ...blocks.map(({ start, end }) => bytes.subarray(start, end)),
    Uint8Array.of(0x3b),
  ];
}
