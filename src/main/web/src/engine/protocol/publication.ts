/**
 * The codec of a publication, which repeats a text or responses to it under a current chat key. Later members can then
 * read them, and they outlast the retention.
 */
import type { Address, Answer, Extensions, MessageId, Time } from '../../model';
import { base64, concat, fromUtf8, hex, Malformed, Reader, sized, uint, unbase64, unhex, utf8 } from '../base/bytes';
import { messageIdOf } from './records';

/** A text with the inputs of its id, which prove who has written it and when. The words are the publisher's claim. */
export interface PublishedText {
  readonly author: Address;
  readonly ts: Time;
  readonly digest: string;
  readonly text: string;
  readonly extensions: Extensions;
}

/** A response with its original author and times. */
export interface PublishedResponse extends Answer {
  readonly id: MessageId;
  readonly author: Address;
  readonly ts: Time;
  readonly hlc: string;
}

export interface PublicationContent {
  readonly target: MessageId;
  /** The target. Absent if the publisher only repeats her own responses. */
  readonly original?: PublishedText | undefined;
  /** The hash of the content that the responses refer to. */
  readonly hash: string;
  readonly responses: readonly PublishedResponse[];
}

const encodeText = ({ author, ts, digest, text, extensions }: PublishedText): Uint8Array =>
  concat(unhex(author), uint(ts, 6), unhex(digest), sized(utf8(text)), sized(unbase64(extensions)));

export const encodePublishedResponse = (response: PublishedResponse): Uint8Array => {
  const { id, author, ts, hlc, kind, subKey, payload, text = '' } = response;
  const fields = [unhex(subKey), unhex(payload), utf8(text)].map(sized);
  return concat(unhex(id), unhex(author), uint(ts, 6), uint(hlc, 8), uint(kind, 1), ...fields);
};

export const encodePublication = ({ target, original, hash, responses }: PublicationContent): Uint8Array =>
  concat(
    uint(original ? 1 : 0, 1),
    original ? encodeText(original) : unhex(target),
    unhex(hash),
    ...responses.map(encodePublishedResponse),
  );

const readText = (reader: Reader): PublishedText => ({
  author: `0x${hex(reader.take(20))}`,
  ts: reader.uint(6),
  digest: hex(reader.take(32)),
  text: fromUtf8(reader.sized()),
  extensions: base64(reader.sized()),
});

const readResponse = (reader: Reader): PublishedResponse => ({
  id: hex(reader.take(32)),
  author: `0x${hex(reader.take(20))}`,
  ts: reader.uint(6),
  hlc: String(BigInt(`0x${hex(reader.take(8))}`)),
  kind: reader.uint(1),
  subKey: hex(reader.sized()),
  payload: hex(reader.sized()),
  text: fromUtf8(reader.sized()),
});

/** Returns undefined if the bytes are malformed. */
export function decodePublication(control: Uint8Array): PublicationContent | undefined {
  try {
    const reader = new Reader(control);
    const form = reader.uint(1);
    if (form > 1) return undefined;
    const original = form === 1 ? readText(reader) : undefined;
    const target = original ? messageIdOf(original.author, original.ts, unhex(original.digest)) : hex(reader.take(32));
    const hash = hex(reader.take(32));
    const responses: PublishedResponse[] = [];
    while (reader.left > 0) responses.push(readResponse(reader));
    return { target, original, hash, responses };
  } catch (e) {
    if (e instanceof Malformed) return undefined;
    throw e;
  }
}
