/**
 * The native scrypt of Node.js, which takes a quarter of the time. The tests in a browser use the one that is shipped.
 */
import { scrypt } from 'node:crypto';

export const scryptAsync = (
  password: Uint8Array,
  salt: Uint8Array,
  { N, r, p, dkLen }: { N: number; r: number; p: number; dkLen: number },
): Promise<Uint8Array> =>
  new Promise((resolve, reject) =>
    scrypt(password, salt, dkLen, { N, r, p, maxmem: 2 ** 30 }, (error, key) =>
      error ? reject(error) : resolve(new Uint8Array(key)),
    ),
  );
