import { t } from '../shared/texts';

/** The options of every event, in the user's language. */
export const eventAnswers = (): string[] => [t('event.yes'), t('event.maybe'), t('event.no')];
