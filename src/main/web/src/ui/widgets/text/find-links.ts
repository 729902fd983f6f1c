/** Finds web addresses, mail addresses and phone numbers in a text, in linear time. */
import { parseUrl } from '../../../parse-url';

export interface Link {
  /** The link's range in the text. */
  readonly start: number;
  readonly end: number;
  readonly href: string;
  /** What to show in place of the written text, if that disguises the host. */
  readonly label?: string | undefined;
}

type Target = Pick<Link, 'href' | 'label'>;

/** Asserts that a match does not start inside a word, a path or an address. */
const AT_START = /(?<![\p{L}\p{M}\p{N}_.+%@/-])/u.source;
/**
 * An e-mail address must follow whitespace, apart from brackets and quotes. A mere suffix would be somebody else's
 * address.
 */
const MAIL_START = /(?<=(?:^|\p{White_Space})[\p{Ps}\p{Pi}\p{Pf}<"'¿¡]{0,3})/u.source;
/** The rest of a URL, which ends at whitespace, quotes and bidi control characters. */
const WEB_REST = /[^\s<>"'\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]+/u.source;
/**
 * An e-mail address, in ASCII only to exclude homoglyphs. With a colon and a path, it is a Git or SSH address instead.
 */
const MAIL = /\w[\w.+'-]{0,63}@(?:[a-z\d-]{1,63}\.){1,8}[a-z]{2,24}(?![\p{L}\p{N}@-]|[.:][\p{L}\p{N}])/u.source;
/** IBANs are matched only to skip them, since their end can look like a phone number. */
const IBAN = /\b[a-z]{2}\d\d(?: [a-z\d]{4}){2,7}(?: \d{1,3})?/u.source;
/** A French phone number, with dots between pairs of digits. */
const DOTTED = /0[1-9](?:\.\d\d){4}/u.source;
/** A spaced slash after a complete phone number separates it from the next one. */
const LIST_SLASH = /(?<=(?:\d[ -]?){9}) \/ /u.source;
/** All digits in a row, so that no part of a longer number is taken for a phone number. */
const DIGITS = String.raw`\+?(?:\d|\(\+?\d{1,5}\))(?:(?!${LIST_SLASH})(?: ?[/\u2011-] ?|[ \u00a0\u202f])?(?:\d|\(\d{1,5}\)))*`;
const CANDIDATE = new RegExp(
  `(?<web>(?:https?://|${AT_START}www\\.)${WEB_REST})|${MAIL_START}(?<mail>${MAIL})|${IBAN}|(?<digits>${DOTTED}|${DIGITS})`,
  'giu',
);

const AFTER_LINK = '.,:;!?]}…';
/** A phone number must start with a country code or the 0 of an area code. Other numbers are usually something else. */
const PHONE = /^(?:(?:\+|00)[1-9]\d{7,14}|0[1-9]\d{7,10})$/;
const NORTH_AMERICAN_PHONE = /^(?:\([2-9]\d\d\) ?|[2-9]\d\d-)\d{3}-\d{4}$/;
const DATE = /^\d\d[/-](?:\d\d?[/-]\d|20\d\d\b)/;
/** The contexts that make a number part of a code, a time or an amount, rather than a phone number. */
const BEFORE_OTHER_NUMBER = /(?:[a-z_#=/-]|\d[.,:]|\p{Sc} ?)$/iu;
const AFTER_OTHER_NUMBER = /^(?:[a-z_]|[.,:]\d|\s?(?:[\p{Sc}%]|(?:euro?|usd|chf|gbp)\b))/iu;
/** How many characters around a number the context patterns examine. */
const CONTEXT = 6;

export function findLinks(text: string): Link[] {
  const links: Link[] = [];
  for (const { 0: match, index: start, groups } of text.matchAll(CANDIDATE)) {
    const { web, mail, digits } = groups!;
    const written = web ? withoutPunctuation(web) : match;
    const end = start + written.length;
    let target: Target | undefined;
    if (web) target = webTarget(written);
    else if (mail) target = { href: `mailto:${mail}` };
    else if (digits && standsAlone(text, start, end)) target = phoneTarget(digits);
    if (target) links.push({ start, end, ...target });
  }
  return links;
}

/** Removes the punctuation of the sentence around a link. A regular expression for that would take quadratic time. */
function withoutPunctuation(written: string): string {
  const punctuation = written.includes('(') ? AFTER_LINK : `${AFTER_LINK})`;
  let end = written.length;
  while (punctuation.includes(written[end - 1]!)) end--;
  return written.slice(0, end);
}

/**
 * Protects against misleading links: a URL with credentials is not linked, and a disguised host is shown in its real
 * form.
 */
function webTarget(written: string): Target | undefined {
  const hasScheme = /^http/i.test(written);
  const whole = hasScheme ? written : `https://${written}`;
  if (!parseUrl(whole)) return undefined;
  const url = new URL(whole);
  if (url.username || url.password || (!hasScheme && url.hostname.split('.').length < 3)) return undefined;
  const isSameHost = whole.toLowerCase().startsWith(`${url.protocol}//${url.host}`);
  return { href: url.href, label: isSameHost ? undefined : url.href };
}

const standsAlone = (text: string, start: number, end: number): boolean =>
  !BEFORE_OTHER_NUMBER.test(text.slice(Math.max(0, start - CONTEXT), start)) &&
  !AFTER_OTHER_NUMBER.test(text.slice(end, end + CONTEXT));

function phoneTarget(written: string): Target | undefined {
  // The 0 of "+49 (0)30" is not dialled.
  const number = written.replace(/(?<=\d\s?)\(0\)/, '').replace(/[^+\d]/g, '');
  const isPhone = (PHONE.test(number) && !DATE.test(written)) || NORTH_AMERICAN_PHONE.test(written);
  return isPhone ? { href: `tel:${number}` } : undefined;
}
