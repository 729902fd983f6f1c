/** The forms that create and change an event, and that remind people of it. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { DAY } from '../../../engine/base/time';
import type { EventDate, Events } from '../../../engine/features/events/api';
import {
  type EventChange,
  type EventEdit,
  eventFormat,
  MAX_DESCRIPTION_BYTES,
  MAX_LINE_BYTES,
  MAX_OCCURRENCES,
  type Schedule,
  withText,
} from '../../../engine/features/events/format';
import { addWeeks, ANSWER_TOLERANCE_MS, byStart, type Occurrence } from '../../../engine/features/events/occurrences';
import { clean } from '../../../engine/protocol/names';
import type { Parley, Time } from '../../../model';
import { Confirm } from '../../components/confirm';
import { Field } from '../../components/field';
import { Form } from '../../components/form';
import { Card } from '../../components/row';
import { Sheet } from '../../components/sheet';
import { SwitchRow } from '../../components/switch';
import { showToast } from '../../components/toast';
import { useParley } from '../../shared/context';
import { currentTime } from '../../shared/environment';
import { t } from '../../shared/texts';
import { date, dateValue } from '../../shared/time';
import type { FormProps } from '../feature';
import { CANCELLED_MARK, describeNew, joinLines, localTime, timeToSend } from './describe';
import { inputOf, ScheduleFields, scheduleIn } from './schedule-fields';
import { useDraft } from './use-draft';

/** A UTF-16 code unit takes at most three bytes. */
const MAX_LINE_LENGTH = MAX_LINE_BYTES / 3;
const MAX_DESCRIPTION_LENGTH = MAX_DESCRIPTION_BYTES / 3;
const DEFAULT_WEEKS = 26;

/** The occurrence that the user is looking at. */
export interface Selection extends EventDate {
  readonly events: Events;
}

export type ChangeProps = Selection & { onClose: () => void };

interface TextProps {
  value: string;
  onInput: (value: string) => void;
}

/** The number of weekly occurrences from a start up to a calendar day. */
const countUntil = (start: number, lastDay: string): number =>
  Math.floor((Date.parse(lastDay) - Date.parse(dateValue(start))) / (7 * DAY)) + 1;

const TitleField = (props: TextProps & { autofocus?: boolean }): JSX.Element => (
  <Field label={t('event.title')} maxLength={MAX_LINE_LENGTH} {...props} />
);

const DescriptionField = (props: TextProps): JSX.Element => (
  <Field label={t('event.description')} rows={3} maxLength={MAX_DESCRIPTION_LENGTH} {...props} />
);

const ReasonField = (props: TextProps): JSX.Element => (
  <Field label={t('event.note')} maxLength={MAX_LINE_LENGTH} {...props} />
);

