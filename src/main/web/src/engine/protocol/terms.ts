/** The terms of an op: items of `u8 type, u16 length, value`, ascending by type. */
import type { Address } from '../../model';
import { base64, concat, hex, Malformed, Reader, uint, unbase64 } from '../base/bytes';

export const Term = {
  expires: 1,
  uses: 2,
  forNodes: 3,
  inviter: 4,
  replaces: 5,
  successor: 6,
  picture: 7,
  timer: 8,
  group: 9,
  consent: 10,
  history: 11,
  admin: 12,
  listed: 13,
  responses: 14,
  approval: 15,
  messageDays: 16,
  fileDays: 17,
  quota: 18,
  largestFile: 19,
  everyone: 21,
  description: 22,
  pins: 23,
  records: 32,
  chats: 33,
  authors: 34,
  strangers: 35,
  cancels: 36,
  erase: 37,
} as const;

export const MAX_TERMS_BYTES = 600;
/** The size limit of the terms in a `create` or `set_title` op. */
export const MAX_TITLE_TERMS_BYTES = 5_120;

/** Decodes base64 terms to their values by type. Throws {@link Malformed} if they are truncated or out of order. */
export function readTerms(terms = ''): Map<number, Uint8Array> {
  const values = new Map<number, Uint8Array>();
  const reader = new Reader(unbase64(terms));
  for (let last = -1; reader.left > 0;) {
    const type = reader.uint(1);
    if (type <= last) throw new Malformed('terms out of order');
    values.set(type, reader.take(reader.uint(2)));
    last = type;
  }
  return values;
}

/** Whether an op has a term whose value is empty. */
export const hasFlag = ({ terms }: { readonly terms?: string | undefined }, type: number): boolean =>
  readTerms(terms).get(type)?.length === 0;

export function addressIn({ terms }: { readonly terms?: string | undefined }, type: number): Address | undefined {
  const value = readTerms(terms).get(type);
  return value?.length === 20 ? `0x${hex(value)}` : undefined;
}

/** Reads a term as a list of hex values with the given byte length; empty if it is absent or malformed. */
export function listIn({ terms }: { readonly terms?: string | undefined }, type: number, bytes: number): string[] {
  const value = readTerms(terms).get(type);
  if (!value || value.length % bytes !== 0) return [];
  return Array.from({ length: value.length / bytes }, (_, i) => hex(value.subarray(i * bytes, (i + 1) * bytes)));
}

/** Reads a term as an integer limit of the given byte length; Infinity if it is absent. */
export function limitIn({ terms }: { readonly terms?: string | undefined }, type: number, bytes: number): number {
  const value = readTerms(terms).get(type);
  return value?.length === bytes ? Number(`0x${hex(value)}`) : Infinity;
}

/** Whether an op enables history for new members, assuming that it is authorized; undefined if it does not set that. */
export function historyIn({ op, terms }: { readonly op: string; readonly terms?: string | undefined }) {
  const value = op === 'create' || op === 'set_title' ? readTerms(terms).get(Term.history) : undefined;
  return value?.length === 1 ? value[0] === 1 : undefined;
}

export type TermValues = { readonly [name in keyof typeof Term]?: Uint8Array | undefined };

/** Encodes terms in base64. They replace those of `others`; one without a value is left out. */
export function writeTerms(values: TermValues, others = ''): string {
  const all = new Map<number, Uint8Array | undefined>(readTerms(others));
  for (const [name, value] of Object.entries(values)) all.set(Term[name as keyof typeof Term], value);
  const items = [...all]
    .sort(([a], [b]) => a - b)
    .flatMap(([type, value]) => (value ? [uint(type, 1), uint(value.length, 2), value] : []));
  return base64(concat(...items));
}
