// Continues the JavaScript program of docs/build/client.md: append this file to it.
// It also needs: npm install @noble/ciphers hpke @panva/hpke-noble

// --- Read long lists page by page ---

async function* pages(key, path) {
  for (let page, after = ''; page?.next !== null; after = `&after=${page.next}`) {
    page = await call(key, 'GET', path + after);
    yield page;
  }
}

for (const text of ['second', 'third']) await send(alice, addressOf(bob), text);
for await (const page of pages(alice, `/dialogs/${addressOf(bob)}/messages?limit=2`)) {
  console.log(page.messages.map(message => message.text));
}

// --- Send again after a failure ---

/** Waits before the next attempt, if one can help. */
async function pause(error) {
  if (error?.status && ![429, 503].includes(error.status)) throw error;
  await new Promise(passed => setTimeout(passed, 1000 * (error?.wait ?? 1)));
}

async function deliver(from, peer, text, ts = Date.now()) {
  for (;;) {
    try {
      return await send(from, peer, text, ts);
    } catch (error) {
      await pause(error);
    }
  }
}

const once = Date.now();
for (const time of [once, once]) {
  console.log((await deliver(alice, addressOf(bob), 'only once', time)).status);
}

// --- Get live events ---

async function* events(key, after = '') {
  for (;;) {
    try {
      const answer = await open(key, 'GET', '/events' + (after && `?after=${after}`));
      let text = '';
      for await (const part of answer.body.pipeThrough(new TextDecoderStream())) {
        const blocks = (text + part).split('\n\n');
        text = blocks.pop();
        for (const block of blocks) {
          const field = name => block.match(new RegExp(`^${name}: (.*)`, 'm'))?.[1];
          after = field('id') ?? after;
          const event = field('event');
          if (event) yield { after, event, data: JSON.parse(field('data')) };
        }
      }
      await pause();
    } catch (error) {
      await pause(error);
    }
  }
}

for await (const { event, data } of events(bob)) {
  console.log(event, data.text ?? '');
  if (event === 'ready') await send(alice, addressOf(bob), 'are you there?');
  if (data.text === 'are you there?') break;
}

// --- Encrypt a message ---

import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import * as noble from '@panva/hpke-noble';
import { CipherSuite } from 'hpke';

const hpke = new CipherSuite(
  noble.KEM_MLKEM768_X25519, noble.KDF_HKDF_SHA256, noble.AEAD_ChaCha20Poly1305);
const none = new Uint8Array();
const derive = (salt, secret, purpose, parts, length) =>
  hkdf(sha256, secret, salt, join(utf8(`parley-e2ee-1 ${purpose}\0`), parts), length);
const [from, to] = [addressOf(alice), addressOf(bob)];

function sendControl(type, control, fields = {}, directive = none) {
  const bytes = content({ chat, kind: 0, peer: to, type, text: '', control });
  const body = { text: '', msg_type: type, control: Buffer.from(control).toString('base64'), ...fields };
  return call(alice, 'POST', `/dialogs/${to}/messages`, body, ['message', join(bytes, directive)]);
}

function cipher(key, head) {
  const once = derive(head.slice(36), key, 'message', join(chat, unhex(from)), 44);
  return chacha20poly1305(once.slice(0, 32), once.slice(32), head);
}

/** Polls for another user's write, which one's own tokens do not cover. */
async function waitFor(key, path, isComplete = () => true) {
  for (;;) {
    const answer = await call(key, 'GET', path).catch(error => {
      if (![403, 404].includes(error.status)) throw error;   // an unknown link, or identity
    });
    if (answer && isComplete(answer)) return answer;
    await new Promise(passed => setTimeout(passed, 100));
  }
}

// Bob publishes a public key. A real client derives it from the recovery words.
const bobsKeys = await hpke.GenerateKeyPair();
await publish(bob, item(128, await hpke.SerializePublicKey(bobsKeys.publicKey)));

// Alice grants him a new key. Its state is zeros here, so he will not write with it.
const published = await waitFor(alice, `/identity/${to}`);
const blob = base64(published.blob);
if (!isSigned(published, to, 'identity', sized(blob))) throw new Error('forged');
const chatKey = join(new Uint8Array(32), uint(Date.now(), 8), uint(0, 1), randomBytes(32));
const seen = uint(0, 1);
const info = blake3(join(utf8('parley/grant/1\0'), chat, unhex(from), unhex(to), seen));
const box = await hpke.Seal(await hpke.DeserializePublicKey(blob.slice(6)), chatKey, { info });
const grant = join(seen, sized(join(box.encapsulatedSecret, box.ciphertext)));
await sendControl(17, grant, { to: [to] }, join(unhex('0101'), unhex(to)));

// She sends her text, padded to 64 bytes.
const head = join(unhex('e2e10200'), derive(none, chatKey, 'id', chat, 32), randomBytes(16));
const inner = join(uint(0, 1), sized(utf8('for your eyes only')), new Uint8Array(64)).slice(0, 64);
await sendControl(0, join(head, cipher(chatKey, head).encrypt(inner)));

// Bob opens the grant, and then the text.
async function newest(query, type) {
  const isComplete = ({ messages: [m] }) => m?.msg_type === type && m.control;
  const { messages } = await waitFor(bob, `/dialogs/${from}/messages?${query}`, isComplete);
  return base64(messages[0].control);
}
const [granted, received] = [await newest(`to=${to}`, 17), await newest('limit=1', 0)];
const bobsCopy = await hpke.Open(bobsKeys, granted.slice(5, 1125), granted.slice(1125), { info });
const opened = cipher(bobsCopy, received.slice(0, 52)).decrypt(received.slice(52));
console.log(new TextDecoder().decode(opened.slice(5, 5 + Number('0x' + hex(opened.slice(1, 5))))));

// --- Let people in by a link ---

const groupPath = `/groups/${hex(group)}`;
const opSig = (key, ts, change) => ({ kind: 'group', ts, sig: sign(key, ts, 'RECORD', 'member', change) });

// Alice makes the link: form 2, a secret, and the beginning of the group's id.
const code = join(uint(2, 1), randomBytes(16), group.slice(0, 16));
const linkKey = hash('parley/link/1', code);
const { heads } = await call(alice, 'GET', groupPath + '/members');
const terms = join(uint(2, 1), uint(4, 2), uint(1, 4));      // term 2, 4 bytes: one use
const invite = join(change({ target: addressOf(linkKey), op: 1, role: 2, prev: heads }), terms);
await call(alice, 'POST', groupPath + '/ops', { ops: [
  { op: 'add', target: addressOf(linkKey), role: 'invitation', prev: heads,
    terms: Buffer.from(terms).toString('base64'), ...opSig(alice, Date.now(), invite) }] });
console.log(url + '/#join=' + Buffer.from(code).toString('base64url'));

// Carol has the code from the link, and so its key.
const carol = randomBytes(32);
const lead = hex(code.slice(17));
const { group: offer } = await waitFor(linkKey, '/invitation?group=' + lead);
if (!offer.chat_id.startsWith(lead)) throw new Error('this is another group');
written.set(carol, ['member.' + offer.op_id]);               // a token may name anybody's op
const enter = change({ target: addressOf(carol), op: 1, role: 0, prev: [offer.op_id] });
await call(carol, 'POST', '/join', { invitation: addressOf(linkKey), ops: [
  { chat_id: offer.chat_id, role: 'member', prev: [offer.op_id],
    ...opSig(linkKey, Date.now(), enter) }] });
console.log('Carol joined', (await call(carol, 'GET', groupPath + '/members')).title);
