/**
 * Decides what the page offers. A page of its own offers everything. On a hosted page the application owns the accounts
 * and the network, so routes and links are hidden unless they are listed here.
 */
import type { Application, Chat, Person } from '../../model';
import type { Route, SettingsPage } from './route';

/** What a hosted page lacks. */
type Capability =
  /** Recovery words, devices, the passphrase, logging out and leaving. The application's login replaces them. */
  | 'accountManagement'
  /** Invite links of every kind, and bots, which join by one. */
  | 'invitations'
  /** Names and texts in notifications, which would outlast the logout. */
  | 'notificationDetails'
  /** The application sets the user's name. */
  | 'renaming'
  /** The application's unread count needs read receipts. */
  | 'disablingReceipts'
  /** Signs of end-to-end encryption, such as safety numbers. The application has every key. */
  | 'secrecy'
  /** Reports to the network's admins. The only one is the application, which does not read them. */
  | 'reportsToAdmins';

const HOSTED_ROUTES: readonly Route['at'][] = ['list', 'chat', 'details', 'begin', 'create', 'groups', 'settings'];
const HOSTED_SETTINGS: readonly SettingsPage[] = ['blocked', 'storage', 'files', 'advanced'];
const HOSTED_LINKS = /#(chat|share)=/;

let application: Application | undefined;

/** Makes this a hosted page. Call it before the first render. */
export const restrictOffers = (host: Application): void => void (application = host);

export const offers = (_capability: Capability): boolean => !application;

export const offersSettings = (page: SettingsPage): boolean => !application || HOSTED_SETTINGS.includes(page);

export const offersRoute = (to: Route): boolean =>
  to.at === 'settings' && to.page ? offersSettings(to.page) : !application || HOSTED_ROUTES.includes(to.at);

/** Whether the page acts on the fragment of a URL. */
export const offersLink = (url: string): boolean => !application || HOSTED_LINKS.test(url);

/** Blocking the application would hide the groups to which it adds the user. */
export const offersBlocking = ({ address }: Person): boolean => address !== application?.address;

/** Whether users may leave a group, or change its members or their roles. In its own groups the application does. */
export function offersMemberChanges({ conversation, members }: Chat): boolean {
  if (!application || conversation.value.listed) return true;
  // The creator is the most senior member, and is unknown until the members have loaded.
  const [senior] = members.value;
  return !!senior && [senior.person, senior.addedBy].some(({ address }) => address !== application?.address);
}
