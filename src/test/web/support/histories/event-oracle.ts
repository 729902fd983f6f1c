/** Checks the title, the cancellations and the answers of an event. Only the page applies those. */
import { currentEventOf } from 'engine/features/events/format';
import { occurrencesOf } from 'engine/features/events/occurrences';
import { isSent, type Shown } from './app';
import { type Guarantees, possibleValues } from './guarantees';
import { isKeyOf, type Person, type Text, type UserAction } from './record';
import type { View } from './view';

/** The words of an event, and its last date. */
function stateOf({ content, responses }: Shown) {
  const event = currentEventOf(content as Extract<Shown['content'], { type: 'text' }>, responses)!;
  return { words: event.text, ...occurrencesOf(event, responses).at(-1)! };
}

const childrenIn = (message: Shown, person: Person): string[] =>
  stateOf(message).answers.yes.flatMap(({ name, authors }) =>
    authors.some(author => isKeyOf(person, author)) ? name : [],
  );

/** @param views those of the members' pages */
export function checkEvent(
  text: Text,
  views: readonly View[],
  guarantees: Guarantees,
  differs: (view: View, what: string) => void,
): void {
  const people = [...new Set(text.answers.map(({ device }) => device.person))];
  let model: { view: View; state: string } | undefined;
  for (const view of views) {
    const message = view.texts.get(text.name)?.find(isSent);
    if (!message) continue;
    const mustCount = (change: UserAction) => !guarantees.exemptionOfChange(change, text, view.device.person);
    const { words, isCancelled } = stateOf(message);
    if (!possibleValues(text.words, text.titles, mustCount).includes(words)) differs(view, `reads "${words}"`);
    if (!isCancelled && text.cancellations.some(mustCount)) differs(view, 'is not cancelled');
    for (const person of people) {
      const isCounted = !person.isOut && (!text.room.admin || view.members.includes(person.address));
      const answers = text.answers.filter(({ device }) => isCounted && device.person === person);
      const children = childrenIn(message, person);
      const isMissing = answers.some(one => mustCount(one) && !children.includes(one.value));
      if (isMissing || !children.every(child => answers.some(({ value }) => value === child)))
        differs(view, `has the answers "${children.join()}" of ${person.name}`);
    }
    // Of concurrent changes any may win, but the same one for all who have got them all.
    if (![...text.titles, ...text.cancellations, ...text.answers].every(mustCount)) continue;
    const state = [words, isCancelled, ...people.map(person => childrenIn(message, person).join())].join(', ');
    model ??= { view, state };
    if (state !== model.state) differs(view, `is "${state}", but "${model.state}" for ${model.view.device.name}`);
  }
}
