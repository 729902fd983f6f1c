/** The sample's polls. */
import { signal } from '@preact/signals';
import type { ChatPolls } from 'engine/features/polls/chat-polls';
import { type Poll, pollFormat, voteFor } from 'engine/features/polls/format';
import type { Message, Person } from 'model';
import { votesIn } from '../../support/votes';
import { mara, person, type Scene } from './people';

const addressOf = (number: number): string => `0x${String(number).padStart(40, '0')}`;

/** A poll with so many votes for each option, including Mara's `own`. */
export function samplePoll(
  poll: Poll,
  counts: readonly number[],
  own: readonly number[],
): Pick<Message, 'content' | 'responses'> {
  const others = counts
    .flatMap((count, option) => Array.from({ length: count - Number(own.includes(option)) }, () => voteFor([option])))
    .map((vote, index) => ({ ...vote, author: addressOf(index), own: false, time: 0 }));
  return {
    content: { type: 'text', ...pollFormat.encode(poll) },
    responses: [{ ...voteFor(own), author: mara.address, own: true, time: 0 }, ...others],
  };
}

export const samplePolls = (scene: () => Scene): ChatPolls => ({
  voters: async id => {
    const others = scene().members.flatMap(({ person }) => (person === mara ? [] : person));
    let next = 0;
    const other = (): Person => others[next++] ?? person(addressOf(next), `Rower ${next}`);
    const { byOption } = votesIn(scene().messages.find(one => one.id === id)!)!;
    return signal(byOption.map(users => users.map(user => (user === mara.address ? mara : other()))));
  },
});
