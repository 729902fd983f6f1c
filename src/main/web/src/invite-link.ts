/** The parameters after the code of a group's invite link. The sender writes them, so none of them is verified. */
import type { ChatId } from './model';

export interface Invite {
  /** Empty in the link of a listed group that admits nobody to the network. */
  readonly code: string;
  /** The code of a link to the network, for an outsider who opens the link of a closed group. */
  readonly club?: string | undefined;
  /** The listed group to join. `code` then leads to the network. */
  readonly group?: ChatId | undefined;
  /** The name of an admin whom an outsider can ask for a link to the network. */
  readonly ask?: string | undefined;
}

/** Parses what follows `#join=`. */
export function readInvite(text: string): Invite {
  const [code = '', ...rest] = text.split('&');
  const parameters = new URLSearchParams(rest.join('&'));
  const [club, group, ask] = ['club', 'group', 'ask'].map(name => parameters.get(name) || undefined);
  return { code, club, group, ask };
}

export function extendLink(url: string, parameters: Omit<Invite, 'code'>): string {
  const given = Object.entries(parameters).flatMap(([name, value]) => (value ? [[name, value]] : []));
  return given.length > 0 ? `${url}&${new URLSearchParams(given)}` : url;
}

/** @param url a link to the network, or else the node's base URL */
export const listedGroupLink = (url: string, group: ChatId): string =>
  extendLink(url.includes('#join=') ? url : `${url}#join=`, { group });
