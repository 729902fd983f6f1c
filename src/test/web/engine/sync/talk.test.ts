import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { closeAll, dialog, person, texts } from '../../support/people';
import { eventually, idle, until } from '../../support/wait.mjs';

after(closeAll);

test('two people exchange encrypted messages live', async () => {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const chat = await dialog(ada, ben);
  await until(() => chat.conversation.value.encryption.state === 'encrypted', 'Ben has a key');
  await chat.send({ text: 'hello, wörld 👋' });

  await until(() => ben.requests.value[0]?.last, 'the message');
  await eventually(() =>
    assert.deepEqual(ben.requests.value[0]!.last!.content, { type: 'text', text: 'hello, wörld 👋' }),
  );
  await until(() => ben.requests.value[0]!.peer!.name === 'Ada', 'the name');

  const answer = await dialog(ben, ada);
  await eventually(() => assert.deepEqual(texts(answer), ['hello, wörld 👋']));
  assert.ok(answer.messages.value[0]!.encrypted);
  await answer.send({ text: 'good' });
  await until(() => texts(chat).length === 2, 'the answer');
  await eventually(() => assert.deepEqual(texts(chat), ['hello, wörld 👋', 'good']));

  answer.markRead(answer.messages.value[0]!.id);
  await until(() => chat.messages.value[0]!.delivery?.state === 'read', 'that Ben has read it');
  await idle(ada, ben);
});

test('a read time is shown only for the newest message that was read, and own messages do not change it', async () => {
  const [ada, ben] = await Promise.all([person('Ada'), person('Ben')]);
  const [atAda, atBen] = [await dialog(ada, ben), await dialog(ben, ada)];
  await atAda.send({ text: 'one' });
  await atAda.send({ text: 'two' });
  await until(() => texts(atBen).includes('two'), 'both messages');
  await atBen.send({ text: 'answer' });
  await until(() => atBen.messages.value[2]?.delivery?.state === 'sent', 'that the answer is sent');

  atBen.markRead(atBen.messages.value[2]!.id);

  await until(() => atAda.messages.value[1]!.delivery?.state === 'read', 'that Ben has read both');
  await eventually(() => {
    const hasTime = atAda.messages.value
      .slice(0, 2)
      .map(({ delivery }) => delivery?.state === 'read' && delivery.time !== undefined);
    assert.deepEqual(hasTime, [false, true]);
  });
});
