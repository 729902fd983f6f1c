/** The buttons with which the user answers for each of her party. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { type Choices, choicesFor } from '../../../engine/features/events/answers';
import { AUTHOR, type Choice, CHOICES } from '../../../engine/features/events/format';
import { isOver, type Occurrence } from '../../../engine/features/events/occurrences';
import { clean } from '../../../engine/protocol/names';
import { showToast } from '../../components/toast';
import { describeProblem } from '../../shared/descriptions';
import { currentTime } from '../../shared/environment';
import { problemOf } from '../../shared/errors';
import { locale, t } from '../../shared/texts';
import type { Selection } from './forms';

/** Resolves to whether the answer is stored. */
type Answerer = (name: string, choice: Choice | undefined) => Promise<boolean>;

/** Returns the choices for the user's party, and a function that makes one. */
export function useChoices(occurrence: Occurrence, selection: Selection | undefined): [Choices, Answerer] {
  // The optimistic choices, since a second tap may come before the first answer is stored.
  const [pending, setPending] = useState<readonly (readonly [string, Choice | undefined])[]>([]);
  const answer: Answerer = async (name, choice) => {
    const { events, view } = selection!;
    const entry = [name, choice] as const;
    setPending(all => [...all, entry]);
    try {
      await events.answer(view, occurrence, choice, name);
      return true;
    } catch (e) {
      showToast(`${t('notSent.rsvp')} ${describeProblem(problemOf(e))}`);
      return false;
    } finally {
      setPending(all => all.filter(other => other !== entry));
    }
  };
  return [new Map([...choicesFor(selection?.view.party ?? [AUTHOR], occurrence), ...pending]), answer];
}

export const isAuthorAlone = (choices: Choices): boolean => choices.size === 1 && choices.has(AUTHOR);

interface LinesProps {
  choices: Choices;
  offered: readonly Choice[];
  disabled: boolean;
  tabIndex?: number;
  onAnswer: (name: string, choice: Choice | undefined) => Promise<unknown>;
}

/** A line of buttons for each person. A second tap withdraws the answer. */
export function ChoiceLines({ choices, offered, disabled, tabIndex, onAnswer }: LinesProps): JSX.Element {
  return (
    <>
      {[...choices].map(([name, chosen]) => {
        const label = isAuthorAlone(choices) ? undefined : name === AUTHOR ? t('message.you') : clean(name);
        return (
          <div key={name} class="event-rsvp" role={label ? 'group' : undefined} aria-label={label}>
            {label && (
              <b class="truncated">
                <bdi>{label}</bdi>
              </b>
            )}
            {offered.map(choice => (
              <button
                type="button"
                tabIndex={tabIndex}
                disabled={disabled}
                aria-pressed={choice === chosen}
                onClick={() => void onAnswer(name, choice === chosen ? undefined : choice)}
              >
                {t(`event.${choice}`)}
              </button>
            ))}
          </div>
        );
      })}
    </>
  );
}

interface Props extends Partial<Selection> {
  occurrence: Occurrence;
  tabIndex?: number;
}

/** The user's own answer, and below it everybody's tally. The buttons are disabled until the event's view is loaded. */
export function RsvpButtons({ events, view, occurrence, tabIndex }: Props): JSX.Element | null {
  const [choices, answer] = useChoices(occurrence, events && view && { events, view, occurrence });
  if (occurrence.isCancelled) return null;
  const tally = CHOICES.flatMap(choice => {
    const { length } = occurrence.answers[choice];
    return length > 0 ? `${t(`event.people.${choice}`)}: ${length.toLocaleString(locale.value)}` : [];
  });
  return (
    <div class="event-answers">
      <ChoiceLines
        choices={choices}
        offered={CHOICES}
        disabled={!view?.mayAnswer || isOver(occurrence, currentTime())}
        tabIndex={tabIndex}
        onAnswer={answer}
      />
      <small class="event-tally">{tally.join(' · ') || t('event.people.unanswered')}</small>
    </div>
  );
}
