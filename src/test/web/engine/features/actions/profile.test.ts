import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { base64, concat, uint } from 'engine/base/bytes';
import {
  encodeIdentity,
  NO_IDENTITY,
  nameOf,
  parseIdentity,
  pictureOf,
  withName,
  withPicture,
} from 'engine/protocol/identity';
import { pictureUrl } from 'engine/protocol/profile-picture';
import { FRESH_MS } from 'engine/sync/people';
import {
  addressOf,
  closeAll,
  dialog,
  environmentOf,
  openGroup,
  person,
  rowOf,
  say,
  texts,
} from '../../../support/people';
import { eventually, idle, until } from '../../../support/wait.mjs';

after(closeAll);

const latin1 = (text: string): Uint8Array => Uint8Array.from(text, char => char.charCodeAt(0));
const png = (width: number, height: number, rest: string): Uint8Array =>
  concat(latin1('\x89PNG\r\n\x1a\n\0\0\0\rIHDR'), uint(width, 4), uint(height, 4), latin1(rest));

const PICTURE = png(512, 512, 'x'.repeat(4_072));
const URL = `data:image/png;base64,${base64(PICTURE)}`;

test('hostile pictures reach no decoder, and the name beside them stays', () => {
  const hostile = [
    png(513, 1, ''),
    png(30_000, 30_000, ''),
    png(16, 16, 'x'.repeat(4_073)),
    png(16, 16, 'acTL'),
    latin1('GIF89a\x01\0\x01\0\0\0\0;'),
    latin1('RIFF\x16\0\0\0WEBPVP8X\n\0\0\0\x02\0\0\0\x01\0\0\x01\0\0'),
    latin1('<svg xmlns="http://www.w3.org/2000/svg" onload="alert(1)"/>'),
    latin1('\x89PNG\r\n\x1a\n'),
  ];
  for (const picture of hostile) {
    const identity = parseIdentity(encodeIdentity(withPicture(withName(NO_IDENTITY, 'Eve'), picture)));
    assert.deepEqual([nameOf(identity), pictureUrl(pictureOf(identity))], ['Eve', undefined]);
  }
});

test('pictures and typing are for accepted chats, and typing ends with the message', async () => {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  await ada.account.setPicture(PICTURE);
  await ada.account.rename('Ada F');
  assert.equal(ada.me.value!.picture, URL);
  const atAda = await dialog(ada, ben);
  await say(atAda, 'hello');
  const group = await ada.groups.create('group', 'Tea', [addressOf(ben)]);
  await ada.groups.setPicture(group, PICTURE);
  await ada.groups.rename(group, 'Coffee');
  await until(() => rowOf(ben, atAda.id)?.peer?.name && rowOf(ben, group)?.title === 'Coffee', 'the requests');
  assert.deepEqual([rowOf(ben, atAda.id)!.peer!.picture, rowOf(ben, group)!.picture], [undefined, undefined]);

  await ben.people.accept(atAda.id);
  await until(() => rowOf(ben, atAda.id)!.peer!.picture === URL && rowOf(ben, group)!.picture === URL, 'the pictures');

  const atBen = await dialog(ben, ada);
  await say(atBen, 'yes');
  atAda.typed();
  await until(() => atBen.typing.value[0]?.name === 'Ada F' && rowOf(ben, atAda.id)!.typing, 'that Ada is typing');
  ben.change({ tellReads: false });
  await until(() => !ben.settings.value.tellReads, 'the setting');
  assert.equal(atBen.typing.value.length, 0);
  ben.change({ tellReads: true });
  await until(() => ben.settings.value.tellReads, 'the setting');
  await say(atAda, 'there');
  await until(() => texts(atBen).includes('there'), 'the message');
  assert.equal(atBen.typing.value.length, 0);

  await ben.people.block(addressOf(ada));
  assert.equal(ben.blocked.value[0]!.picture, undefined);
});

test('a group says who is typing, and who has changed or removed its picture', async () => {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const group = await ada.groups.create('group', 'Tea', [addressOf(ben)]);
  const atBen = await openGroup(ben, group);
  await say(atBen, 'hello');
  // A text that arrives while the chat is opening leaves it unknown whether there are earlier ones.
  await until(() => rowOf(ada, group)?.last?.content.type === 'text', 'the text');
  const atAda = await openGroup(ada, group);
  atAda.typed();
  await until(() => atBen.typing.value[0]?.address === addressOf(ada), 'that Ada is typing');

  await ada.groups.setPicture(group, PICTURE);
  await ada.groups.rename(group, 'Coffee');
  await ada.groups.setPicture(group, undefined);
  await assert.rejects(ada.groups.setPicture(group, png(513, 1, '')));
  await until(() => atAda.earlier.value === 'end', 'the messages');
  await eventually(() =>
    assert.deepEqual(
      atAda.messages.value.slice(-3).map(({ content }) => content),
      [
        { type: 'picture', removed: false },
        { type: 'title', title: 'Coffee' },
        { type: 'picture', removed: true },
      ],
    ),
  );
});

test('a new picture and name show with the next message, also in a group', async () => {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const group = await ada.groups.create('group', 'Tea', [addressOf(ben)]);
  const atAda = await openGroup(ada, group);
  await say(atAda, 'hello');
  await until(() => rowOf(ben, group)?.last?.author.name === 'Ada', 'the name');
  await ben.people.accept(group);
  await idle(ben);

  await ada.account.setPicture(PICTURE);
  await ada.account.rename('Ada F');
  environmentOf(ben).aheadMs = FRESH_MS;
  await say(atAda, 'look');
  await until(() => rowOf(ben, group)?.last?.author.name === 'Ada F', 'the new name');
  await until(() => rowOf(ben, group)!.last!.author.picture === URL, 'the picture');
});

test('a recreated group keeps its description, its picture and its timer', async () => {
  const ada = await person('Ada');
  const group = await ada.groups.create('group', 'Tea', []);
  await (await openGroup(ada, group)).setTimer(3_600);
  await ada.groups.setPicture(group, PICTURE);
  await ada.groups.setDescription(group, 'Tuesdays');

  const { conversation, description } = await openGroup(ada, await ada.groups.recreate(group, []));

  await eventually(() => assert.deepEqual([conversation.value.picture, conversation.value.timer], [URL, 3_600]));
  await until(() => description.value === 'Tuesdays', 'the description');
});
