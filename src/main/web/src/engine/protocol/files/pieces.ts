/** Splits files into pieces and encrypts them. All functions are pure. */
import { blake3 } from '@noble/hashes/blake3.js';
import { SLICE_BYTES } from '../../../file-format';
import { uint, unhex } from '../../base/bytes';
import { derive } from '../e2ee/keys';
import { cipher, contextBytes } from '../e2ee/sealed';
import type { FileContext } from './item';

export const ID_BYTES = 32;
const TAG_BYTES = 16;
const PADDING_BYTES = 1024;

/** Computes the id of a piece from its bytes, or the id of a file from its list of piece hashes. */
export const idOfBytes = (bytes: Uint8Array): Uint8Array => blake3(bytes);

export const idInList = (list: Uint8Array, index: number): Uint8Array =>
  list.subarray(index * ID_BYTES, (index + 1) * ID_BYTES);

/** @param size here and below, the file's length before encryption */
export const pieceCount = (size: number): number => Math.ceil(size / SLICE_BYTES);

export const indexesOf = (size: number): number[] => Array.from({ length: pieceCount(size) }, (_, index) => index);

export const sliceLength = (size: number, index: number): number => Math.min(SLICE_BYTES, size - index * SLICE_BYTES);

const padded = (length: number): number => Math.min(SLICE_BYTES, Math.ceil(length / PADDING_BYTES) * PADDING_BYTES);

export const pieceLength = (size: number, index: number): number => padded(sliceLength(size, index)) + TAG_BYTES;

/** The length of all pieces together. */
export function recordSize(size: number): number {
  const last = pieceCount(size) - 1;
  return last * (SLICE_BYTES + TAG_BYTES) + pieceLength(size, last);
}

const pieceCipher = (key: string, context: FileContext, index: number) =>
  cipher(derive(new Uint8Array(), unhex(key), 'piece', [contextBytes(context), uint(index, 4)], 44));

export function sealPiece(key: string, context: FileContext, index: number, slice: Uint8Array): Uint8Array {
  const filled = new Uint8Array(padded(slice.length));
  filled.set(slice);
  return pieceCipher(key, context, index).encrypt(filled);
}

/** Decrypts a piece; undefined if it belongs elsewhere, was altered, or does not fit the size. */
export function openPiece(
  { key, size }: { readonly key: string; readonly size: number },
  context: FileContext,
  index: number,
  piece: Uint8Array,
): Uint8Array | undefined {
  if (piece.length !== pieceLength(size, index)) return undefined;
  try {
    return pieceCipher(key, context, index).decrypt(piece).subarray(0, sliceLength(size, index));
  } catch {
    return undefined;
  }
}
