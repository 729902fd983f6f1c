/** Fills a node with the encrypted dialogs of one user, without a browser. */
import { Api } from 'engine/node/api';
import { base64 } from 'engine/bytes';
import { inboxKey, type InboxKey, type UserSecret } from 'engine/e2ee/keys';
import { pairKey, pairSource, seal } from 'engine/e2ee/sealed';
import { encodeIdentity, withName } from 'engine/identity';
import { firstSecret, newEntropy, signingKey, wordsOf } from 'engine/keys/words';
import { dialogId, identityContent, messageContent } from 'engine/records';
import { keySigner, newPrivateKey } from 'engine/signing';
import { env, random } from './environment';

export interface Writer {
  readonly api: Api;
  readonly inbox: InboxKey;
}

const publish = (node: string, key: Uint8Array, secret: Uint8Array, name: string) =>
  announce(new Api(env, node, keySigner(key)), { epoch: 1, secret }, name);

/** Publishes an identity with the key of this secret. */
export async function announce(api: Api, secret: UserSecret, name: string): Promise<Writer> {
  const inbox = inboxKey(secret);
  const blob = encodeIdentity(withName({ epoch: secret.epoch, key: inbox.public, items: [] }, name));
  await api.write(await api.prepare('PUT', '/identity', { blob: base64(blob) }, 'identity', identityContent(blob)));
  return { api, inbox };
}

/** Returns a function that sends an encrypted text, or any other content. */
export function sender(from: Writer, to: Writer) {
  const [author, peer] = [from.api.signer.address, to.api.signer.address];
  const context = { chat: dialogId(author, peer), author, dialog: true };
  const key = pairKey(from.inbox, from.inbox.public, to.inbox.public, context);
  return async (text: string, type = 0, bytes: Uint8Array = new Uint8Array()): Promise<unknown> => {
    const control = seal(
      key,
      pairSource(from.inbox.public, to.inbox.public),
      context,
      { type, text, control: bytes },
      random,
    );
    const content = messageContent({ chat_id: context.chat, kind: 'dm', peer, msg_type: 0, text: '', control });
    return from.api.write(
      await from.api.prepare(
        'POST',
        `/dialogs/${peer}/messages`,
        { text: '', control: base64(control) },
        'message',
        content,
      ),
    );
  };
}

/**
 * The user begins each dialog. Then "Friend 7" writes until "Message 20 of dialog 7" is the last, if `messages` is 20.
 */
export async function fill(node: string, dialogs: number, messages: number) {
  const entropy = newEntropy(random);
  const user = await publish(node, await signingKey(entropy), firstSecret(entropy), 'Ada');
  const friends: Writer[] = [];
  for (let dialog = 1; dialog <= dialogs; dialog++) {
    const friend = await publish(node, newPrivateKey(random), random(32), `Friend ${dialog}`);
    await sender(user, friend)(`Message 1 of dialog ${dialog}`);
    const send = sender(friend, user);
    await Promise.all(Array.from({ length: messages - 2 }, (_, i) => send(`Message ${i + 2} of dialog ${dialog}`)));
    await send(`Message ${messages} of dialog ${dialog}`);
    friends.push(friend);
  }
  return { user, friends, words: wordsOf(entropy) };
}
