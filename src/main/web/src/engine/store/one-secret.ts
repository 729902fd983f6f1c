/** Converts what an earlier version has stored, which had a chain of weekly secrets. The account and its history stay. */
import type { Account, Message, Preview } from './documents';
import type { Store } from './store';

/** The types of the messages that asked for keys and gave them. */
const KEY_MESSAGES = [2, 3];

type EarlierAccount = Account & { readonly secrets?: readonly { readonly secret: string }[] };

const isWaiting = ({ closed }: Message | Preview): boolean => ['waiting', 'no_key'].includes(closed ?? '');

/** Each step can be repeated after a crash. */
export function keepOneSecret(store: Store): Promise<void> {
  const { db, tables, tabs } = store;
  return tabs.exclusively('one-secret', async () => {
    // Another tab may have done it, and have stored new keys and messages since.
    if ('secrets' in (await db.get('account', 'me'))!.value) await convertDocuments(store);
    await tables.account.change('me', (old: EarlierAccount | undefined) => {
      const { secrets, ...account } = old!;
      return secrets ? { ...account, secret: secrets.at(-1)?.secret } : old;
    });
  });
}

async function convertDocuments({ db, tables }: Store): Promise<void> {
  await tables.keys.changeAll(new Map((await db.all('keys')).map(({ id }) => [id, () => undefined])));
  for (const { id, value } of await db.all('outgoing'))
    await tables.outgoing.change(id, () =>
      KEY_MESSAGES.includes(value.type) ? undefined : { ...value, signed: undefined, problem: undefined },
    );
  for (const { id, number, value } of await db.all('chat')) {
    const waiting = (await db.closedMessages(number)).filter(isWaiting);
    await db.withRows(number, async rows => {
      for (const message of waiting) await rows.put({ ...message, closed: 'unavailable' }, undefined);
    });
    const { last } = value;
    const kept = last && (isWaiting(last) ? { ...last, closed: 'unavailable' as const } : last);
    const isKeyMessage = last && !last.closed && KEY_MESSAGES.includes(last.type);
    await tables.chat.change(id, old => old && { ...old, given: undefined, last: isKeyMessage ? undefined : kept });
  }
}
