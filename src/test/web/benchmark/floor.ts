/** The least that reading messages can cost. It runs in the browser. */
import type { ChatKey } from 'engine/protocol/e2ee/chat-key';
import { open, parse } from 'engine/protocol/e2ee/sealed';
import { checkMessage, controlOf, type WireMessage } from 'engine/protocol/wire';

/** Verifies and decrypts messages of a group, and does nothing else. */
export function verifyAndOpen(wires: readonly WireMessage[], keys: Record<string, ChatKey>): void {
  for (const wire of wires) {
    checkMessage(wire, wire.author);
    const sealed = parse(controlOf(wire));
    open(sealed, keys[sealed.keyId]!, { chat: wire.chat_id, author: wire.author });
  }
}
