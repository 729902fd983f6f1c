// Draws the icons of the installed app: the Blue Peter, a white square on blue. Phones want them as PNG files.
import { deflateSync } from 'node:zlib';

const BLUE = [0x17, 0x46, 0xa2];

/** How much of a pixel lies inside a rounded square in the middle. `side` and `radius` are parts of the icon's size. */
function coverage(x, y, size, side, radius) {
  const beyond = at => Math.max(0, Math.abs(at + 0.5 - size / 2) - (side / 2 - radius) * size);
  return Math.min(1, Math.max(0, radius * size + 0.5 - Math.hypot(beyond(x), beyond(y))));
}

const inner = (x, y, size) => coverage(x, y, size, 5 / 12, 0.02);
const outer = (x, y, size) => coverage(x, y, size, 1, 0.22);
const colour = (...pixel) => BLUE.map(blue => blue + (255 - blue) * inner(...pixel));

/** Each of these functions returns the RGBA value of a pixel. */
const rounded = (...pixel) => [...colour(...pixel), 255 * outer(...pixel)];
const opaque = (...pixel) => [...colour(...pixel), 255];
const stencil = (...pixel) => [255, 255, 255, 255 * (outer(...pixel) - inner(...pixel))];

function crc32(bytes) {
  let crc = ~0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc;
}

function int32(value) {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

function chunk(type, ...parts) {
  const body = Buffer.concat([Buffer.from(type), ...parts]);
  return Buffer.concat([int32(body.length - type.length), body, int32(crc32(body))]);
}

function png(size, paint) {
  // Each PNG row starts with the filter type 0, for none.
  const rowBytes = 1 + 4 * size;
  const rows = new Uint8ClampedArray(size * rowBytes);
  for (let y = 0; y < size; y++) {
    for (let x = 0; x < size; x++) rows.set(paint(x, y, size), y * rowBytes + 1 + 4 * x);
  }
  const EIGHT_BIT_RGBA = Buffer.of(8, 6, 0, 0, 0);
  return Buffer.concat([
    Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'),
    chunk('IHDR', int32(size), int32(size), EIGHT_BIT_RGBA),
    chunk('IDAT', deflateSync(rows)),
    chunk('IEND'),
  ]);
}

/** The files by name. Android and iPhones cut the opaque ones to their own shapes; the status bar uses the badge. */
export const drawIcons = () => ({
  'icon-192.png': png(192, rounded),
  'icon-512.png': png(512, rounded),
  'icon-maskable.png': png(512, opaque),
  'icon-iphone.png': png(180, opaque),
  'icon-badge.png': png(96, stencil),
});
