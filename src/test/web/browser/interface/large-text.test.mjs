import assert from 'node:assert/strict';
import { test } from 'node:test';
import { applyLook, LOOKS, splitWords } from '../looks.mjs';
import { goTo } from '../screens/steps.mjs';
import { visit } from './visit.mjs';

test('with large German text on a small phone, names keep their room and words stay whole', () =>
  visit('', { phone: true, reducedMotion: 'reduce' }, async page => {
    await applyLook(page, LOOKS['small-german-large-text']);
    const name = await page
      .locator('.chat-row', { hasText: 'Ada Ferreira' })
      .locator('.person-name')
      .first()
      .boundingBox();
    assert.ok(name.width >= 160, `${name.width} px`);
    assert.deepEqual(await splitWords(page), []);
    await goTo({ at: 'settings' })(page);
    assert.deepEqual(await splitWords(page), []);
  }));
