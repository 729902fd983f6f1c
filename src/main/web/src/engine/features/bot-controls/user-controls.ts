/** Sends presses and reads their answers. Both are ephemeral messages that are encrypted for one addressee. */
import { type Address, type ChatId, type MessageId, Refusal } from '../../../model';
import { uint, unhex, utf8 } from '../../base/bytes';
import { DAY } from '../../base/time';
import { openBox, sealBox } from '../../protocol/e2ee/hpke';
import { privateKeyOf } from '../../protocol/e2ee/keys';
import { contextBytes } from '../../protocol/e2ee/sealed';
import { hash } from '../../protocol/records';
import { checkMessage, controlOf, type WireMessage } from '../../protocol/wire';
import { identitiesOf, isPreconditionFailure } from '../../sync/e2ee/audiences';
import { problemOf } from '../../sync/node/problems';
import { identityOf } from '../../sync/people';
import { postMessage, signMessage } from '../../sync/post';
import type { UserContext } from '../feature';
import type { BotControls } from './api';
import { type BotAnswer, menuIn, parseAnswer } from './codecs';

const PRESS = 24;
const ANSWER = 25;
/** Every press has this length, so that nodes cannot tell the buttons apart. */
const PRESS_BYTES = 1_024;
const LISTEN_MS = 60_000;
/** Limits the records that are decrypted for one press. They include the answers to the user's other presses. */
const MAX_OPENED = 32;

/** The HPKE `info`. It binds a ciphertext to its author, so that nobody can post a copy as their own. */
const infoOf = (type: number, chat: ChatId, author: Address, to: Address): Uint8Array =>
  hash('parley/ephemeral/1', uint(type, 1), contextBytes({ chat, author }), unhex(to));

function encodePress(target: MessageId, data: string): Uint8Array {
  const padded = new Uint8Array(PRESS_BYTES).fill(0x20);
  padded.set(utf8(JSON.stringify({ target, data })));
  return padded;
}

export function botControls({ session, people, audiences, contents }: UserContext): BotControls {
  const { store, self, env } = session;

  async function openAnswer(wire: WireMessage, press: MessageId): Promise<BotAnswer | undefined> {
    checkMessage(wire, self);
    const secret = store.tables.account.at('me').peek()?.secret;
    const info = infoOf(ANSWER, wire.chat_id, wire.author, self);
    const plaintext = secret && (await openBox(privateKeyOf(unhex(secret)), info, controlOf(wire)));
    return plaintext ? parseAnswer(plaintext, press) : undefined;
  }

  function listen(chat: ChatId, bot: Address, press: MessageId, onAnswer: (answer: BotAnswer) => void): void {
    let opened = 0;
    const stop = store.onEphemeral(wire => {
      if (wire.msg_type !== ANSWER || wire.chat_id !== chat || wire.author !== bot || ++opened > MAX_OPENED) return;
      session.background(openAnswer(wire, press).then(answer => answer && onAnswer(answer)));
    });
    env.after(LISTEN_MS, stop);
  }

  async function post(id: ChatId, bot: Address, content: Uint8Array, onAnswer: (answer: BotAnswer) => void) {
    const chat = store.tables.chat.peekRequired(id);
    const publicKey = audiences.publicKeyOf(bot);
    if (!publicKey) throw new Refusal({ code: 'no_reader' });
    const identities = identitiesOf(session, [bot]);
    const control = await sealBox({ publicKey, info: infoOf(PRESS, id, self, bot), content });
    const signed = await signMessage(session, chat, {
      msg_type: PRESS,
      text: '',
      control,
      to: [bot],
      until: env.now() + DAY,
    });
    // The answer may overtake the node's response.
    listen(id, bot, signed.id, onAnswer);
    await postMessage(session, chat, signed, { identities });
  }

  const postWithCurrentKey: typeof post = async (chat, bot, content, onAnswer) => {
    try {
      await post(chat, bot, content, onAnswer);
    } catch (e) {
      if (!isPreconditionFailure(e)) throw e;
      // The bot has a new encryption key.
      await people.ask(bot, 0);
      await post(chat, bot, content, onAnswer);
    }
  };

  return {
    menuOf: (bot, isDialog) => menuIn(identityOf(store.tables.person.at(bot).value), isDialog),
    replyKeyboardsIn: (chat, bots) =>
      store.tables.chat.get(chat)?.replyKeyboards?.flatMap(({ id, author }) => (bots.includes(author) ? id : [])) ?? [],
    async load(chat, id) {
      const stored = await store.db.message(store.tables.chat.requiredNumber(chat), id);
      return stored && contents.message(chat, stored);
    },
    press: (chat, { id, author }, data, onAnswer) =>
      postWithCurrentKey(chat, author.address, encodePress(id, data), onAnswer).catch(e => {
        throw new Refusal(problemOf(env, e));
      }),
  };
}
