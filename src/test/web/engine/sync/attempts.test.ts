/** Before a message is signed again, the device asks the node about every earlier attempt. */
import assert from 'node:assert/strict';
import { after, test, type TestContext } from 'node:test';
import { Database } from 'engine/store/database';
import { signedCopyOf } from 'engine/store/signed';
import type { MessageId, Parley } from 'model';
import { env } from '../../support/environment';
import { admin, allRecords, colleague, intercept, reopened } from '../../support/key-stories';
import { addressOf, closeAll, databaseOf, openGroup, say, texts } from '../../support/people';
import { idle, until } from '../../support/wait.mjs';

after(closeAll);

const stale = () =>
  Response.json(
    { code: 'stale_timestamp', detail: 'too old' },
    { status: 401, headers: { 'WWW-Authenticate': 'Parley' } },
  );

async function canReupload(one: Parley, id: MessageId): Promise<boolean> {
  const db = await Database.open(env, databaseOf(one), () => undefined);
  return (await signedCopyOf(db, id).finally(() => db.close())) !== undefined;
}

function filterEvents(stream: Response, passes: (event: string) => boolean): Response {
  let rest = '';
  const filter = new TransformStream<string, string>({
    transform(chunk, output) {
      const events = (rest + chunk).split('\n\n');
      rest = events.pop()!;
      for (const event of events.filter(passes)) output.enqueue(`${event}\n\n`);
    },
  });
  const body = stream.body!.pipeThrough(new TextDecoderStream()).pipeThrough(filter);
  return new Response(body.pipeThrough(new TextEncoderStream()), stream);
}

/**
 * Returns a user's browser in a new group. After `delay`, it gets no events of that group, and each attempt is refused as too old.
 * The first attempt reaches the node while the second is on its way, and the next question about them is not answered.
 */
async function withLateAttempt(context: TestContext) {
  const before = await colleague('Ada');
  const id = await admin.groups.create('group', 'Club', [addressOf(before)]);
  const attempts = new Map<string, () => Promise<Response>>();
  let [isDelayed, isUnanswered] = [false, false];
  intercept(context, addressOf(before), async ({ method, path, body }, send) => {
    if (path.startsWith('/events')) return filterEvents(await send(), event => !(isDelayed && event.includes(id)));
    if (path === '/records/missing' && isUnanswered) {
      isUnanswered = false;
      return Response.json({ code: 'overloaded', detail: 'busy' }, { status: 503 });
    }
    if (!isDelayed || method !== 'POST' || path !== `/groups/${id}/messages`) return send();
    const { control } = JSON.parse(body);
    if (attempts.has(control)) return stale();
    attempts.set(control, send);
    if (attempts.size > 2) return send();
    if (attempts.size === 2) isUnanswered = (await [...attempts.values()][0]!()).ok;
    return stale();
  });
  const ada = await reopened(before);
  const chat = await openGroup(ada, id);
  await say(chat, 'first');
  await idle(ada);
  return { ada, chat, attempts, delay: () => (isDelayed = true) };
}

test('a text whose first attempt arrives late is not encrypted a third time, and is kept for re-upload', async context => {
  const { ada, chat, attempts, delay } = await withLateAttempt(context);
  delay();

  await say(chat, 'second');

  const records = await allRecords(chat.id);
  assert.deepEqual([attempts.size, records.length], [2, 2]);
  await until(() => texts(chat).at(-1) === 'second', 'the stored text');
  assert.ok(await canReupload(ada, records[0]!.msg_id));
});

test('an edit whose first attempt arrives late is not encrypted a third time, and is kept for re-upload', async context => {
  const { ada, chat, attempts, delay } = await withLateAttempt(context);
  delay();

  await chat.edit(chat.messages.value.at(-1)!.id, { text: 'edited' });

  await until(async () => (await allRecords(chat.id)).length > 1, 'the edit');
  const [edit] = await allRecords(chat.id);
  await until(() => canReupload(ada, edit!.msg_id), 'the signed copy');
  assert.equal(attempts.size, 2);
});
