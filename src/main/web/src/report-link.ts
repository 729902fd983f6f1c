/** The link at the end of a report. The reporter writes it, so nothing in it is verified. */
import type { Address, MessageId } from './model';

export interface Reported {
  readonly message: MessageId;
  readonly author: Address;
}

export const reportFragment = ({ message, author }: Reported): string => `#purge=${message}&by=${author}`;

/** Parses the link with which a text or a URL ends. */
export function reportedIn(text: string): Reported | undefined {
  const [, message, author] = /#purge=([0-9a-f]{64})&by=(0x[0-9a-f]{40})$/.exec(text) ?? [];
  return message && author ? { message, author } : undefined;
}

/** Removes the last line of a report, which is its link. */
export const withoutReportLink = (text: string): string => (reportedIn(text) ? text.replace(/\n\S+$/, '') : text);
