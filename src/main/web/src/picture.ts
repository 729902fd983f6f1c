/** The type and size of a picture, read from its header without decoding it. */
export interface Picture {
  readonly type: 'image/png' | 'image/jpeg' | 'image/gif' | 'image/webp';
  readonly width: number;
  readonly height: number;
}

/** Limit against decompression bombs: a few kilobytes can decode to a gigabyte. Larger pictures can only be saved. */
const MAX_PIXELS = 40_000_000;

const text = (bytes: Uint8Array, from: number, to: number): string => String.fromCharCode(...bytes.subarray(from, to));

/** Reads a picture's header; undefined if the file is not a picture that may be shown. */
export function pictureIn(bytes: Uint8Array, maxPixels = MAX_PIXELS): Picture | undefined {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  try {
    const found = read(bytes, view);
    const pixels = found ? found.width * found.height : 0;
    return pixels > 0 && pixels <= maxPixels ? found : undefined;
  } catch {
    return undefined; // The file is truncated.
  }
}

/** The limits for the picture of a person or group. */
export const MAX_PROFILE_BYTES = 4_096;
const MAX_PROFILE_SIDE = 512;

/**
 * Like `pictureIn`, for a profile or group picture. Animations are rejected, since a few kilobytes can hold hundreds of
 * frames.
 */
export function profilePictureIn(bytes: Uint8Array): Picture | undefined {
  const picture = bytes.length <= MAX_PROFILE_BYTES ? pictureIn(bytes) : undefined;
  if (!picture || Math.max(picture.width, picture.height) > MAX_PROFILE_SIDE) return undefined;
  const moves =
    picture.type === 'image/gif' ||
    (picture.type === 'image/png' && new TextDecoder('latin1').decode(bytes).includes('acTL')) ||
    (picture.type === 'image/webp' && text(bytes, 12, 16) === 'VP8X' && (bytes[20]! & 2) !== 0);
  return moves ? undefined : picture;
}

function read(bytes: Uint8Array, view: DataView): Picture | undefined {
  if (text(bytes, 0, 8) === '\x89PNG\r\n\x1a\n' && text(bytes, 12, 16) === 'IHDR') {
    return { type: 'image/png', width: view.getUint32(16), height: view.getUint32(20) };
  }
  if (text(bytes, 0, 3) === '\xff\xd8\xff') return jpeg(view);
  if (/^GIF8[79]a$/.test(text(bytes, 0, 6))) return gif(bytes, view);
  return text(bytes, 0, 4) === 'RIFF' && text(bytes, 8, 12) === 'WEBP' ? webp(text(bytes, 12, 16), view) : undefined;
}

/**
 * Finds the frame header, which follows tables and metadata. Parsing is strict: otherwise a decoder could find another
 * frame, by reading a marker where this code reads a length.
 */
function jpeg(view: DataView): Picture | undefined {
  for (let at = 2; view.getUint8(at) === 0xff;) {
    const marker = view.getUint8(at + 1);
    if (marker === 0xff) {
      at++; // A fill byte.
      continue;
    }
    if (marker < 0xc0 || (marker >= 0xd0 && marker <= 0xda)) return undefined;
    if (marker <= 0xcf && ![0xc4, 0xc8, 0xcc].includes(marker)) {
      return { type: 'image/jpeg', width: view.getUint16(at + 7), height: view.getUint16(at + 5) };
    }
    at += 2 + view.getUint16(at + 2);
  }
  return undefined;
}

/** A block of a GIF: a frame or an extension. */
interface Block {
  readonly start: number;
  readonly end: number;
  /** The label of an extension, undefined for a frame. */
  readonly label?: number;
}

const tableBytes = (flags: number): number => (flags & 0x80 ? 3 << ((flags & 7) + 1) : 0);

export const gifStart = (bytes: Uint8Array): number => 13 + tableBytes(bytes[10]!);

/** The blocks up to the end of the GIF, or up to where it is cut off. */
export function* gifBlocks(bytes: Uint8Array): Generator<Block> {
  for (let start = gifStart(bytes), end = start; start < bytes.length; start = end) {
    const isFrame = bytes[start] === 0x2c;
    if (!isFrame && bytes[start] !== 0x21) return;
    end = isFrame ? start + 11 + tableBytes(bytes[start + 9]!) : start + 2;
    while (bytes[end]) end += 1 + bytes[end]!;
    end++;
    yield isFrame ? { start, end } : { start, end, label: bytes[start + 1]! };
  }
}

/** Measures a GIF by its largest frame, for which browsers allocate memory whatever the header says. */
function gif(bytes: Uint8Array, view: DataView): Picture {
  const short = (at: number): number => view.getUint16(at, true);
  let [width, height] = [short(6), short(8)];
  for (const { start, label } of gifBlocks(bytes)) {
    if (label !== undefined) continue;
    width = Math.max(width, short(start + 1) + short(start + 5));
    height = Math.max(height, short(start + 3) + short(start + 7));
  }
  return { type: 'image/gif', width, height };
}

function webp(form: string, view: DataView): Picture | undefined {
  const type = 'image/webp';
  const triple = (at: number): number => view.getUint16(at, true) + (view.getUint8(at + 2) << 16);
  if (form === 'VP8X') return { type, width: 1 + triple(24), height: 1 + triple(27) };
  if (form === 'VP8 ')
    return { type, width: view.getUint16(26, true) & 0x3fff, height: view.getUint16(28, true) & 0x3fff };
  if (form !== 'VP8L') return undefined;
  const bits = view.getUint32(21, true);
  return { type, width: 1 + (bits & 0x3fff), height: 1 + ((bits >> 14) & 0x3fff) };
}
