/** Keys derived from a browser wallet's signature of a fixed text. */
import type { Address } from '../../../model';
import { Refusal } from '../../../model';
import { hex, unhex, utf8 } from '../../base/bytes';
import { derive } from '../../protocol/e2ee/keys';
import { isSignedBy } from '../../protocol/signing';
import { isAddress } from '../../protocol/wire';
import { ENTROPY_BYTES } from './words';

/** What wallets offer to pages (EIP-1193). */
interface Provider {
  request(call: { method: string; params?: unknown[] }): Promise<unknown>;
}

/** Changing a letter changes everybody's keys. */
const TEXT = `Open Parley with this wallet.

Whoever gets this signature can read and write messages in your name. Sign it only on a page of Parley that you trust.`;

const providerOf = (page: object): Provider | undefined => (page as { ethereum?: Provider }).ethereum;

export const hasWallet = (): boolean => providerOf(globalThis) !== undefined;

/**
 * Derives the entropy of the user's recovery words from one signature. Every request is signed, so signing with the
 * wallet itself would prompt the user all the time.
 */
export async function askWallet(): Promise<Uint8Array> {
  const wallet = providerOf(globalThis);
  let address: Address | undefined;
  let signature: string;
  try {
    const accounts = (await wallet!.request({ method: 'eth_requestAccounts' })) as string[];
    address = accounts[0]?.toLowerCase();
    signature = String(await wallet!.request({ method: 'personal_sign', params: [`0x${hex(utf8(TEXT))}`, address] }));
  } catch {
    throw new Refusal({ code: 'wallet_refused' });
  }
  // Smart contract wallets are refused: their signatures have another form and are not deterministic.
  const isOrdinary =
    isAddress(address) &&
    /^0x[0-9a-f]{130}$/i.test(signature) &&
    isSignedBy(address, TEXT, { sig: signature, sig_version: 2 });
  if (!isOrdinary) throw new Refusal({ code: 'wallet_refused' });
  const bytes = unhex(signature).subarray(0, 64);
  return derive(new Uint8Array(), bytes, 'wallet entropy', [], ENTROPY_BYTES);
}
