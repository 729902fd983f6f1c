// The answering side of sync.
import { randomBytes } from 'node:crypto'
import { framed, Reader } from '../protocols.mjs'
import * as cbor from './cbor.mjs'
import { hex, unsigned } from './crypto.mjs'
import { decodeRanges, shortDigestOf } from './ranges.mjs'
import { KINDS, MESSAGES } from './records.mjs'
import { encodeSymbols, saltOf, sipHash, symbolsOf } from './sketch.mjs'

const LIVE_EDGE = 10_000
const MAX_FRAME = 16 << 20
const MAX_RECORD_BYTES = 4 << 20
const MAX_SYMBOLS = 65_536
const MAX_SKETCHED = 131_072

/** Fewer than an answer may hold, so that an asker has to ask for the rest. */
const MAX_RECORDS = 500

const REQUESTS = ['Hello', 'Digests', 'Sketch', 'Fetch', 'Scan', 'Push']

class Refusal extends Error {
  constructor (code, message) {
    super(message)
    this.code = code
  }
}

/** Answers the requests of a stream; returns how often each was asked about messages. */
export async function answerSync (replica, channel) {
  const session = new Answers(replica)
  const reader = new Reader(channel.chunks())
  for (let head; (head = await reader.take(4)) !== undefined;) {
    if (head.readUInt32BE() > MAX_FRAME) {
      throw new Error('a frame is too long')
    }
    await channel.write(framed(cbor.encode(session.answer(await reader.take(head.readUInt32BE())))))
  }
  await channel.end()
  return session.asked
}

class Answers {
  constructor (replica) {
    this.replica = replica
    this.asked = {}
  }

  answer (frame) {
    try {
      const [[name, fields], ...others] = Object.entries(cbor.decode(frame))
      if (others.length > 0 || !REQUESTS.includes(name)) {
        throw new cbor.Malformed('no request is called that')
      }
      if ('domain' in fields && KINDS[fields.domain] === undefined) {
        throw new Refusal('unknown_domain', 'no domain has this number')
      }
      if (fields.domain === MESSAGES) {
        this.asked[name] = (this.asked[name] ?? 0) + 1
      }
      return { [name]: this[name](fields) }
    } catch (error) {
      return { Error: { code: error instanceof Refusal ? error.code : 'malformed', message: error.message } }
    }
  }

  Push ({ domain, records }) {
    const answer = { stored: 0, known: 0, refused: 0 }
    for (const encoded of records) {
      const outcome = this.replica.takeEncoded(domain, encoded)
      answer[outcome in answer ? outcome : 'refused']++
    }
    return answer
  }

  Hello ({ nonce, cutoff }) {
    const own = { nonce: randomBytes(16), cutoff: this.replica.cutoff(), edge: Date.now() - LIVE_EDGE }
    this.session = { nonce, salt: saltOf(nonce, own.nonce), cutoff: Math.max(cutoff, own.cutoff), edge: own.edge }
    return own
  }

  Digests ({ domain, ranges }) {
    const sets = this.read(ranges).map(range => this.replica.inRanges(domain, [range], this.session))
    return { digests: sets.map(entries => [entries.length, shortDigestOf(this.session.nonce, entries)]) }
  }

  Sketch ({ domain, ranges, from, count }) {
    const named = this.read(ranges)
    const of = `${domain} ${named}`
    if (this.session.sketched?.of !== of) {
      const entries = this.replica.inRanges(domain, named, this.session)
      requireAtMost(MAX_SKETCHED, entries.length, 'records')
      this.session.sketched = { of, keys: entries.map(({ item }) => sipHash(this.session.salt, item)) }
    }
    requireAtMost(MAX_SYMBOLS, count, 'symbols')
    return { symbols: encodeSymbols(symbolsOf(this.session.sketched.keys, from, count)) }
  }

  Fetch ({ domain, ranges, short }) {
    const wanted = new Set(hex(short).match(/.{16}/g))
    return cut(this.replica.inRanges(domain, this.read(ranges), this.session)
      .slice(0, MAX_SKETCHED)
      .filter(({ item }) => wanted.has(hex(unsigned(8, sipHash(this.session.salt, item))))))
  }

  Scan ({ domain, range }) {
    return cut(this.replica.inRanges(domain, this.read([range]), this.session))
  }

  /** The ranges of a request, which has no meaning outside a session. */
  read (ranges) {
    if (this.session === undefined) {
      throw new Refusal('order', 'a Hello must come first')
    }
    return decodeRanges(ranges)
  }
}

function requireAtMost (limit, count, what) {
  if (count > limit) {
    throw new Refusal('limit', `more than ${limit} ${what}`)
  }
}

/** As many records as an answer may hold. */
function cut (entries) {
  const records = []
  let bytes = 0
  for (const { encoded } of entries) {
    bytes += encoded.length
    if (records.length === MAX_RECORDS || (records.length > 0 && bytes > MAX_RECORD_BYTES)) {
      return { records, more: true }
    }
    records.push(encoded)
  }
  return { records, more: false }
}
