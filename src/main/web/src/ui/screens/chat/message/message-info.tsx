import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Chat, Copies, Delivery, Message, Person, Readers } from '../../../../model';
import { copyText } from '../../../components/clipboard';
import { PersonFlag } from '../../../components/flag';
import { Card, Row } from '../../../components/row';
import { Sheet } from '../../../components/sheet';
import { usePaging } from '../../../components/use-paging';
import { useParley } from '../../../shared/context';
import { describeDelivery, describeProblem } from '../../../shared/descriptions';
import { t } from '../../../shared/texts';
import { date, exact } from '../../../shared/time';
import { useEarlyExpiry } from '../../../widgets/files/file-state';
import { DELIVERY_ICONS } from '../../../widgets/messages/ticks';
import { Name } from '../../../widgets/people/person';
import { copyDiagnostics, diagnosticsOf } from '../../../widgets/status/diagnostics';
import { describeReaders, useWatchReaders } from './readers';

interface Props {
  chat: Chat;
  message: Message;
  onClose: () => void;
}

/** The sheet with a message's author, time, delivery state and encryption. */
export function MessageInfo({ chat, message, onClose }: Props): JSX.Element {
  const { author, time, delivery, encrypted, edited, disappears } =
    chat.messages.value.find(({ id }) => id === message.id) ?? message;
  const expiry = useEarlyExpiry(message);
  const isSent = delivery !== undefined && isStored(delivery);
  const [copies, setCopies] = useState<Copies>('unknown');
  useEffect(() => void (isSent && chat.checkCopies(message.id).then(setCopies)), [chat, message.id, isSent]);
  const readers = isSent ? chat.readersOf(message.id) : undefined;
  useWatchReaders(chat, readers !== undefined, message.id);
  return (
    <Sheet title={t('info')} onClose={onClose}>
      <Card>
        <PersonRow person={author} detail={exact(time)} />
      </Card>
      <Card>
        {delivery && <DeliveryRows delivery={delivery} readers={readers} isMissing={isSent && copies === 'missing'} />}
        {edited && <Row icon="edit" label={t('info.edited')} detail={exact(edited)} />}
        {disappears && <Row icon="timer" label={t('info.disappears')} detail={exact(disappears)} />}
        {expiry && <Row icon="clock" label={t('info.filesExpire')} detail={date(expiry)} />}
        <Row icon={encrypted ? 'lock' : 'unlock'} label={t(encrypted ? 'encrypted' : 'message.plain')} />
      </Card>
      {readers && (
        <>
          <PeopleCard
            label={t('delivery.unconfirmed')}
            hint={t('delivery.unconfirmed.hint')}
            people={readers.unconfirmed}
          />
          <PeopleCard label={t('delivery.read')} people={readers.read} />
        </>
      )}
    </Sheet>
  );
}

function PeopleCard({
  label,
  hint,
  people,
}: {
  label: string;
  hint?: string;
  people: readonly Person[];
}): JSX.Element | null {
  const { compare } = new Intl.Collator();
  const [shown, end] = usePaging([...people].sort((a, b) => compare(a.name, b.name)));
  if (people.length === 0) return null;
  return (
    <Card label={label} hint={hint}>
      {shown.map(person => (
        <PersonRow key={person.address} person={person} />
      ))}
      {end}
    </Card>
  );
}

function PersonRow({ person, detail }: { person: Person; detail?: string }): JSX.Element {
  return (
    <Row picture={<PersonFlag person={person} size={36} />} label={<Name person={person} marks />} detail={detail} />
  );
}

/** Whether a server has acknowledged a message. */
const isStored = (delivery: Delivery): boolean => ('nodes' in delivery ? !!delivery.nodes : delivery.state === 'sent');

function DeliveryRows({
  delivery,
  readers,
  isMissing,
}: {
  delivery: Delivery;
  readers: Readers | undefined;
  isMissing: boolean;
}): JSX.Element {
  const parley = useParley();
  const problem = delivery.state === 'failed' ? delivery.problem : undefined;
  const readAt = delivery.state === 'read' ? delivery.time : undefined;
  return (
    <>
      <Row
        icon={DELIVERY_ICONS[delivery.state]}
        label={readers ? describeReaders(readers) : describeDelivery(delivery)}
        detail={problem ? describeProblem(problem) : readAt && exact(readAt)}
      />
      {isMissing && <Row icon="disk" label={t('info.missing')} />}
      {problem?.code === 'unexpected' && (
        <Row icon="copy" label={t('diagnostics')} onClick={() => copyDiagnostics(parley)} />
      )}
      {problem?.code === 'refused' && (
        <Row
          icon="copy"
          label={t('info.report')}
          onClick={() => void copyText([problem.detail, problem.requestId, diagnosticsOf(parley)].join('\n'))}
        />
      )}
    </>
  );
}
