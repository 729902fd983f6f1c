/** Records with any date and any parents, as a modified client would sign them. */
import { hlcAt, messageId, opContent, type OpFields, opId } from 'engine/protocol/records';
import type { Api } from 'engine/sync/node/api';
import { contentOfRecord, type Fields } from 'engine/sync/post';
import type { ChatId } from 'model';

export async function signedOp(author: Api, chat: ChatId, op: OpFields, ts = Date.now()) {
  const { peer_id: origin } = await author.node();
  const content = opContent(chat, op);
  const { address } = author.signer;
  const signature = await author.sign({ record: 'member', content }, ts, origin);
  return {
    ...op,
    ...signature,
    chat_id: chat,
    op_id: opId(address, ts, content),
    author: address,
    origin,
    ts,
    hlc: hlcAt(ts),
  };
}

/** A group message without items, as a node lists it. */
export async function signedMessage(author: Api, chat: ChatId, fields: Fields, ts: number) {
  const { peer_id: origin } = await author.node();
  const content = contentOfRecord({ id: chat, kind: 'group' }, fields);
  const { address } = author.signer;
  const signature = await author.sign({ record: 'message', content }, ts, origin);
  return {
    ...fields,
    ...signature,
    control: undefined,
    chat_id: chat,
    kind: 'group',
    msg_id: messageId(address, ts, content),
    author: address,
    origin,
    ts,
    hlc: hlcAt(ts),
  };
}

/** Re-uploads an op, and returns its status or error code. */
export async function reupload(caller: Api, op: object): Promise<string> {
  const { results } = await caller.post<{ results: { status: string; code?: string }[] }>('/records', { ops: [op] });
  return results[0]!.code ?? results[0]!.status;
}
