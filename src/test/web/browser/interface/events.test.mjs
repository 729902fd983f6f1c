import { test } from 'node:test';
import { expect } from '../expect.mjs';
import { choose, messageMenu } from '../screens/chat.mjs';
import { replacedTraining, training } from '../screens/events.mjs';
import { see, steps } from '../screens/steps.mjs';
import { visit } from './visit.mjs';

const eventMenu = steps(training, messageMenu('Bring a towel'));

test('forwarding an event says that the copy is separate, and that later members will see it', () =>
  visit('', {}, steps(eventMenu, choose('Forward'), see(/separate event.*join the group later/))));

test('pinning an event does not claim that later members will miss it', () =>
  visit('', {}, async page => {
    await steps(eventMenu, choose(/^Pin/))(page);

    await page.locator('.pin-bar').waitFor();
    // A retrying assertion would pass when the toast has gone.
    const warnings = await page.getByText('People who join later').count();
    expect(warnings).toBe(0);
  }));

test('an event that continues in a new group shows no date and takes no answer, but leads to its copy', () =>
  visit('', {}, async page => {
    await replacedTraining(page);
    const card = page.locator('.event-card');

    await expect(card.getByRole('button')).toHaveText(['View event']);
    await expect(card).not.toContainText('boathouse');
    await card.getByRole('button').click();
    await expect(page.getByRole('dialog')).toContainText('boathouse');
  }));
