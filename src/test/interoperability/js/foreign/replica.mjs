// The records that a peer holds, and the ranges that are made of them.
import { hex } from './crypto.mjs'
import { byPosition, clip, positionAt, positionOf } from './ranges.mjs'
import {
  admission, cutoffAt, decode, encode, isGenuine, itemOf, keyOf, KINDS, MESSAGES, physical, replaces
} from './records.mjs'

export class Replica {
  constructor () {
    this.domains = KINDS.map(() => new Map())
    this.sorted = KINDS.map(() => null)
  }

  /** Takes a record of others: 'stored' or 'known', 'untimely' or 'forged'. */
  take (domain, one) {
    const admitted = admission(domain, one, Date.now())
    if (admitted !== 'acceptable') {
      return admitted === 'untimely' ? 'untimely' : 'forged'
    }
    return isGenuine(domain, one) ? this.put(domain, one) : 'forged'
  }

  /** The same with a record as sync brings it. */
  takeEncoded (domain, encoded) {
    try {
      return this.take(domain, decode(domain, encoded))
    } catch {
      return 'forged'
    }
  }

  /** Puts a good record to the others. */
  put (domain, one) {
    const key = keyOf(domain, one)
    const held = this.get(domain, hex(key))
    if (held !== undefined && !replaces(domain, one, held.one)) {
      return 'known'
    }
    const encoded = encode(domain, one)
    const position = positionOf(one.hlc, key)
    this.domains[domain].set(hex(key), { key, one, encoded, position, item: itemOf(domain, encoded) })
    this.sorted[domain] = null
    return 'stored'
  }

  /** By the hex of the key. */
  get (domain, key) {
    return this.domains[domain].get(key)
  }

  count (domain) {
    return this.domains[domain].size
  }

  cutoff () {
    return cutoffAt(Date.now())
  }

  /** All entries of a domain by key; messages that are too old left out. */
  entries (domain) {
    return [...this.domains[domain].values()]
      .filter(({ one }) => domain !== MESSAGES || physical(one.hlc) >= this.cutoff())
      .sort((a, b) => Buffer.compare(a.key, b.key))
  }

  /** The entries of some ranges that a session of 2.0.0 covers, in the order of their positions. */
  inRanges (domain, ranges, { cutoff, edge }) {
    this.sorted[domain] ??= [...this.domains[domain].values()].sort(byPosition)
    const covered = [domain === MESSAGES ? positionAt(cutoff) : 0n, positionAt(edge)]
    return ranges
      .map(range => clip(range, covered))
      .flatMap(([from, to]) => this.sorted[domain].filter(({ position }) => from <= position && position < to))
  }
}
