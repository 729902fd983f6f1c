import { formatLabel, formatPreview } from '../../engine/protocol/extensions';
import type { Address, Content, Delivery, Person, Problem } from '../../model';
import { describeFiles } from './describe-files';
import { currentTime } from './environment';
import { nameOf } from './person';
import { plainText } from './plain-text';
import { language, t } from './texts';
import { date } from './time';
import { bytes, duration, exactDuration } from './units';

/** Formats a list of names: "Ada, Ken and Mara". */
export const names = (people: readonly Person[]): string =>
  new Intl.ListFormat(language.value).format(people.map(nameOf));

const NAMED = 5;

/** The first few of `total` people: "Ada, Ken, Mara, Noor, Tom and 7 more". */
export function someNames(people: readonly Person[], total = people.length): string {
  const named = people.slice(0, NAMED);
  if (total <= named.length || named.length === 0) return names(named);
  return t('revert.more', { names: named.map(nameOf).join(', '), count: total - named.length });
}

/** An event as a line of text; empty for other content. If `own` is set, the text says "You" instead of `author`. */
export function event(content: Content, author: string, own: boolean, me?: Address): string {
  const who = own ? 'you' : 'they';
  switch (content.type) {
    case 'member': {
      const { change, whom } = content;
      if (change === 'created' || change === 'left' || change === 'locked') return t(`${who}.${change}`, { author });
      if (change === 'gained_access' || change === 'lost_access') return t(`they.${change}`, { author });
      if (change === 'joined' && whom) {
        return t(`${whom.address === me ? 'me' : who}.byLink`, { author, whom: nameOf(whom) });
      }
      // Without `whom`, the author has changed their own role.
      if (!whom || change === 'joined')
        return t(`${who}.${change === 'made_member' ? 'resigned' : 'joined'}`, { author });
      return t(`${whom.address === me ? 'me' : who}.${change}`, { author, whom: nameOf(whom) });
    }
    case 'title':
      return t(`${who}.title`, { author, title: content.title });
    case 'description':
    case 'pins':
      return t(`${who}.${content.type}`, { author });
    case 'picture':
      return t(`${who}.${content.removed ? 'photoRemoved' : 'photo'}`, { author });
    case 'timer':
      if (content.seconds === 0) return t(`${who}.timerOff`, { author });
      return t(`${who}.timer`, { author, time: exactDuration(content.seconds) });
    case 'history':
      return t(`${who}.${content.isOn ? 'historyOn' : 'historyOff'}`, { author });
    case 'reset':
      return t('they.reset', { author });
    case 'moved':
      return t(`${who}.moved`, { author });
    case 'new_account':
      if (content.addedBy) {
        const by = content.addedBy.address === me ? 'byMe' : 'by';
        return own
          ? t('you.newAccount.by', { name: nameOf(content.addedBy) })
          : t(`they.newAccount.${by}`, { author, name: nameOf(content.addedBy) });
      }
      if (!content.confirmedBy || own) return t(`${who}.newAccount`, { author });
      return `${t('they.newAccount', { author })} ${describeConfirmation(content.confirmedBy, me)}`;
    case 'renamed':
      return t('they.renamed', { from: content.from || t('person.unknown'), to: content.to || t('person.unknown') });
    default:
      return '';
  }
}

/** Describes who has confirmed a person's new account. */
export function describeConfirmation(admin: Person | undefined, me: Address | undefined): string {
  if (!admin) return t('newAccount.unconfirmed');
  if (admin.address === me) return t('newAccount.confirmedByYou');
  return admin.name ? t('newAccount.confirmed', { name: nameOf(admin) }) : t('newAccount.confirmedByAdmin');
}

/** A message in one line, for the list and for notifications. */
export function line(content: Content, author: string, own: boolean, me?: Address): string {
  if (content.type === 'closed') return t(`stretch.${content.reason}`, { count: 1, number: 1 });
  if (content.type === 'deleted') return describeDeleted(content.admin, me);
  if (content.type !== 'text') return event(content, author, own, me);
  const label = formatLabel(content);
  if (label) return `${formatPreview(content)} ${t(label)}`;
  return formatPreview(content) ?? (plainText(content) || (content.files ? describeFiles(content.files) : ''));
}

