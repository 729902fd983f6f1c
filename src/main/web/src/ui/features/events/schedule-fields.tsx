import type { JSX } from 'preact';
import { MINUTE } from '../../../engine/base/time';
import { MAX_MINUTES, MAX_PLACE_BYTES, type Schedule } from '../../../engine/features/events/format';
import { isOver } from '../../../engine/features/events/occurrences';
import { clean } from '../../../engine/protocol/names';
import { LATEST } from '../../../engine/protocol/records';
import { Field } from '../../components/field';
import { currentTime } from '../../shared/environment';
import { t } from '../../shared/texts';
import { dateTimeValue } from '../../shared/time';

/** A UTF-16 code unit takes at most three bytes. */
const MAX_PLACE_LENGTH = MAX_PLACE_BYTES / 3;

/** Reads a field in the user's time zone; NaN if it is empty or out of range. */
function timeIn(value: string): number {
  const time = new Date(value).getTime();
  return time >= 0 && time <= LATEST ? time : NaN;
}

/** A time and a place, as they are typed. */
interface ScheduleInput {
  readonly from: string;
  readonly to: string;
  readonly place: string;
}

export const inputOf = ({ start, minutes, place }: Schedule): ScheduleInput => ({
  from: dateTimeValue(start),
  to: minutes ? dateTimeValue(start + minutes * MINUTE) : '',
  place,
});

function parse({ from, to, place }: ScheduleInput): Schedule {
  const start = timeIn(from);
  return { start, minutes: to ? Math.round((timeIn(to) - start) / MINUTE) : 0, place: clean(place) };
}

function errorIn(schedule: Schedule): string | false {
  const hasWrongEnd = schedule.minutes < 0 || schedule.minutes > MAX_MINUTES;
  return hasWrongEnd ? t('event.wrongEnd') : isOver(schedule, currentTime()) && t('event.inThePast');
}

/** Returns undefined if the input is incomplete or invalid. */
export function scheduleIn(input: ScheduleInput): Schedule | undefined {
  const schedule = parse(input);
  return schedule.start >= 0 && schedule.minutes >= 0 && !errorIn(schedule) ? schedule : undefined;
}

interface Props {
  input: ScheduleInput;
  /** Whether the input is what was saved before, which may lie in the past. */
  isSaved?: boolean;
  onInput: (fields: Partial<ScheduleInput>) => void;
}

export function ScheduleFields({ input, isSaved, onInput }: Props): JSX.Element {
  const schedule = parse(input);
  // A new start keeps the duration.
  const moveStart = (from: string): void => {
    const keepsDuration = schedule.minutes > 0 && timeIn(from) >= 0;
    onInput({ from, ...(keepsDuration && { to: dateTimeValue(timeIn(from) + schedule.minutes * MINUTE) }) });
  };
  return (
    <>
      <Field label={t('event.start')} type="datetime-local" value={input.from} onInput={moveStart} />
      <Field
        label={t('event.end')}
        type="datetime-local"
        value={input.to}
        onInput={to => onInput({ to })}
        min={input.from}
      />
      <p class="error-message alarm" role="status">
        {!isSaved && errorIn(schedule)}
      </p>
      <Field
        label={t('event.place')}
        value={input.place}
        onInput={place => onInput({ place })}
        maxLength={MAX_PLACE_LENGTH}
      />
    </>
  );
}
