import type { Chat, Person } from '../../../model';
import { offers } from '../../shared/offers';

/** The group's admins who can get a report. The network's admins are left out, since they are not chosen. */
export function groupAdminsOf(chat: Chat, author: Person): Person[] {
  return chat.members.value
    .flatMap(({ person, role }) => (role === 'admin' ? person : []))
    .filter(one => !one.isMe && !one.admin && !one.bot && !one.outside && !one.replaced && !one.blocked)
    .filter(one => (one.current ?? one.address) !== (author.current ?? author.address));
}

/** Whether somebody receives a report that goes to these admins of a group. */
export const hasRecipient = (groupAdmins: readonly Person[]): boolean =>
  offers('reportsToAdmins') || groupAdmins.length > 0;
