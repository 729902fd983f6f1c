/** The lazily loaded components, in one chunk. */
export { EventCard, ReminderButton } from './card';
export { NewEventForm } from './forms';
export { Upcoming } from './upcoming';
