/** Checks whether a message of the user is replicated to a second node. */
import type { Copies, MessageId } from '../../model';
import { tolerate } from '../base/errors';
import { pathOf, timeOf } from '../protocol/records';
import type { WireMessage } from '../protocol/wire';
import type { Chat } from '../store/documents';
import { hasCode } from './node/api';
import type { Session } from './session';

/**
 * Repeats the write of a sent message with `wait=replicated`. The signed bytes come from the node, so the client
 * neither keeps them nor signs a record here. Sending itself never waits for a second node.
 */
export async function copiesOf({ api }: Session, chat: Chat, id: MessageId, hlc: string): Promise<Copies> {
  const path = `${pathOf(chat)}/messages`;
  const period = `from_ts=${timeOf(hlc)}&to_ts=${timeOf(hlc) + 1}`;
  const { messages } = await api.get<{ messages: WireMessage[] }>(`${path}?${period}`);
  const found = messages.find(({ msg_id }) => msg_id === id);
  // The node may store the message under another HLC timestamp.
  if (!found)
    return api.get(`/records/${id}`).then(
      () => 'unknown',
      e => (hasCode(e, 'not_found') ? 'missing' : tolerate(api.env, 'unknown')(e)),
    );
  const { msg_type, text, control, until, ts, origin: node, sig, sig_version } = found;
  const body = JSON.stringify({ msg_type, text, control: control || undefined, until });
  const write = { method: 'POST', path: `${path}?wait=replicated`, body, ts, node, sig, sig_version } as const;
  return (await api.write<{ status: string }>(write)).status === 'replicated' ? 'replicated' : 'unknown';
}
