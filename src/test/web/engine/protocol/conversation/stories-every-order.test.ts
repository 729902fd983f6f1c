/** The stories of the documentation in every order of their messages, ops and facts. */
import { test } from 'node:test';
import { ordersOf, Story } from '../../../support/stories';

for (const story of Story.all)
  test(story.name, async () => {
    const { steps, now } = story;
    // All at once at the end, and spread over the time until then.
    for (const order of ordersOf(steps))
      for (const intervalMs of [0, Math.floor(now / steps.length)]) await story.check(order, intervalMs);
  });
