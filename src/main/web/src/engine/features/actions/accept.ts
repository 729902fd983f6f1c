/** Moves a conversation to the list of those that the user has accepted. */
import type { Address, ChatId } from '../../../model';

import { hlcAt, laterHlc } from '../../protocol/records';
import { acceptingPosition } from '../../store/chat-state';
import type { Chats } from '../../sync/chats';
import type { Session } from '../../sync/session';

export interface AcceptParts {
  readonly session: Session;
  readonly chats: Chats;
}

const markAccepted = ({ store }: Session, id: ChatId): Promise<unknown> =>
  store.tables.chat.change(id, old => old && { ...old, accepted: true, unlisted: false });

/** Creates the dialog with somebody, unless it exists. */
export async function acceptDialog({ session, chats }: AcceptParts, address: Address): Promise<ChatId> {
  const { id } = await chats.dialog(address);
  await markAccepted(session, id);
  return id;
}

/**
 * Sends a read position, so that the chat is accepted on all devices.
 * @param position defaults to the end of the chat
 */
export async function acceptChat({ session, chats }: AcceptParts, id: ChatId, position?: string): Promise<void> {
  await markAccepted(session, id);
  const chat = session.store.tables.chat.at(id).peek();
  await chats.moveTo(
    id,
    laterHlc(position ?? chat?.last?.hlc ?? hlcAt(session.env.now()), chat?.rejoined ? acceptingPosition(chat) : '0'),
    true,
  );
  session.background(chats.sendReadReceipts());
}
