/** The page of x-wing.test.mjs. */
import { ml_kem768_x25519 as library } from '@noble/post-quantum/hybrid.js';
import { hex, unhex } from 'engine/base/bytes';
import { decapsulate, encapsulate } from 'engine/protocol/e2ee/x-wing';

Object.assign(window, {
  decapsulate: async (cipherText: string, key: string) => hex(await decapsulate(unhex(cipherText), unhex(key))),
  /** Returns the sender's secret, and the one that the library derives for the recipient. */
  async encapsulate(publicKey: string, privateKey: string) {
    const { cipherText, sharedSecret } = await encapsulate(unhex(publicKey));
    return [hex(sharedSecret), hex(library.decapsulate(cipherText, unhex(privateKey)))];
  },
});
