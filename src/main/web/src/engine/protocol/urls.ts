import type { Address, Connection } from '../../model';

const THIS_MACHINE = ['127.0.0.1', 'localhost', '[::1]'];

/** Classifies the origin from which the web client was loaded. */
export function originOf({ protocol, hostname }: Pick<URL, 'protocol' | 'hostname'>): Connection['origin'] {
  if (THIS_MACHINE.includes(hostname) || hostname.endsWith('.localhost')) return 'this_machine';
  return protocol === 'https:' ? 'https' : 'exposed';
}

export const invitationOf = (address: Address, base: URL): string => `${base.href}#${address}`;

/** The address after the `#` of a link, or else the first one in a text; undefined if there is none. */
export function addressIn(text: string): Address | undefined {
  const all = text.toLowerCase().match(/(?<![0-9a-z])0x[0-9a-f]{40}(?![0-9a-z])/g);
  return all?.find(address => text.toLowerCase().includes(`#${address}`)) ?? all?.[0];
}
