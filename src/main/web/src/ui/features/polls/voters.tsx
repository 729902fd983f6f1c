import type { JSX } from 'preact';
import type { Poll } from '../../../engine/features/polls/format';
import { tally } from '../../../engine/features/polls/tally';
import type { Chat, Message, Person } from '../../../model';
import { ErrorMessage } from '../../components/action';
import { PersonFlag } from '../../components/flag';
import { Card, Row } from '../../components/row';
import { Sheet } from '../../components/sheet';
import { usePaging } from '../../components/use-paging';
import { useParley } from '../../shared/context';
import { t } from '../../shared/texts';
import { useLoad } from '../../shared/use-load';
import { currentOf } from '../../widgets/messages/current';
import { Name } from '../../widgets/people/person';

interface Props {
  chat: Chat;
  message: Message;
  poll: Poll;
  labels: readonly string[];
  onClose: () => void;
}

/** Who has chosen each option of a poll. Nothing here casts a vote. */
export function Voters({ chat, message, poll, labels, onClose }: Props): JSX.Element {
  const current = currentOf(chat, message);
  const { value: voters, problem } = useLoad(() => chat.features.polls.voters(message.id), [current?.responses]);
  if (!current) return <Sheet title={t('poll.votes')} text={t('message.deleted')} onClose={onClose} />;
  const title = t('poll.voted', { count: tally(poll, current.responses).people });
  return (
    <Sheet title={title} text={<bdi>{poll.question}</bdi>} onClose={onClose}>
      {voters?.value.map((people, option) => (
        <Option label={labels[option]!} people={people} />
      ))}
      <ErrorMessage of={problem} />
    </Sheet>
  );
}

function Option({ label, people }: { label: string; people: readonly Person[] }): JSX.Element {
  const me = useParley().me.value?.address;
  const [shown, end] = usePaging(people);
  return (
    <Card>
      <Row label={<b dir="auto">{label}</b>}>{t('poll.count', { count: people.length })}</Row>
      {shown.map(person => (
        <Row
          key={person.address}
          picture={<PersonFlag person={person} size={36} />}
          label={person.address === me ? <span class="name">{t('message.you')}</span> : <Name person={person} marks />}
        />
      ))}
      {end}
    </Card>
  );
}
