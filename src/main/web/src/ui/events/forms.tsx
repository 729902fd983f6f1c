/** The forms that create and change an event, and that remind people of it. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { DAY } from '../../engine/base/time';
import type { EventDate, Events, EventView } from '../../engine/features/events/api';
import {
  type EventChange,
  type EventEdit,
  eventFormat,
  MAX_DESCRIPTION_BYTES,
  MAX_LINE_BYTES,
  MAX_OCCURRENCES,
  REMINDER_SYMBOL,
  withText,
} from '../../engine/features/events/format';
import { addWeeks, ANSWER_TOLERANCE_MS, type Occurrence } from '../../engine/features/events/occurrences';
import { clean } from '../../engine/protocol/names';
import type { Parley, Time } from '../../model';
import type { FormProps } from '../chat/feature';
import { Confirm } from '../components/confirm';
import { Field } from '../components/field';
import { Form } from '../components/form';
import { Card } from '../components/row';
import { Sheet } from '../components/sheet';
import { SwitchRow } from '../components/switch';
import { showToast } from '../components/toast';
import { useParley } from '../shared/context';
import { currentTime } from '../shared/environment';
import { t } from '../shared/texts';
import { date, dateValue } from '../shared/time';
import { describeNew, joinLines, localTime, timeToSend } from './describe';
import { useScheduleFields } from './schedule-fields';

/** A UTF-16 code unit takes at most three bytes. */
const MAX_LINE_LENGTH = MAX_LINE_BYTES / 3;
const MAX_DESCRIPTION_LENGTH = MAX_DESCRIPTION_BYTES / 3;
const DEFAULT_WEEKS = 26;

/** The occurrence that the user is looking at. */
export interface Selection extends EventDate {
  readonly events: Events;
}

export type ChangeProps = Selection & { onClose: () => void };

/** The number of weekly occurrences from a start up to a calendar day. */
const countUntil = (start: number, lastDay: string): number =>
  Math.floor((Date.parse(lastDay) - Date.parse(dateValue(start))) / (7 * DAY)) + 1;

const DescriptionField = (props: { value: string; onInput: (value: string) => void }): JSX.Element => (
  <Field label={t('event.description')} rows={3} maxLength={MAX_DESCRIPTION_LENGTH} {...props} />
);

/** Says why people who join the open group later will not see a new event; undefined if they will. */
function whyNotForNewcomers({ opened, connection, network }: Parley, lastDate: Time): string | undefined {
  const { peer, timer, history } = opened.value?.conversation.value ?? {};
  if (peer) return undefined;
  if (timer) return t('event.new.hidden.timer');
  if (!history) return t('event.new.hidden.history');
  // A shorter retention that an admin has set comes into force later, but then for today's messages too.
  const days = Math.min(connection.value.messageDays || Infinity, network.value?.settings.messageDays || Infinity);
  const expiry = currentTime() + days * DAY;
  return lastDate > expiry ? t('event.new.hidden.retention', { date: date(expiry) }) : undefined;
}

export function NewEventForm({ onSend, onClose }: FormProps): JSX.Element {
  const parley = useParley();
  const { timer } = parley.opened.value?.conversation.value ?? {};
  const [title, setTitle] = useState('');
  const [description, setDescription] = useState('');
  const [fields, schedule] = useScheduleFields();
  const [isWeekly, setWeekly] = useState(false);
  const [typedLastDay, setLastDay] = useState<string>();
  const zone = new Intl.DateTimeFormat().resolvedOptions().timeZone ?? 'UTC';
  const lastDay = typedLastDay ?? (schedule ? dateValue(addWeeks(schedule.start, DEFAULT_WEEKS, zone)) : '');
  const count = isWeekly && schedule ? countUntil(schedule.start, lastDay) : 1;
  const hasWrongCount = !(count >= 1 && count <= MAX_OCCURRENCES);
  const lastDate = schedule && !hasWrongCount ? addWeeks(schedule.start, count - 1, zone) : 0;
  const notice = whyNotForNewcomers(parley, lastDate);
  const send = (): Promise<void> => {
    const event = { ...schedule!, title: clean(title), description: description.trim(), count, zone };
    return onSend(eventFormat.encode(withText(event, joinLines(describeNew(event))))).then(onClose);
  };
  return (
    <Sheet title={t('event.new')} text={t(timer ? 'event.new.disappears' : 'event.new.text')} onClose={onClose}>
      <Form action={t('event.send')} disabled={!clean(title) || !schedule || hasWrongCount} onSubmit={send}>
        <Field label={t('event.title')} value={title} onInput={setTitle} maxLength={MAX_LINE_LENGTH} autofocus />
        {fields}
        <DescriptionField value={description} onInput={setDescription} />
        <Card>
          <SwitchRow label={t('event.weekly')} checked={isWeekly} onChange={setWeekly} />
        </Card>
        {isWeekly && <Field label={t('event.lastDay')} type="date" value={lastDay} onInput={setLastDay} />}
        {notice && (
          <small class="centered">
            <b>{notice}</b>
          </small>
        )}
        <p class="error-message alarm" role="status">
          {hasWrongCount && t('event.wrongEnd')}
        </p>
      </Form>
    </Sheet>
  );
}