const FollowingSwitch = (props: { checked: boolean; onChange: (checked: boolean) => void }): JSX.Element => (
  <Card>
    <SwitchRow label={t('event.following')} {...props} />
  </Card>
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
  const { values, change, discard, discardButton } = useDraft(`new ${parley.opened.value?.id}`, {
    title: '',
    description: '',
    from: '',
    to: '',
    place: '',
    isWeekly: false,
    typedLastDay: undefined as string | undefined,
  });
  const { title, description, isWeekly, typedLastDay } = values;
  const schedule = scheduleIn(values);
  const zone = new Intl.DateTimeFormat().resolvedOptions().timeZone ?? 'UTC';
  const lastDay = typedLastDay ?? (schedule ? dateValue(addWeeks(schedule.start, DEFAULT_WEEKS, zone)) : '');
  const count = isWeekly && schedule ? countUntil(schedule.start, lastDay) : 1;
  const hasWrongCount = !(count >= 1 && count <= MAX_OCCURRENCES);
  const lastDate = schedule && !hasWrongCount ? addWeeks(schedule.start, count - 1, zone) : 0;
  const notice = whyNotForNewcomers(parley, lastDate);
  const send = async (): Promise<void> => {
    const event = { ...schedule!, title: clean(title), description: description.trim(), count, zone };
    await onSend(eventFormat.encode(withText(event, joinLines(describeNew(event)))));
    discard();
    onClose();
  };
  return (
    <Sheet title={t('event.new')} text={timer ? t('event.new.disappears') : undefined} onClose={onClose}>
      <Form action={t('event.send')} disabled={!clean(title) || !schedule || hasWrongCount} onSubmit={send}>
        {discardButton}
        <TitleField value={title} onInput={value => change({ title: value })} autofocus />
        <ScheduleFields input={values} onInput={change} />
        <DescriptionField value={description} onInput={value => change({ description: value })} />
        <Card>
          <SwitchRow label={t('event.weekly')} checked={isWeekly} onChange={value => change({ isWeekly: value })} />
        </Card>
        {isWeekly && (
          <Field
            label={t('event.lastDay')}
            type="date"
            value={lastDay}
            onInput={day => change({ typedLastDay: day })}
          />
        )}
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

/** Returns only what differs, since later dates may have a time or a place of their own. */
function changesBetween(old: Occurrence, { start, minutes, place }: Schedule, andFollowing: boolean): EventChange[] {
  const scope = { index: old.index, andFollowing };
  const changes: EventChange[] = [];
  if (start !== old.start || minutes !== old.minutes) changes.push({ type: 'move', ...scope, start, minutes });
  if (place !== old.place) changes.push({ type: 'relocate', ...scope, place });
  return changes;
}

/** Edits the words of an event, and the time and the place of its dates. Only those are announced. */
export function EditForm({ events, view, occurrence, onClose }: ChangeProps): JSX.Element {
  const { event } = view;
  const saved = inputOf(occurrence);
  const { values, change, discard, discardButton } = useDraft(`${view.id} ${occurrence.index}`, {
    title: event.title,
    description: event.description ?? '',
    ...saved,
    andFollowing: false,
    reason: '',
  });
  const { andFollowing, reason } = values;
  const title = clean(values.title);
  const typed: EventEdit[] = [
    { type: 'title', text: title },
    { type: 'description', text: values.description.trim() },
  ];
  const edits = typed.filter(({ type, text }) => text !== (event[type] ?? ''));
  const isSaved = values.from === saved.from && values.to === saved.to && values.place === saved.place;
  const schedule = isSaved ? occurrence : scheduleIn(values);
  const changes = schedule ? changesBetween(occurrence, schedule, andFollowing) : [];
  const { start, place } = schedule ?? occurrence;
  const keepsCancelled = andFollowing && view.occurrences.slice(occurrence.index).some(one => one.isCancelled);
  const resetsAnswers = Math.abs(start - occurrence.start) >= ANSWER_TOLERANCE_MS;
  const notice = (): string =>
    joinLines(
      `🔁 ${t('event.notice.moved', { title })}`,
      timeToSend(event, schedule!),
      place !== occurrence.place && place && `📍 ${place}`,
      start !== occurrence.start && t('event.notice.was', { time: timeToSend(event, occurrence) }),
      resetsAnswers && t('event.notice.answerAgain'),
      andFollowing && t('event.following'),
      reason.trim(),
      keepsCancelled && t('event.move.keepsCancelled'),
    );
  const save = async (): Promise<void> => {
    if (edits.length > 0) await events.edit(view, edits);
    if (changes.length > 0) await events.change(view, changes, notice());
    discard();
    onClose();
  };
  return (
    <Sheet title={t('event.edit')} text={localTime(occurrence)} onClose={onClose}>
      <Form
        action={t(isSaved ? 'save' : 'event.move.action')}
        disabled={!title || !schedule || edits.length + changes.length === 0}
        onSubmit={save}
      >
        {discardButton}
        <TitleField value={values.title} onInput={value => change({ title: value })} />
        {!occurrence.isCancelled && <ScheduleFields input={values} isSaved={isSaved} onInput={change} />}
        {!isSaved && (
          <>
            {occurrence.index < event.count - 1 && (
              <FollowingSwitch checked={andFollowing} onChange={value => change({ andFollowing: value })} />
            )}
            <ReasonField value={reason} onInput={value => change({ reason: value })} />
            {keepsCancelled && <small class="centered">{t('event.move.keepsCancelled')}</small>}
            {resetsAnswers && <small class="centered">{t('event.move.resets')}</small>}
          </>
        )}
        <DescriptionField value={values.description} onInput={value => change({ description: value })} />
        {edits.length > 0 && event.count > 1 && <small class="centered">{t('event.edit.text')}</small>}
      </Form>
    </Sheet>
  );
}

export function RemindForm({ events, view, occurrence, onClose }: ChangeProps): JSX.Element {
  const { remindable } = events.attendance(view, occurrence);
  const remind = async (): Promise<void> => {
    const question = `⏰ ${t('event.reminder', { title: clean(view.event.title) })}`;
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

/** Cancels the occurrences from one up to a day, or restores cancelled ones, with one notice. */
export function CancelForm({ events, view, occurrence, onClose }: ChangeProps): JSX.Element {
  const firstDay = dateValue(occurrence.start);
  const [lastDay, setLastDay] = useState(firstDay);
  const [andFollowing, setFollowing] = useState(false);
  const [note, setNote] = useState('');
  const isCancelled = !occurrence.isCancelled;
  const isInRange = ({ start }: Occurrence): boolean => start > occurrence.start && dateValue(start) <= lastDay;
  const later = andFollowing ? [] : view.occurrences.filter(one => isInRange(one) && one.isCancelled !== isCancelled);
  const dates = [occurrence, ...later.sort(byStart)];
  const until = later.length > 0 && t('event.notice.until', { date: date(later.at(-1)!.start), number: dates.length });
  const action = isCancelled ? 'cancel' : 'restore';
  const submit = (): Promise<void> => {
    const [title, reason] = [clean(view.event.title), note.trim()];
    const headline = isCancelled
      ? `${CANCELLED_MARK} ${t('event.notice.cancelled', { title })}`
      : `✅ ${t('event.notice.restored', { title })}`;
    const time = timeToSend(view.event, occurrence);
    const notice = joinLines(headline, time, until, andFollowing && t('event.following'), reason);
    const changes = dates.map(({ index }): EventChange => ({
      type: 'cancel',
      index,
      andFollowing,
      isCancelled,
      reason,
    }));
    return events.change(view, changes, notice).then(onClose);
  };
  return (
    <Sheet
      title={t(isCancelled && andFollowing ? 'event.endSeries' : `event.${action}`)}
      text={localTime(occurrence)}
      onClose={onClose}
    >
      <Form action={t(`event.${action}.action`)} onSubmit={submit}>
        {occurrence.index < view.event.count - 1 && (
          <>
            {!andFollowing && (
              <Field
                label={t('event.lastDayOfRange')}
                type="date"
                value={lastDay}
                onInput={setLastDay}
                min={firstDay}
              />
            )}
            {until && <small role="status">{until}</small>}
            <FollowingSwitch checked={andFollowing} onChange={setFollowing} />
          </>
        )}
        <ReasonField value={note} onInput={setNote} />
      </Form>
    </Sheet>
  );
}
