/** Parses what bots offer and answer. Anybody can claim to be a bot, so all of it is bounded and sanitized. */
import type { EncodedKeyboard } from '../../../model';
import { parseUrl } from '../../../parse-url';
import { fromJson, fromUtf8, Malformed, unbase64, utf8 } from '../../base/bytes';
import type { Identity } from '../../protocol/identity';
import { clean } from '../../protocol/names';
import { require } from '../../protocol/wire';

const KINDS = ['inline', 'reply', 'one-time'] as const;
const MAX_BYTES = 16 * 1024;
const MAX_BUTTONS = 100;
const MAX_ROW_BUTTONS = 12;
const MAX_LABEL_BYTES = 256;
const MAX_LABEL_LINES = 3;
const MAX_DATA_BYTES = 64;
const MAX_URL_BYTES = 2_048;
const WEB_URL = /^https?:\/\/[^\s/]\S*$/i;
const SHORT_GAP = /[ \n\u00a0\u202f]{1,2}/g;
/** The emoji flags of England, Scotland and Wales, which are written with invisible tags. */
const SUBDIVISION_FLAG = /\u{1f3f4}[\u{e0061}-\u{e007a}]{5}\u{e007f}/gu;

/** The type of the identity's item with the menu of commands. */
const COMMANDS = 5;
const MAX_COMMANDS = 100;
const COMMAND = /^\w{1,32}$/;
const MAX_DESCRIPTION_BYTES = 1_024;
const MAX_ANSWER_BYTES = 800;

export interface Button {
  /** Exactly what is shown, and what a reply button sends. */
  readonly label: string;
  readonly data?: string;
  readonly url?: URL;
}

export interface Keyboard {
  readonly kind: (typeof KINDS)[number];
  /** Empty if the keyboard removes the previous reply keyboard. */
  readonly rows: readonly (readonly Button[])[];
}

export interface CommandMenu {
  /** Follows a command, after an `@`, to choose among several bots. */
  readonly username?: string;
  readonly commands: readonly { readonly command: string; readonly description: string }[];
}

export interface BotAnswer {
  /** May be empty. */
  readonly text: string;
  /** Whether the text stays until the user closes it. */
  readonly isAlert: boolean;
}

const isText = (value: unknown, maxBytes: number): value is string =>
  typeof value === 'string' && value !== '' && utf8(value).length <= maxBytes;

/** Returns undefined if the bytes are no JSON, or `parse` finds them malformed. */
function parseJson<T>(bytes: Uint8Array, parse: (json: ReturnType<typeof fromJson>) => T): T | undefined {
  try {
    return parse(fromJson(fromUtf8(bytes)));
  } catch (e) {
    if (e instanceof Malformed) return undefined;
    throw e;
  }
}

/** Returns a label unchanged if all of it can be seen, since a bot recognizes a reply by its exact text. */
function visible(label: string): string {
  const simplified = label.replace(SUBDIVISION_FLAG, 'x').replace(SHORT_GAP, ' ');
  const isVisible = simplified === withoutHidden(simplified) && label.split('\n').length <= MAX_LABEL_LINES;
  return isVisible ? label : withoutHidden(label);
}

const withoutHidden = (text: string): string => clean(text.replace(/\p{Variation_Selector}{2,}/gu, ''));

function buttonOf(json: Record<string, unknown> | null, isInline: boolean): Button {
  const { label, data = null, url = null } = json ?? {};
  require(isText(label, MAX_LABEL_BYTES), 'a label');
  require(isInline ? (data === null) !== (url === null) : data === null && url === null, 'one action');
  if (data !== null) {
    require(isText(data, MAX_DATA_BYTES), 'callback data');
    return { label: visible(label), data };
  }
  if (url === null) return { label: visible(label) };
  const parsed = isText(url, MAX_URL_BYTES) && WEB_URL.test(url) && parseUrl(url);
  require(!!parsed, 'a web address');
  return { label: visible(label), url: parsed };
}

/** Returns undefined for a keyboard that is malformed, or of an unknown kind. */
export function parseKeyboard(encoded: EncodedKeyboard): Keyboard | undefined {
  const [kind, bytes] = [KINDS[encoded.kind], unbase64(encoded.rows)];
  if (!kind || bytes.length > MAX_BYTES) return undefined;
  return parseJson(bytes, rows => {
    require(Array.isArray(rows) && rows.flat().length <= MAX_BUTTONS, 'a list of rows');
    return {
      kind,
      rows: rows.map(row => {
        require(Array.isArray(row) && row.length > 0 && row.length <= MAX_ROW_BUTTONS, 'a row');
        return row.map(button => buttonOf(button, kind === 'inline'));
      }),
    };
  });
}

export function menuIn(identity: Identity | undefined, isDialog: boolean): CommandMenu {
  const item = identity?.items.find(({ type }) => type === COMMANDS);
  const menu =
    item &&
    parseJson(item.value, json => {
      const { username, all, dialogs, groups } = json ?? {};
      const list = (isDialog ? dialogs : groups) ?? all;
      require(Array.isArray(list) && list.length <= MAX_COMMANDS, 'a list of commands');
      require(typeof username === 'string' && /^\w{1,64}$/.test(username), 'a username');
      const commands = list.map(one => {
        const { command, description } = one ?? {};
        require(typeof command === 'string' && COMMAND.test(command), 'a command');
        require(isText(description, MAX_DESCRIPTION_BYTES), 'a description');
        return { command, description: clean(description) };
      });
      return { username, commands };
    });
  return menu ?? { commands: [] };
}

/** Returns undefined unless the plaintext answers the given press. */
export const parseAnswer = (plaintext: Uint8Array, pressId: string): BotAnswer | undefined =>
  parseJson(plaintext, json => {
    const { press, text, alert } = json ?? {};
    require(press === pressId && (text === '' || isText(text, MAX_ANSWER_BYTES)), 'an answer');
    return { text: text.split('\n').map(clean).filter(Boolean).join('\n'), isAlert: alert === true };
  });
