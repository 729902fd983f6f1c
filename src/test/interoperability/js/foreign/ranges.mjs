// The ranges of sync 2.0.0: positions, bounds, and the digests of the records between two bounds.
import { Malformed } from './cbor.mjs'
import { blake3, concat, hex, unhex, unsigned, utf8 } from './crypto.mjs'

const POSITION = 40
const LEAF = 64

export const MAX_RANGES = 256

/** A position is a bigint, and a range is [from, to] of them. */
export const positionOf = (hlc, key) => hlc << 256n | BigInt('0x' + hex(key))

/** The first position of a millisecond. */
export const positionAt = millis => BigInt(millis) << 272n

export const EVERYTHING = [0n, 1n << 319n]

/** The part of a range that is inside another one; it may be empty. */
export function clip ([from, to], [start, end]) {
  const inside = bound => bound < start ? start : bound > end ? end : bound
  return [inside(from), inside(to)]
}

/** The bounds of a range, without the zeros at their ends. */
export function encodeRange (range) {
  return range.map(bound => {
    const bytes = unsigned(POSITION, bound)
    return bytes.subarray(0, bytes.findLastIndex(byte => byte !== 0) + 1)
  })
}

/** Reads the ranges of a request, which must ascend. */
export function decodeRanges (encoded) {
  if (encoded.length > MAX_RANGES) {
    throw new Malformed('too many ranges')
  }
  const ranges = encoded.map(([from, to]) => [decodeBound(from), decodeBound(to)])
  if (ranges.flat().some((bound, i, all) => i > 0 && bound < all[i - 1])) {
    throw new Malformed('the ranges do not ascend')
  }
  return ranges
}

function decodeBound (bytes) {
  if (bytes.length > POSITION) {
    throw new Malformed('a bound is too long')
  }
  return BigInt('0x' + hex(bytes).padEnd(2 * POSITION, '0'))
}

/** The digest of entries that are in the order of their positions. */
export function digestOf (entries) {
  if (entries.length <= LEAF) {
    return blake3(concat([0], ...entries.map(({ item }) => item)))
  }
  const digits = (entries[0].position ^ entries.at(-1).position).toString(16).length
  const groups = Array.from({ length: 16 }, () => [])
  for (const entry of entries) {
    groups[Number(entry.position >> BigInt(4 * (digits - 1)) & 15n)].push(entry)
  }
  return blake3(concat([1], ...groups.filter(group => group.length > 0).map(digestOf)))
}

/** The digest as it is sent in a session. */
export const shortDigestOf = (askersNonce, entries) => blake3(concat(askersNonce, digestOf(entries))).subarray(0, 8)

export const byPosition = (a, b) => Number(a.position > b.position) - Number(a.position < b.position)

/** The digests of a set that is made by the rule of the vectors. */
export function describeDigest ({ asker, count, hlc, step, run }) {
  const entries = Array.from({ length: count }, (_, i) => {
    const key = blake3(utf8(`key ${i}`))
    return {
      position: positionOf(BigInt(hlc) + BigInt(step) * BigInt(Math.floor(i / run)), key),
      item: concat(key, unsigned(8, i))
    }
  }).sort(byPosition)
  return { digest: hex(digestOf(entries)), short: hex(shortDigestOf(unhex(asker), entries)) }
}