/** The placeholder text of a deleted message. `admin` is set if an admin has deleted it. */
export function describeDeleted(admin: Person | undefined, me: Address | undefined): string {
  if (!admin) return t('message.deleted');
  if (admin.address === me) return t('message.deletedByYou');
  // The network's root key has no name.
  return admin.name ? t('message.deletedBy', { name: nameOf(admin) }) : t('message.deletedByAdmin');
}

export function describeDelivery(delivery: Delivery): string {
  switch (delivery.state) {
    case 'waiting':
      if (delivery.reader) return t('delivery.waiting');
      return t(delivery.offline ? 'delivery.offline' : 'delivery.sending');
    case 'on_nodes':
      return t('delivery.sent');
    case 'failed':
      return t(delivery.change ? `notSent.${delivery.change}` : 'delivery.failed');
    default:
      return t(`delivery.${delivery.state}`);
  }
}

/** The advice on whom to contact when an invite link is no longer valid. */
export function describeRemedy({ reason, ask, admin }: Extract<Problem, { code: 'link_ended' }>): string {
  if (reason === 'members_only') return admin ? t('linkEnd.askForClub', { name: admin }) : t('linkEnd.askAdminForClub');
  if (reason === 'inviter_left') return t('linkEnd.askAdmin');
  if (reason === 'removed') return t('linkEnd.askToAdd');
  if (reason === 'too_many_waiting') return t('linkEnd.tryLater');
  if (reason === 'group_full') return ask ? t('linkEnd.tell', { name: nameOf(ask) }) : t('linkEnd.tellSender');
  return ask ? t('linkEnd.ask', { name: nameOf(ask) }) : t('linkEnd.askSender');
}

export function describeProblem(problem: Problem): string {
  switch (problem.code) {
    case 'clock':
      return t(problem.ms > 0 ? 'problem.clockSlow' : 'problem.clockFast', { time: duration(Math.abs(problem.ms)) });
    case 'texts_ahead':
      return t('problem.texts_ahead', { time: duration(problem.ms) });
    case 'busy':
      return t('problem.busy', { count: Math.max(1, Math.ceil((problem.until - currentTime()) / 1000)) });
    case 'too_long':
      return t('problem.too_long', { count: problem.bytes - problem.limit });
    case 'no_key':
      return t('problem.no_key', { name: nameOf(problem.person) });
    case 'group_full':
    case 'too_many':
    case 'too_many_for_everyone':
      return t(`problem.${problem.code}`, { limit: problem.limit.toLocaleString(language.value) });
    case 'file_too_large': {
      // Round the limit down, so that a file of the displayed size is accepted.
      const step = problem.limit < 1e6 ? 1e3 : problem.limit < 1e8 ? 1e6 : 1e7;
      const size = bytes(problem.limit - (problem.limit % step));
      const count = problem.names?.length;
      if (!count) return t('problem.file_too_large', { size });
      const named = problem.names.slice(0, NAMED).join(', ');
      const all = count > NAMED ? t('revert.more', { names: named, count: count - NAMED }) : named;
      const text = t('problem.file_too_large.named', { names: all, count, size });
      return problem.isVideo ? `${text} ${t('media.notSmaller')}` : text;
    }
    case 'too_many_files':
      return t('problem.too_many_files', { limit: problem.limit });
    case 'keys_replaced':
      return t('problem.keys_replaced', { date: date(problem.time) });
    case 'word_unknown':
      return t('words.check.word', { position: problem.position });
    case 'word_count':
      return t('problem.word_count', { typed: problem.count });
    case 'passkey_replaced':
      return t('problem.words_replaced');
    case 'link_ended':
      return `${t(`linkEnd.${problem.reason}`)} ${describeRemedy(problem)}`;
    case 'not_invited':
      if (problem.lost || problem.waiting) return t(problem.lost ? 'problem.lost' : 'problem.waiting');
      return t(problem.replaced ? 'problem.replaced' : problem.removed ? 'problem.removed' : 'problem.not_invited');
    case 'many_joins':
      return t('problem.many_joins', { count: problem.count });
    case 'quota_exceeded':
      return t('problem.quota_exceeded', { size: bytes(problem.limit) });
    default:
      return t(`problem.${problem.code}`);
  }
}