export function EditForm({ events, view, onClose }: ChangeProps): JSX.Element {
  const { event } = view;
  const [title, setTitle] = useState(event.title);
  const [description, setDescription] = useState(event.description ?? '');
  const typed: EventEdit[] = [
    { type: 'title', text: clean(title) },
    { type: 'description', text: description.trim() },
  ];
  const edits = typed.filter(({ type, text }) => text !== (event[type] ?? ''));
  return (
    <Sheet title={t('event.edit')} text={t('event.edit.text')} onClose={onClose}>
      <Form
        action={t('save')}
        disabled={!clean(title) || edits.length === 0}
        onSubmit={() => events.edit(view, edits).then(onClose)}
      >
        <Field label={t('event.title')} value={title} onInput={setTitle} maxLength={MAX_LINE_LENGTH} />
        {!event.isPoll && <DescriptionField value={description} onInput={setDescription} />}
      </Form>
    </Sheet>
  );
}

export function RemindForm({ events, view, occurrence, onClose }: ChangeProps): JSX.Element {
  const { remindable } = events.attendance(view, occurrence);
  const remind = async (): Promise<void> => {
    const question = `${REMINDER_SYMBOL} ${t('event.reminder', { title: clean(view.event.title) })}`;
    await events.remind(
      view,
      occurrence,
      joinLines(question, timeToSend(view.event, occurrence), clean(occurrence.place)),
    );
    showToast(t('event.reminded'));
  };
  return (
    <Confirm
      title={t('event.remind')}
      text={t('event.remind.text')}
      action={t('event.remind.action', { number: remindable.length })}
      onConfirm={remind}
      onClose={onClose}
    />
  );
}

/** Returns the fields that every change has, its scope and reason, and the last lines of its notice. */
function useChangeFields({ event }: EventView, { index }: Occurrence) {
  const [andFollowing, setFollowing] = useState(false);
  const [note, setNote] = useState('');
  const fields = (
    <>
      {index < event.count - 1 && (
        <Card>
          <SwitchRow label={t('event.following')} checked={andFollowing} onChange={setFollowing} />
        </Card>
      )}
      <Field label={t('event.note')} value={note} onInput={setNote} maxLength={MAX_LINE_LENGTH} />
    </>
  );
  const [scope, reason] = [{ index, andFollowing }, note.trim()];
  return { fields, scope, reason, ending: joinLines(andFollowing && t('event.following'), reason) };
}

export function MoveForm({ events, view, occurrence, onClose }: ChangeProps): JSX.Element {
  const [scheduleFields, schedule] = useScheduleFields(occurrence);
  const { fields: changeFields, scope, ending } = useChangeFields(view, occurrence);
  const { start, minutes, place } = schedule ?? occurrence;
  // Only what the user has edited is sent, since later dates may have a time or a place of their own.
  const changes: EventChange[] = [];
  if (start !== occurrence.start || minutes !== occurrence.minutes)
    changes.push({ type: 'move', ...scope, start, minutes });
  if (place !== occurrence.place) changes.push({ type: 'relocate', ...scope, place });
  const keepsCancelled = scope.andFollowing && view.occurrences.slice(scope.index).some(one => one.isCancelled);
  const resetsAnswers = Math.abs(start - occurrence.start) >= ANSWER_TOLERANCE_MS;
  const move = (): Promise<void> => {
    const notice = joinLines(
      `🔁 ${t('event.notice.moved', { title: clean(view.event.title) })}`,
      timeToSend(view.event, schedule!),
      place !== occurrence.place && place && `📍 ${place}`,
      start !== occurrence.start && t('event.notice.was', { time: timeToSend(view.event, occurrence) }),
      resetsAnswers && t('event.notice.answerAgain'),
      ending,
      keepsCancelled && t('event.move.keepsCancelled'),
    );
    return events.change(view, changes, notice).then(onClose);
  };
  return (
    <Sheet title={t('event.move')} text={localTime(occurrence)} onClose={onClose}>
      <Form action={t('event.move.action')} disabled={changes.length === 0} onSubmit={move}>
        {scheduleFields}
        {changeFields}
        {keepsCancelled && <small class="centered">{t('event.move.keepsCancelled')}</small>}
        {resetsAnswers && <small class="centered">{t('event.move.resets')}</small>}
      </Form>
    </Sheet>
  );
}

/** Cancels an occurrence, or restores a cancelled one. */
export function CancelForm({ events, view, occurrence, onClose }: ChangeProps): JSX.Element {
  const { fields, scope, reason, ending } = useChangeFields(view, occurrence);
  const isCancelled = !occurrence.isCancelled;
  const title = clean(view.event.title);
  const action = isCancelled ? 'cancel' : 'restore';
  const submit = (): Promise<void> => {
    const headline = isCancelled
      ? `❌ ${t('event.notice.cancelled', { title })}`
      : `✅ ${t('event.notice.restored', { title })}`;
    const notice = joinLines(headline, timeToSend(view.event, occurrence), ending);
    return events.change(view, [{ type: 'cancel', ...scope, isCancelled, reason }], notice).then(onClose);
  };
  return (
    <Sheet
      title={t(isCancelled && scope.andFollowing ? 'event.endSeries' : `event.${action}`)}
      text={localTime(occurrence)}
      onClose={onClose}
    >
      <Form action={t(`event.${action}.action`)} onSubmit={submit}>
        {fields}
      </Form>
    </Sheet>
  );
}
