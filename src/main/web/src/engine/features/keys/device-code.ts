/** The code that links a device, as people read and type it: a number of 128 bits in Crockford's base32. */
import { Refusal } from '../../../model';
import { hex, uint } from '../../base/bytes';

export const CODE_BYTES = 16;

/** Crockford's alphabet, which omits U and the digit-like I, L and O. */
const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const LENGTH = 26;
/** The form of a device code. Its 26 characters hold 130 bits, so the first one is at most 7. */
const CODE = /^[0-7][0-9A-HJKMNP-TV-Z]{25}$/;

function encode(code: Uint8Array): string {
  const digits = BigInt(`0x${hex(code)}`)
    .toString(32)
    .padStart(LENGTH, '0');
  return Array.from(digits, digit => ALPHABET[parseInt(digit, 32)]).join('');
}

/** Formats a device code in groups of four characters. */
export const showCode = (code: Uint8Array): string => encode(code).replace(/(.{4})(?=.)/g, '$1 ');

/** The link that opens the web client at `base` with the code. */
export const codeLink = (base: URL, code: Uint8Array, name: 'device' | 'move' = 'device'): string =>
  `${base.href}#${name}=${encode(code)}`;

/** Reads a code or its link. It ignores case, spaces and hyphens, and reads O as 0, and I and L as 1. */
export function parseCode(text: string): Uint8Array {
  const typed = /[#&](?:device|move)=(\w+)$/i.exec(text.trim())?.[1] ?? text;
  const plain = typed.toUpperCase().replace(/[\s-]/g, '').replace(/O/g, '0').replace(/[IL]/g, '1');
  if (!CODE.test(plain)) throw new Refusal({ code: 'not_a_code' });
  return uint(
    Array.from(plain).reduce((value, char) => value * 32n + BigInt(ALPHABET.indexOf(char)), 0n),
    CODE_BYTES,
  );
}
