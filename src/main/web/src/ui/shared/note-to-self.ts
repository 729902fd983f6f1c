import { fold } from '../../fold';
import type { Person } from '../../model';
import { t } from './texts';

/** Whether a typed text finds the Note to self: by the beginning of its title or of the user's name. */
export const findsNotes = (text: string, me: Pick<Person, 'name'>): boolean =>
  [t('self'), me.name].some(name => fold(name).startsWith(fold(text.trim())));
