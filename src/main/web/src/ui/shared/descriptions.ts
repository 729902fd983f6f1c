import type { Content, Conversation, Delivery, Person, Problem } from '../../model';
import { nameOf } from './person';
import { language, t } from './texts';
import { date } from './time';
import { bytes } from './units';

/** Names in a row: "Ada, Ken and Mara". */
export const names = (people: readonly Person[]): string =>
  new Intl.ListFormat(language.value).format(people.map(nameOf));

/** An event as a line of text; null for other content. If `own` is set, the text says "You" instead of `author`. */
export function event(content: Content, author: string, own: boolean): string | null {
  switch (content.type) {
    case 'member': {
      const whom = content.whom ? nameOf(content.whom) : '';
      return own ? t(`you.${content.change}`, { whom }) : t(`they.${content.change}`, { author, whom });
    }
    case 'title':
      return own ? t('you.title', { title: content.title }) : t('they.title', { author, title: content.title });
    case 'keys':
      return own ? t(`you.${content.change}Keys`) : t(`they.${content.change}Keys`, { author });
    case 'renamed':
      return t('renamed', { from: content.from, to: content.to });
    default:
      return null;
  }
}

/** A message in one line, for the list and for notifications. */
export function line(content: Content, author: string, own: boolean): string {
  if (content.type === 'text') return content.text || content.file?.name || t(content.file?.width ? 'picture' : 'file');
  if (content.type === 'closed') return t(`closed.${content.reason}`);
  if (content.type === 'moved') return t('moved');
  return event(content, author, own) ?? '';
}

export function describeDelivery(delivery: Delivery, inGroup: boolean): string {
  switch (delivery.state) {
    case 'waiting':
      return t(delivery.offline ? 'delivery.offline' : 'delivery.sending');
    case 'on_nodes':
      return t('delivery.sent');
    case 'read':
      return inGroup ? t('delivery.readBy', { count: delivery.by.length }) : t('delivery.read');
    default:
      return t(`delivery.${delivery.state}`);
  }
}

/** Describes who can read a conversation. It warns if non-members can read it, or some members can't. */
export function encryption({ kind, peer, encryption: now }: Conversation): { text: string; warns: boolean } {
  if (kind === 'channel') return { text: t('plain.channel'), warns: false };
  if (now.state === 'plain') return { text: t(`plain.${now.reason}`), warns: true };
  if (now.state === 'unknown') return { text: '', warns: false };
  if (now.without.length > 0) {
    return { text: t('withoutKey', { names: names(now.without), count: now.without.length }), warns: true };
  }
  return {
    text: peer?.verified ? t('encrypted.checked', { date: date(peer.verified) }) : t('encrypted'),
    warns: false,
  };
}

const MINUTE = 60_000;

export function describeProblem(problem: Problem): string {
  switch (problem.code) {
    case 'clock': {
      const count = Math.max(1, Math.round(Math.abs(problem.ms) / MINUTE));
      return t(problem.ms > 0 ? 'problem.clockSlow' : 'problem.clockFast', { count });
    }
    case 'busy':
      return t('problem.busy', { count: Math.max(1, Math.ceil((problem.until - Date.now()) / 1000)) });
    case 'too_long':
      return t('problem.too_long', { count: problem.bytes - problem.limit });
    case 'no_key':
      return t(problem.withdrawn ? 'problem.key_withdrawn' : 'problem.no_key', { names: names(problem.people) });
    case 'file_too_large':
      return t('problem.file_too_large', { size: bytes(problem.limit) });
    case 'keys_replaced':
      return t('problem.keys_replaced', { date: date(problem.time) });
    default:
      return t(`problem.${problem.code}`);
  }
}
