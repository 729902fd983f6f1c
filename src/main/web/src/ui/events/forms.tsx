/** The forms that create, move and cancel an event. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { DAY } from '../../engine/base/time';
import type { Events, EventView } from '../../engine/features/events/api';
import {
  type EventChange,
  eventFormat,
  MAX_OCCURRENCES,
  type Scope,
  withText,
} from '../../engine/features/events/format';
import { addWeeks, ANSWER_TOLERANCE_MS, type Occurrence } from '../../engine/features/events/occurrences';
import { clean } from '../../engine/protocol/names';
import type { FormProps } from '../chat/feature';
import { Field } from '../components/field';
import { Form } from '../components/form';
import { Card } from '../components/row';
import { Sheet } from '../components/sheet';
import { SwitchRow } from '../components/switch';
import { useParley } from '../shared/context';
import { t } from '../shared/texts';
import { dateValue } from '../shared/time';
import { describeNew, joinLines, localTime, timeWithZone } from './describe';
import { useScheduleFields } from './schedule-fields';

/** Keeps a title within the byte limit in any script. */
const MAX_TITLE_LENGTH = 200;
const MAX_NOTE_LENGTH = 1_000;
const DEFAULT_WEEKS = 26;

/** The occurrence that the user is looking at. */
export interface Selection {
  events: Events;
  view: EventView;
  occurrence: Occurrence;
}

type ChangeProps = Selection & { onClose: () => void };

/** The number of weekly occurrences from a start up to a calendar day. */
const countUntil = (start: number, lastDay: string): number =>
  Math.floor((Date.parse(lastDay) - Date.parse(dateValue(start))) / (7 * DAY)) + 1;

export function NewEventForm({ onSend, onClose }: FormProps): JSX.Element {
  const timer = useParley().opened.value?.conversation.value.timer;
  const [title, setTitle] = useState('');
  const [fields, schedule] = useScheduleFields();
  const [isWeekly, setWeekly] = useState(false);
  const [typedLastDay, setLastDay] = useState<string>();
  const zone = new Intl.DateTimeFormat().resolvedOptions().timeZone ?? 'UTC';
  const lastDay = typedLastDay ?? (schedule ? dateValue(addWeeks(schedule.start, DEFAULT_WEEKS, zone)) : '');
  const count = isWeekly && schedule ? countUntil(schedule.start, lastDay) : 1;
  const hasWrongCount = !(count >= 1 && count <= MAX_OCCURRENCES);
  const send = (): Promise<void> => {
    const event = { ...schedule!, title: clean(title), count, zone };
    return onSend(eventFormat.encode(withText(event, joinLines(describeNew(event))))).then(onClose);
  };
  return (
    <Sheet title={t('event.new')} text={t(timer ? 'event.new.disappears' : 'event.new.text')} onClose={onClose}>
      <Form action={t('event.send')} disabled={!clean(title) || !schedule || hasWrongCount} onSubmit={send}>
        <Field label={t('event.title')} value={title} onInput={setTitle} maxLength={MAX_TITLE_LENGTH} autofocus />
        {fields}
        <Card>
          <SwitchRow label={t('event.weekly')} checked={isWeekly} onChange={setWeekly} />
        </Card>
        {isWeekly && <Field label={t('event.lastDay')} type="date" value={lastDay} onInput={setLastDay} />}
        <p class="error-message alarm" role="status">
          {hasWrongCount && t('event.wrongEnd')}
        </p>
      </Form>
    </Sheet>
  );
}

/** Returns the fields that every change has, its scope, and the last lines of its notice. */
function useChangeFields({ event }: EventView, { index }: Occurrence): [JSX.Element, Scope, string] {
  const [andFollowing, setFollowing] = useState(false);
  const [note, setNote] = useState('');
  const fields = (
    <>
      {index < event.count - 1 && (
        <Card>
          <SwitchRow label={t('event.following')} checked={andFollowing} onChange={setFollowing} />
        </Card>
      )}
      <Field label={t('event.note')} value={note} onInput={setNote} maxLength={MAX_NOTE_LENGTH} />
    </>
  );
  return [fields, { index, andFollowing }, joinLines(andFollowing && t('event.following'), note.trim())];
}

export function MoveForm({ events, view, occurrence, onClose }: ChangeProps): JSX.Element {
  const [scheduleFields, schedule] = useScheduleFields(occurrence);
  const [changeFields, scope, ending] = useChangeFields(view, occurrence);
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
      timeWithZone(schedule!),
      place !== occurrence.place && place && `📍 ${place}`,
      start !== occurrence.start && t('event.notice.was', { time: timeWithZone(occurrence) }),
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
  const [fields, scope, ending] = useChangeFields(view, occurrence);
  const isCancelled = !occurrence.isCancelled;
  const title = clean(view.event.title);
  const action = isCancelled ? 'cancel' : 'restore';
  const submit = (): Promise<void> => {
    const headline = isCancelled
      ? `❌ ${t('event.notice.cancelled', { title })}`
      : `✅ ${t('event.notice.restored', { title })}`;
    const notice = joinLines(headline, timeWithZone(occurrence), ending);
    return events.change(view, [{ type: 'cancel', ...scope, isCancelled }], notice).then(onClose);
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
