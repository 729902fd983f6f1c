import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import type { Chat } from 'engine/store/documents';
import { Drafts } from 'engine/store/drafts';
import type { Store } from 'engine/store/store';

const CHAT = 'chat';

/** A table of one chat, whose writes begin and commit in order, and only when the test says so. */
class SlowTable {
  private stored = {} as Chat;
  private readonly steps: (() => void)[] = [];

  get = (): Chat => this.stored;

  change(_: string, change: (old: Chat) => Chat): Promise<void> {
    return new Promise(resolve => {
      let changed: Chat;
      const commit = (): void => {
        this.stored = changed;
        resolve();
      };
      this.steps.push(() => (changed = change(this.stored)), commit);
    });
  }

  async step(): Promise<void> {
    this.steps.shift()?.();
    await setImmediate();
  }
}

test('a draft never loses a keystroke, however typing and slow writes interleave', async () => {
  const LENGTH = 10;
  for (let schedule = 0; schedule < 2 ** LENGTH; schedule++) {
    const chat = new SlowTable();
    const drafts = new Drafts({ tables: { chat }, db: { vault: {} } } as unknown as Store, AbortSignal.abort());
    let text = '';
    for (let turn = 0; turn < 2 * LENGTH; turn++) {
      if ((schedule >> turn) & 1) void drafts.save(CHAT, { text: (text += 'a'), mentions: [] });
      else await chat.step();
      assert.equal(drafts.of(CHAT).text, text, `schedule ${schedule}`);
    }
    assert.equal(chat.get().draft ?? '', text);
  }
});
