/** Records that name Alice as their author, and are valid except for the signature. Without a node. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { signal } from '@preact/signals';
import { base64, unhex } from 'engine/base/bytes';
import { GRANT, TEXT } from 'engine/protocol/content';
import type { StoredKey } from 'engine/protocol/e2ee/key-rules';
import {
  dialogId,
  groupId,
  hlcAt,
  messageId,
  opContent,
  opId,
  type RecordKind,
  signingString,
} from 'engine/protocol/records';
import { keySigner, newPrivateKey, type Signer } from 'engine/protocol/signing';
import { checkMessage, checkOp, type WireMessage, type WireOp } from 'engine/protocol/wire';
import { GrantReader } from 'engine/sync/e2ee/grant-reader';
import type { KeyStore } from 'engine/sync/e2ee/key-store';
import { contentOfRecord, type Fields } from 'engine/sync/post';
import type { Session } from 'engine/sync/session';
import { env, random } from '../../support/environment';
import { vectors } from '../../support/vectors';

const protocol = vectors('protocol-v1');
const e2ee = vectors('e2ee');
const alice = keySigner(unhex(protocol.keys[0].private));
const mallory = keySigner(newPrivateKey(random));

const AUTHOR = alice.address;
const BOB = protocol.keys[1].address;
const DIALOG = dialogId(AUTHOR, BOB);
const NONCE = '1'.repeat(32);
const GROUP = groupId(AUTHOR, 'group', NONCE);
const TS = env.now();

async function signedBy(signer: Signer, record: RecordKind, content: Uint8Array) {
  const origin = protocol.node.peer_id;
  const signature = await signer.sign(signingString({ record, content }, AUTHOR, TS, origin));
  return { author: AUTHOR, ts: TS, hlc: hlcAt(TS), origin, ...signature };
}

async function messageToBob(signer: Signer, fields: Fields): Promise<WireMessage> {
  const content = contentOfRecord({ id: DIALOG, kind: 'dm', peer: BOB }, fields);
  return {
    ...fields,
    ...(await signedBy(signer, 'message', content)),
    msg_id: messageId(AUTHOR, TS, content),
    chat_id: DIALOG,
    kind: 'dm',
    peer: BOB,
    control: base64(fields.control),
  };
}

async function createOp(signer: Signer): Promise<WireOp> {
  const fields = { op: 'create', target: AUTHOR, role: 'admin', kind: 'group', nonce: NONCE } as const;
  const content = opContent(GROUP, fields);
  return { ...fields, ...(await signedBy(signer, 'member', content)), op_id: opId(AUTHOR, TS, content) };
}

/** Bob's grant reader, and the keys that it has stored. */
function bobsReader() {
  const { secret } = e2ee.users.find((user: any) => user.name === 'bob');
  const account = { at: () => signal({ secret }) };
  const session = { self: BOB, env, store: { tables: { account } } } as unknown as Session;
  const stored: string[] = [];
  const add = async (_chat: string, keys: readonly StoredKey[]) => void stored.push(...keys.map(({ key }) => key));
  return { reader: new GrantReader(session, { add } as unknown as KeyStore), stored };
}

test('a forged message is refused', async () => {
  const fields = { msg_type: TEXT, text: 'pay 50', control: new Uint8Array() };
  const forged = await messageToBob(mallory, fields);

  assert.throws(() => checkMessage(forged, BOB), /signature/);
  checkMessage(await messageToBob(alice, fields), BOB);
});

test('a forged op is refused', async () => {
  const forged = await createOp(mallory);

  assert.throws(() => checkOp(forged, GROUP), /signature/);
  checkOp(await createOp(alice), GROUP);
});

test('a forged grant gives no key, and does not suppress the genuine one', async () => {
  const grant = e2ee.grants.find((vector: any) => vector.chat === DIALOG);
  const fields = { msg_type: GRANT, text: '', control: unhex(grant.control), to: [AUTHOR, BOB] };
  const chat = { id: DIALOG, kind: 'dm', peer: AUTHOR } as const;
  const { reader, stored } = bobsReader();

  await reader.take(chat, [await messageToBob(mallory, fields)]);
  assert.deepEqual(stored, []);

  await reader.take(chat, [await messageToBob(alice, fields)]);
  assert.deepEqual(stored, grant.keys);
});
