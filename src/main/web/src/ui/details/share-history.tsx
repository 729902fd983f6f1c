import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { type Chat, type KeyOffer, type Person, type Problem, Refusal } from '../../model';
import { Button } from '../components/button';
import { PersonFlag } from '../components/flag';
import { Sheet } from '../components/sheet';
import { showToast } from '../components/toast';
import { ErrorMessage } from '../shared/action';
import { useClickGuard } from '../shared/click-guard';
import { describeProblem, names } from '../shared/descriptions';
import { problemOf } from '../shared/errors';
import { nameOf } from '../shared/person';
import { t } from '../shared/texts';
import { date } from '../shared/time';
import { useKeyOffer } from './use-key-offer';

/** So many people are named and shown; more are counted. */
const MAX_NAMES = 4;

interface Props {
  chat: Chat;
  people: readonly Person[];
  prepared?: KeyOffer;
  onClose: () => void;
}

/** Asks whether members may read the messages from before they joined. Only a click shares anything. */
export function ShareHistory({ chat, people, prepared, onClose }: Props): JSX.Element {
  const { busy, count, offer, problem, run } = useKeyOffer(chat, { prepared });
  const clickable = useClickGuard();
  const [failures, setFailures] = useState<readonly { person: Person; problem: Problem }[]>([]);
  const remaining = failures.length > 0 ? failures.map(({ person }) => person) : people;

  const give = async (person: Person): Promise<void> => {
    const { encryption } = chat.conversation.peek();
    if (encryption.state === 'encrypted' && encryption.without.some(({ address }) => address === person.address)) {
      throw new Refusal({ code: 'no_key', withdrawn: false, people: [person] });
    }
    await offer!.give(person.address);
  };
  const share = async (): Promise<void> => {
    const failed: { person: Person; problem: Problem }[] = [];
    for (const person of remaining)
      await give(person).catch(error => failed.push({ person, problem: problemOf(error) }));
    if (failed.length > 0) return setFailures(failed);
    onClose();
    showToast(t('history.shared'));
  };

  const flags = remaining.slice(0, MAX_NAMES).map(person => <PersonFlag key={person.address} person={person} />);
  return (
    <Sheet title={t('history.title')} picture={<span class="history-flags">{flags}</span>} onClose={onClose}>
      <p class="centered quiet" role="status">
        {offer ? describe(offer, remaining) : !problem && t('history.counting')}
      </p>
      <div class="error-message alarm" role="alert">
        {failures.map(({ person, problem }) => (
          <p key={person.address}>
            {t('history.failed', { name: nameOf(person) })} {describeProblem(problem)}
          </p>
        ))}
        {failures.length > 0 && failures.length < people.length && <p>{t('history.sharedWithOthers')}</p>}
      </div>
      <ErrorMessage of={problem} />
      {offer?.messages !== 0 && (
        <Button look="main" disabled={busy || !clickable} onClick={offer ? () => void run(share) : count}>
          {t(problem || failures.length > 0 ? 'history.retry' : 'history.give')}
        </Button>
      )}
      <Button onClick={onClose}>{t(offer?.messages === 0 ? 'history.ok' : 'history.notNow')}</Button>
    </Sheet>
  );
}

function describe({ messages, since }: KeyOffer, people: readonly Person[]): string {
  if (messages === 0) return t('history.nothing');
  const who = people.length > MAX_NAMES ? t('history.people', { count: people.length }) : names(people);
  return t('history.text', { names: who, count: messages, date: date(since) });
}
