/** A stand-in is the row of a text that this device has only from a publication. The text itself replaces it. */
import type { Address, MessageId } from '../../../model';
import { TEXT } from '../../protocol/content';
import { type ChatFacts, personOf } from '../../protocol/conversation/chat-facts';
import { bySignedTime } from '../../protocol/conversation/posted';
import { textPublishedBy } from '../../protocol/conversation/publications';
import { knownExtensions } from '../../protocol/extensions';
import { hlcAt } from '../../protocol/records';
import type { Change, Message } from '../documents';

/** Whether a row gives way to the decrypted message. */
export const isProvisional = ({ closed, publication }: Message): boolean => Boolean(closed ?? publication);

/** Returns whose signature this device has verified for a text's words, and therefore whose name it shows. */
export const signerOf = ({ author, publication }: Message): Address => publication?.author ?? author;

/** Builds a text with the words of its latest valid publication. Of their publishers, it names the author or else the first. */
export function standInFor(id: MessageId, changes: readonly Change[], facts: ChatFacts): Message | undefined {
  const valid = [...changes].sort(bySignedTime).flatMap(change => {
    const original = textPublishedBy(change, facts);
    return original ? { ...change, original } : [];
  });
  const original = valid.at(-1)?.original;
  const agreeing = valid.filter(
    one => one.original.text === original?.text && one.original.extensions === original.extensions,
  );
  const source =
    agreeing.findLast(one => personOf(facts, one.author) === personOf(facts, one.original.author)) ?? agreeing[0];
  if (!original || !source) return undefined;
  const { author, digest, text } = original;
  // A first attempt can be dated in the future, since no node needs to have accepted it.
  const ts = Math.min(original.ts, source.ts);
  const hlc = hlcAt(ts);
  const publication = { id: source.id, author: source.author, ts: source.ts, hlc: source.hlc };
  const control = knownExtensions(original) ?? '';
  return { id, author, ts, hlc, type: TEXT, text, control, encrypted: true, shared: true, digest, publication };
}
