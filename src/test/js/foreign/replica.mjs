// The records that a peer holds, and the trees and ranges that are made of them.
import { blake3, concat, hex } from './crypto.mjs'
import { byPosition, clip, positionAt, positionOf } from './ranges.mjs'
import {
  admission, cutoffAt, decode, encode, isGenuine, itemOf, keyOf, KINDS, MESSAGES, physical, replaces
} from './records.mjs'

const HASH = 32
const LEAVES = 65_536
const CHILDREN = 256

export class Replica {
  constructor () {
    this.domains = KINDS.map(() => new Map())
    this.trees = KINDS.map(() => null)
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
    this.trees[domain] = null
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

  tree (domain) {
    this.trees[domain] ??= new Tree(this.entries(domain))
    return this.trees[domain]
  }
}

/** 65 536 leaves under 256 inner nodes under one root. */
class Tree {
  constructor (entries) {
    this.leaves = new Uint8Array(LEAVES * HASH)
    this.items = new Map()
    for (const { key, item } of entries) {
      const bucket = key[0] << 8 | key[1]
      blake3(item).forEach((byte, i) => { this.leaves[bucket * HASH + i] ^= byte })
      this.items.set(bucket, [...this.items.get(bucket) ?? [], item])
    }
    const used = new Set(entries.map(({ key }) => key[0]))
    const empty = blake3(new Uint8Array(CHILDREN * HASH))
    this.level1 = concat(...Array.from({ length: CHILDREN }, (_, i) => used.has(i) ? blake3(this.leavesUnder(i)) : empty))
    this.root = blake3(this.level1)
  }

  leavesUnder (parent) {
    return this.leaves.subarray(parent * CHILDREN * HASH, (parent + 1) * CHILDREN * HASH)
  }

  itemsIn (buckets) {
    return buckets.flatMap(bucket => this.items.get(bucket) ?? [])
  }
}
