// The asking side of sync: finds what differs from a peer, fetches and pushes.
import { randomBytes } from 'node:crypto'
import { framed, Reader } from '../protocols.mjs'
import * as cbor from './cbor.mjs'
import { concat, equal, unsigned } from './crypto.mjs'
import { clip, encodeRange, EVERYTHING, MAX_RANGES, positionOf, shortDigestOf } from './ranges.mjs'
import { decode, itemOf, keyOf } from './records.mjs'
import { decodeSymbols, Peeler, saltOf, sipHash } from './sketch.mjs'

const FIRST_SYMBOLS = 16
const PUSHED_AT_ONCE = 100
const MAX_SYMBOLS = 5_000

/** A range with more records of the asker is split. */
const SMALL = 100

/** A stream on which requests are answered in their order. */
export class Requests {
  constructor (channel) {
    this.channel = channel
    this.reader = new Reader(channel.chunks())
    this.bytes = 0
    this.rounds = 0
  }

  /** Sends frames, all at once; the frames of the answers. */
  async exchange (frames) {
    this.rounds++
    for (const frame of frames) {
      this.bytes += 4 + frame.length
      await this.channel.write(framed(frame))
    }
    const answers = []
    for (const _ of frames) {
      const head = await this.reader.take(4)
      if (head === undefined) {
        throw new Error('the stream ended before the answer')
      }
      answers.push(new Uint8Array(await this.reader.take(head.readUInt32BE())))
      this.bytes += 4 + answers.at(-1).length
    }
    return answers
  }

  /** Asks [name, fields]… all at once; the fields of the answers. */
  async askAll (...requests) {
    const answers = await this.exchange(requests.map(([name, fields]) => cbor.encode({ [name]: fields })))
    return answers.map((answer, i) => {
      const { [requests[i][0]]: fields, Error: error } = cbor.decode(answer)
      if (fields === undefined) {
        throw new Error(`${requests[i][0]}: ${error?.code} ${error?.message}`)
      }
      return fields
    })
  }

  async ask (name, fields) {
    return (await this.askAll([name, fields]))[0]
  }
}

/** Keeps what a peer sent and counts it; whoever sends what is forged is left. */
function keep (replica, domain, records, report) {
  for (const encoded of records) {
    const outcome = replica.takeEncoded(domain, encoded)
    if (outcome === 'forged') {
      throw new Error('a record is not what its author signed')
    }
    report.fetched += outcome === 'stored' ? 1 : 0
  }
}

async function push (requests, domain, entries, report) {
  for (let from = 0; from < entries.length; from += PUSHED_AT_ONCE) {
    const records = entries.slice(from, from + PUSHED_AT_ONCE).map(entry => entry.encoded)
    report.pushed += (await requests.ask('Push', { domain, records })).stored
  }
}

/** A session: halves the ranges that differ until they are small, and finds the differences in those. */
export async function syncByRanges (replica, requests, domain) {
  const own = { nonce: Uint8Array.from(randomBytes(16)), cutoff: replica.cutoff() }
  const [hello, { digests }] = await requests.askAll(['Hello', own],
    ['Digests', { domain, ranges: [encodeRange(EVERYTHING)] }])
  const session = new RangeSession(replica, requests, domain, own, hello)
  await session.compare([EVERYTHING], digests)
  return session.report
}

class RangeSession {
  constructor (replica, requests, domain, own, hello) {
    this.replica = replica
    this.requests = requests
    this.domain = domain
    this.nonce = own.nonce
    this.salt = saltOf(own.nonce, hello.nonce)
    this.covered = { cutoff: Math.max(own.cutoff, hello.cutoff), edge: hello.edge }
    this.report = { missing: 0, surplus: 0, fetched: 0, pushed: 0, sketched: 0, scanned: 0 }
  }

  entriesIn (ranges) {
    return this.replica.inRanges(this.domain, ranges, this.covered)
  }

  ask (name, ranges, fields) {
    return this.requests.ask(name, { domain: this.domain, ranges: ranges.map(encodeRange), ...fields })
  }

  /** Compares ranges with the peer's digests of them, and then the halves of the large ones that differ. */
  async compare (ranges, digests) {
    if (digests.length !== ranges.length) {
      throw new Error('not as many digests as were asked for')
    }
    const small = []
    const halves = []
    let difference = 0
    for (const [i, [count, digest]] of digests.entries()) {
      const entries = this.entriesIn([ranges[i]])
      if (count === entries.length && equal(digest, shortDigestOf(this.nonce, entries))) {
        continue
      }
      if (entries.length === 0) {
        await this.scan(ranges[i])
      } else if (entries.length <= SMALL) {
        small.push(ranges[i])
        difference += Math.abs(count - entries.length)
      } else {
        halves.push(...halve(ranges[i], entries))
      }
    }
    if (small.length > 0) {
      await this.reconcile(small, difference)
    }
    for (let from = 0; from < halves.length; from += MAX_RANGES) {
      const some = halves.slice(from, from + MAX_RANGES)
      await this.compare(some, (await this.ask('Digests', some)).digests)
    }
  }

  async scan ([from, to]) {
    for (let more = true; more;) {
      const answer = await this.requests.ask('Scan', { domain: this.domain, range: encodeRange([from, to]) })
      keep(this.replica, this.domain, answer.records, this.report)
      this.report.missing += answer.records.length
      this.report.scanned += answer.records.length
      more = answer.more
      from = more ? this.after(answer.records) : to
    }
  }

  /** Finds the differences in some ranges with one sketch, and moves them both ways. */
  async reconcile (ranges, difference) {
    const here = new Map(this.entriesIn(ranges).map(entry => [sipHash(this.salt, entry.item), entry]))
    const peeler = new Peeler([...here.keys()])
    for (let count = Math.max(FIRST_SYMBOLS, difference); !peeler.done; count = Math.ceil(peeler.symbols.length / 2)) {
      const from = peeler.symbols.length
      if (from > MAX_SYMBOLS) {
        throw new Error('the symbols never come to an end')
      }
      const symbols = decodeSymbols((await this.ask('Sketch', ranges, { from, count })).symbols)
      if (symbols.length !== count) {
        throw new Error('not as many symbols as were asked for')
      }
      peeler.take(symbols)
    }
    this.report.sketched += here.size
    this.report.missing += peeler.missing.length
    this.report.surplus += peeler.surplus.length
    await this.fetch(ranges, new Set(peeler.missing))
    await push(this.requests, this.domain, peeler.surplus.map(key => here.get(key)), this.report)
  }

  async fetch (ranges, keys) {
    while (keys.size > 0) {
      const short = concat(...[...keys].map(key => unsigned(8, key)))
      const { records, more } = await this.ask('Fetch', ranges, { short })
      keep(this.replica, this.domain, records, this.report)
      if (!more) {
        return
      }
      records.forEach(encoded => keys.delete(sipHash(this.salt, itemOf(this.domain, encoded))))
      const rest = [this.after(records), EVERYTHING[1]]
      ranges = ranges.map(range => clip(range, rest)).filter(([from, to]) => from < to)
    }
  }

  /** The first position after an answer that was cut. */
  after (records) {
    if (records.length === 0) {
      throw new Error('an answer was cut before its first record')
    }
    const last = decode(this.domain, records.at(-1))
    return positionOf(last.hlc, keyOf(this.domain, last)) + 1n
  }
}

/** Cuts a range at the position of its middle record: a bound of 40 bytes, which the peer has saved no digest for. */
function halve ([from, to], entries) {
  const middle = entries[entries.length >> 1].position
  return [[from, middle], [middle, to]]
}
