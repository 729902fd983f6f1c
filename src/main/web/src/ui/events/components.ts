/** The lazily loaded components, in one chunk. */
export { EventCard, LinkButton } from './card';
export { NewEventForm } from './forms';
export { Upcoming } from './upcoming';
