import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { MINUTE } from '../../engine/base/time';
import { MAX_MINUTES, MAX_PLACE_BYTES, type Schedule } from '../../engine/features/events/format';
import { isOver } from '../../engine/features/events/occurrences';
import { clean } from '../../engine/protocol/names';
import { LATEST } from '../../engine/protocol/records';
import { Field } from '../components/field';
import { currentTime } from '../shared/environment';
import { t } from '../shared/texts';
import { dateTimeValue } from '../shared/time';

/** A UTF-16 code unit takes at most three bytes. */
const MAX_PLACE_LENGTH = MAX_PLACE_BYTES / 3;

/** Reads a field in the user's time zone; NaN if it is empty or out of range. */
function timeIn(value: string): number {
  const time = new Date(value).getTime();
  return time >= 0 && time <= LATEST ? time : NaN;
}

/** Returns the fields for a time and a place, and their schedule if it is valid. */
export function useScheduleFields(initial?: Schedule): [JSX.Element, Schedule | undefined] {
  const [from, setFrom] = useState(initial ? dateTimeValue(initial.start) : '');
  const [to, setTo] = useState(initial?.minutes ? dateTimeValue(initial.start + initial.minutes * MINUTE) : '');
  const [place, setPlace] = useState(initial?.place ?? '');
  const start = timeIn(from);
  const minutes = to ? Math.round((timeIn(to) - start) / MINUTE) : 0;
  const schedule = { start, minutes, place: clean(place) };
  const hasWrongEnd = minutes < 0 || minutes > MAX_MINUTES;
  const error = hasWrongEnd ? t('event.wrongEnd') : isOver(schedule, currentTime()) && t('event.inThePast');
  // A new start keeps the duration.
  const moveStart = (value: string): void => {
    setFrom(value);
    if (minutes > 0 && timeIn(value) >= 0) setTo(dateTimeValue(timeIn(value) + minutes * MINUTE));
  };
  const fields = (
    <>
      <Field label={t('event.start')} type="datetime-local" value={from} onInput={moveStart} />
      <Field label={t('event.end')} type="datetime-local" value={to} onInput={setTo} min={from} />
      <p class="error-message alarm" role="status">
        {error}
      </p>
      <Field label={t('event.place')} value={place} onInput={setPlace} maxLength={MAX_PLACE_LENGTH} />
    </>
  );
  return [fields, start >= 0 && minutes >= 0 && !error ? schedule : undefined];
}
