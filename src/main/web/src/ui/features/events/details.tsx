/** One occurrence of an event: who comes, and what its organizers can do. */
import type { ComponentType, JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Attendee, Events, EventView } from '../../../engine/features/events/api';
import { AUTHOR, CHOICES } from '../../../engine/features/events/format';
import { byStart, isOpen, nextOf } from '../../../engine/features/events/occurrences';
import { clean } from '../../../engine/protocol/names';
import type { ChatId, MessageId, Person } from '../../../model';
import { ErrorMessage } from '../../components/action';
import { IconButton } from '../../components/button';
import { PersonFlag } from '../../components/flag';
import { present } from '../../components/modal';
import { Card, Row } from '../../components/row';
import { Sheet } from '../../components/sheet';
import { usePaging } from '../../components/use-paging';
import { useParley } from '../../shared/context';
import { currentTime } from '../../shared/environment';
import { nameOf, titleOf } from '../../shared/person';
import { locale, t } from '../../shared/texts';
import { brief } from '../../shared/time';
import { download } from '../../widgets/files/download';
import { Name } from '../../widgets/people/person';
import { messageText } from '../../widgets/text/message-text';
import { listOf } from './describe';
import { CancelForm, type ChangeProps, EditForm, RemindForm, type Selection } from './forms';
import { Editors, UnsentStrip, WhenAndWhere } from './occurrence';
import { PartyForm } from './party-form';
import { RsvpButtons } from './rsvp';
import { useEvents } from './use-events';

/** How many characters of an event's title go into its file name. The browser replaces illegal ones. */
const NAME_LENGTH = 60;

export const showDetails = (chat: ChatId, id: MessageId, index: number): void =>
  present(close => <DetailsSheet chat={chat} id={id} index={index} onClose={close} />);

function DetailsSheet({
  chat,
  id,
  index,
  onClose,
}: {
  chat: ChatId;
  id: MessageId;
  index: number;
  onClose: () => void;
}): JSX.Element | null {
  const { events, result: view, problem } = useEvents(all => all.watch(chat, id));
  if (!events && !problem) return null;
  if (!events || !view)
    return (
      <Sheet title={t('event')} text={events && t('event.missing')} onClose={onClose}>
        <ErrorMessage of={problem} />
      </Sheet>
    );
  return (
    <Sheet title={clean(view.event.title)} text={<bdi>{titleOf(view.chat)}</bdi>} onClose={onClose}>
      {view.hasUnsent && <UnsentStrip />}
      <Details events={events} view={view} initialIndex={index} />
    </Sheet>
  );
}

function Details({
  events,
  view,
  initialIndex,
}: {
  events: Events;
  view: EventView;
  initialIndex: number;
}): JSX.Element {
  const [index, setIndex] = useState(initialIndex);
  const occurrence = view.occurrences[index] ?? nextOf(view.occurrences, currentTime());
  const sorted = [...view.occurrences].sort(byStart);
  const [previous, next] = [-1, 1].map(step => sorted[sorted.indexOf(occurrence) + step]);
  const attendance = events.attendance(view, occurrence);
  const selection = { events, view, occurrence };
  const takesPlace = isOpen(occurrence, currentTime());
  return (
    <>
      <div class="event-dates" aria-live="polite">
        {sorted.length > 1 && (
          <IconButton
            icon="back"
            label={t('event.previous')}
            disabled={!previous}
            onClick={() => setIndex(previous!.index)}
          />
        )}
        <WhenAndWhere occurrence={occurrence} mapTabIndex={0} />
        {sorted.length > 1 && (
          <IconButton icon="next" label={t('event.next')} disabled={!next} onClick={() => setIndex(next!.index)} />
        )}
      </div>
      {attendance.changedBy && (
        <small class="centered">{t('event.changedBy', { name: nameOf(attendance.changedBy) })}</small>
      )}
      <RsvpButtons key={occurrence.index} {...selection} />
      {view.event.description && (
        <p class="event-description" dir="auto">
          {messageText({ text: view.event.description }, undefined)}
        </p>
      )}
      <Editors view={view} />
      <Card>
        {takesPlace && view.mayAnswer && (
          <Row icon="group" label={t('event.party')} onClick={() => showForm(PartyForm, selection)} />
        )}
        <Row
          icon="download"
          label={t('event.addToCalendar')}
          detail={occurrence.changes.length > 0 && t('event.addAgain')}
          disabled={!view.isSent}
          onClick={() => void download(events.calendarFile(view), `${view.event.title.slice(0, NAME_LENGTH)}.ics`)}
        />
      </Card>
      {view.isOrganizer && (
        <OrganizerActions {...selection} remindable={takesPlace && view.isSent ? attendance.remindable.length : 0} />
      )}
      {!occurrence.isCancelled && (
        <>
          {CHOICES.map(choice => (
            <People label={t(`event.people.${choice}`)} attendees={attendance[choice]} hasAnswered />
          ))}
          <People label={t('event.people.unanswered')} attendees={attendance.unanswered} />
          <People label={t('event.people.excluded')} attendees={attendance.excluded} />
        </>
      )}
    </>
  );
}

const showForm = (Form: ComponentType<ChangeProps>, selection: Selection): void =>
  present(close => <Form {...selection} onClose={close} />);

function OrganizerActions({ remindable, ...selection }: Selection & { remindable: number }): JSX.Element {
  const { isCancelled, remindedAt } = selection.occurrence;
  return (
    <Card hint={remindedAt && t('event.remindedAt', { time: brief(Math.min(remindedAt, currentTime())) })}>
      {remindable > 0 && (
        <Row icon="bell" label={t('event.remind')} onClick={() => showForm(RemindForm, selection)}>
          {remindable.toLocaleString(locale.value)}
        </Row>
      )}
      <Row icon="edit" label={t('event.edit')} onClick={() => showForm(EditForm, selection)} />
      <Row
        icon={isCancelled ? 'refresh' : 'ban'}
        label={t(isCancelled ? 'event.restore' : 'event.cancel')}
        danger={!isCancelled}
        onClick={() => showForm(CancelForm, selection)}
      />
    </Card>
  );
}

interface PeopleProps {
  label: string;
  attendees: readonly Attendee[];
  hasAnswered?: boolean;
}

function People({ label, attendees, hasAnswered }: PeopleProps): JSX.Element | null {
  const me = useParley().me.value?.address;
  const sortKey = ({ name, by }: Attendee): string => name || by[0]!.name;
  const [shown, end] = usePaging([...attendees].sort((a, b) => sortKey(a).localeCompare(sortKey(b))));
  if (attendees.length === 0) return null;
  const memberName = (person: Person) =>
    person.address === me ? <span class="name">{t('message.you')}</span> : <Name person={person} marks />;
  const namesOf = (people: readonly Person[]): string =>
    listOf(people.map(person => (person.address === me ? t('message.you') : nameOf(person))));
  const answerers = (by: readonly Person[]): string =>
    hasAnswered && by.length > 1
      ? t('event.party.latest', { name: namesOf(by.slice(-1)), names: namesOf(by.slice(0, -1)) })
      : namesOf(by);
  return (
    <Card label={`${label} · ${attendees.length.toLocaleString(locale.value)}`}>
      {shown.map(({ name, by }) => (
        <Row
          picture={<PersonFlag person={by.at(-1)!} size={36} />}
          label={name === AUTHOR ? memberName(by[0]!) : <bdi class="name truncated">{clean(name)}</bdi>}
          detail={name !== AUTHOR && answerers(by)}
        />
      ))}
      {end}
    </Card>
  );
}
