/** Signs the record of a message, and posts it. */
import type { Time } from '../../model';
import { base64 } from '../base/bytes';
import { type MessageFields, messageContent, messageId, pathOf } from '../protocol/records';
import type { Session } from './session';
import type { ChatAddress, Conditions, SignedMessage } from '../store/documents';

export type Fields = Omit<MessageFields, 'chat_id' | 'kind' | 'peer'>;

export const contentOfRecord = ({ id, kind, peer }: ChatAddress, fields: Fields): Uint8Array =>
  messageContent({ ...fields, chat_id: id, kind, peer });

/** @param replacedTs it is signed later than this */
export async function signMessage(
  { api, self }: Session,
  chat: ChatAddress,
  fields: Fields,
  replacedTs: Time = 0,
): Promise<SignedMessage> {
  const content = contentOfRecord(chat, fields);
  const body = { ...fields, control: fields.control.length > 0 ? base64(fields.control) : undefined };
  const write = await api.prepare('POST', `${pathOf(chat)}/messages`, body, 'message', content, replacedTs);
  return { write, id: messageId(self, write.ts, content) };
}

/** Returns the message's hlc. The conditions are not signed, so the same message can be sent with newer ones. */
export async function postMessage(
  { api }: Session,
  { write }: SignedMessage,
  conditions?: Conditions,
): Promise<string> {
  const body = JSON.stringify({ ...JSON.parse(write.body), if: conditions });
  return (await api.write<{ hlc: string }>({ ...write, body })).hlc;
}
