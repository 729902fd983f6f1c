import { test } from 'node:test';
import { expect } from '../expect.mjs';
import { applyLook, LOOKS, splitWords } from '../looks.mjs';
import { goTo } from '../screens/steps.mjs';
import { visit } from './visit.mjs';

test('with large German text on a small phone, names keep their room and words stay whole', () =>
  visit('', { phone: true }, async page => {
    await applyLook(page, LOOKS['small-german-large-text']);
    const name = page.locator('.chat-row', { hasText: 'Ada Ferreira' }).locator('.person-name').first();
    await expect.poll(async () => (await name.boundingBox()).width).toBeGreaterThanOrEqual(160);
    await expect.poll(() => splitWords(page)).toStrictEqual([]);
    await goTo({ at: 'settings' })(page);
    await expect.poll(() => splitWords(page)).toStrictEqual([]);
  }));
