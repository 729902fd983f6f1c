/**
 * Deletes and restores on the wire. Both are unencrypted and have the directive `erases`, so they need no chat key, an
 * account deletion spares them, and any admin can re-upload them.
 */
import { type Delete, DELETE, encodeContent, type Fields, type Restore, RESTORE } from './content';
import { findItem, Item } from './items';
import { MAX_NAMED } from './records';
import { controlOf, type WireMessage } from './wire';

/** The only id in the `erases` of a restore, which must erase nothing. */
const NO_MESSAGE = '0'.repeat(64);

export const isErasure = (content: { readonly type: number }): content is Delete | Restore =>
  content.type === DELETE || content.type === RESTORE;

/** @param attempts the ids of other attempts to send the targets, which a delete names too */
export function encodeErasure(content: Delete | Restore, attempts: readonly string[]) {
  const isRestore = content.type === RESTORE;
  const { type, text, control } = encodeContent(isRestore ? content : { ...content, targets: [] });
  const erases = isRestore ? [NO_MESSAGE] : [...new Set([...content.targets, ...attempts])].slice(0, MAX_NAMED).sort();
  return { msg_type: type, text, control, erases };
}

/** Decodes a message with `erases`. One that names a message is a delete, whatever its type, since nodes obey it. */
export function decodeErasure(wire: WireMessage, erases: readonly string[]): Fields {
  const control = controlOf(wire);
  if (wire.msg_type === RESTORE && erases.every(id => id === NO_MESSAGE)) return { type: RESTORE, text: '', control };
  return encodeContent({ type: DELETE, targets: erases, isCopy: findItem(control, Item.forwarded, 0) !== undefined });
}
