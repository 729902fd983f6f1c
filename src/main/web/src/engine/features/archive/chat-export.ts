/** Exports one chat as JSON or HTML. */
import type { Address, ChatId, ExportWords } from '../../../model';
import { TEXT, type Text } from '../../protocol/content';
import { blocksOf, BOLD, CODE, ITALIC, STRIKE } from '../../protocol/conversation/markdown';
import type { MessageView } from '../../protocol/conversation/message-view';
import { ALL } from '../../protocol/items';
import type { Message } from '../../store/documents';
import type { Messages } from '../../store/messages/messages';
import { shownOf } from '../../store/messages/shown';
import type { People } from '../../sync/people';
import type { Session } from '../../sync/session';
import type { Successors } from '../succession/successors';

interface Line {
  readonly message: Message;
  readonly view: MessageView;
  /** Absent if the message was deleted. */
  readonly text: Text | undefined;
}

const TAGS = [
  [CODE, 'code'],
  [STRIKE, 's'],
  [ITALIC, 'em'],
  [BOLD, 'strong'],
] as const;
const BLOCKS = { text: 'p', item: 'p', quote: 'blockquote', code: 'pre' };
const STYLE = `:root{color-scheme:light dark}body{font:1rem/1.4 system-ui;max-width:44rem;margin:auto;padding:1rem}
article{border-top:1px solid #8884;padding:.6rem 0}small{display:block;opacity:.75}
p,pre,blockquote{margin:.2rem 0;white-space:pre-wrap;overflow-wrap:anywhere}
blockquote{border-inline-start:3px solid #888;padding-inline-start:.6rem}`;

export interface ExportParts {
  readonly session: Session;
  readonly messages: Messages;
  readonly people: People;
  readonly successors: Successors;
}

/** Yields a chat's text messages in pages, oldest first, skipping disappearing messages. */
async function* pagesOf(parts: ExportParts, id: ChatId): AsyncGenerator<Line[]> {
  const timeOf = (one: ChatId): number => parts.session.store.tables.chat.peekRequired(one).time;
  // Include the dialogs with replaced keys, which the UI shows as part of this one.
  const earlier = [...parts.successors.earlier(id).peek()].sort((a, b) => timeOf(a) - timeOf(b));
  for (const one of [...earlier, id]) yield* storedPagesOf(parts, one);
}

async function* storedPagesOf({ session, messages }: ExportParts, id: ChatId): AsyncGenerator<Line[]> {
  const { db, tables } = session.store;
  const facts = await messages.loadFacts(id);
  for await (const page of db.allPages(tables.chat.requiredNumber(id))) {
    const chat = tables.chat.peekRequired(id);
    yield page.flatMap(message => {
      const view = message.type === TEXT && !message.closed && shownOf(chat, message, facts, session.env.now());
      if (!view) return [];
      const text = view.content?.type === TEXT ? view.content : undefined;
      const isLeftOut = view.disappearsAt || (view.state === 'shown' && !text);
      return isLeftOut ? [] : [{ message, view, text }];
    });
  }
}

export async function exportJson(parts: ExportParts, id: ChatId): Promise<Blob> {
  const { self, store } = parts.session;
  const { kind, peer, title } = store.tables.chat.peekRequired(id);
  const named = new Set([self, peer ?? self]);
  const name = (address: Address): Address => (named.add(address), address);
  const jsonOf = ({ message: { id, author, ts, encrypted }, view, text }: Line) => ({
    ...{ msg_id: id, author: name(author), ts, encrypted },
    ...(text
      ? {
          ...{ text: text.text, markdown: text.markdown, reply_to: text.replyTo, forwarded: text.forwarded },
          mentions: text.mentions?.map(({ user }) => (user === ALL ? 'all' : name(user))),
          edited_ts: view.editedAt,
          files: text.files?.map(({ name, size }) => ({ name, size })),
        }
      : { deleted_by: name(view.admin ?? author) }),
    ...(view.reactions.reactors.length > 0 && {
      reactions: view.reactions.reactors.map(({ emoji, user }) => ({ emoji, user: name(user) })),
    }),
  });
  const head = {
    chat_id: id,
    kind,
    ...(peer ? { peer } : { title }),
    exported_by: self,
    exported_ts: parts.session.env.now(),
  };
  const pieces: BlobPart[] = [`${JSON.stringify(head).slice(0, -1)},"messages":[`];
  let count = 0;
  for await (const lines of pagesOf(parts, id))
    pieces.push(new Blob(lines.map(line => `${count++ > 0 ? ',' : ''}\n${JSON.stringify(jsonOf(line))}`)));
  const people = [...named].map(address => {
    return { address, name: parts.people.show(address, true).name };
  });
  return new Blob([...pieces, `\n],"people":${JSON.stringify(people)}}\n`], { type: 'application/json' });
}

const escape = (text: string): string => text.replace(/[&<>"']/g, char => `&#${char.charCodeAt(0)};`);

export async function exportPage(parts: ExportParts, id: ChatId, words: ExportWords): Promise<Blob> {
  const nameOf = (address: Address): string => {
    const { name, nameMark } = parts.people.show(address, true);
    // People without a name differ by their addresses alone.
    const label = name ? escape(name) + (nameMark ? ` (${address})` : '') : `${escape(words.unknown)} ${address}`;
    return `<bdi title="${address}">${label}</bdi>`;
  };
  const body = (text: Text): string[] =>
    blocksOf(text).map(({ kind, label, runs }) => {
      const html = runs.map(({ text, styles, mention }) =>
        TAGS.reduce(
          (inner, [style, tag]) => (styles & style ? `<${tag}>${inner}</${tag}>` : inner),
          mention ? `@${mention.user === ALL ? 'all' : nameOf(mention.user)}` : escape(text),
        ),
      );
      const start = kind === 'item' ? `${escape(label)} ` : '';
      return `<${BLOCKS[kind]} dir="auto">${start}${html.join('')}</${BLOCKS[kind]}>`;
    });
  const times = new Intl.DateTimeFormat(words.locale, { dateStyle: 'medium', timeStyle: 'short' });
  const article = ({ message, view, text }: Line): string => {
    const notes = [times.format(message.ts), text?.forwarded && words.forwarded, view.editedAt && words.edited];
    const reactions = view.reactions.reactors.map(({ emoji, user }) => `${escape(emoji)} ${nameOf(user)}`);
    return [
      `<article id="m${message.id}"><b>${nameOf(message.author)}</b>`,
      `<small>${escape(notes.filter(Boolean).join(' · '))}</small>`,
      text?.replyTo ? `<small><a href="#m${text.replyTo}">${escape(words.reply)}</a></small>` : '',
      ...(text ? body(text) : [`<small>${escape(words.deleted)}</small>`]),
      ...(text?.files ?? []).map(({ name }) => `<small>📎 <bdi>${escape(name)}</bdi></small>`),
      reactions.length > 0 ? `<small>${reactions.join(', ')}</small>` : '',
      '</article>\n',
    ].join('');
  };
  const title = escape(words.title);
  const pieces: BlobPart[] = [
    `<!doctype html><html lang="${escape(words.locale)}"><meta charset="utf-8">`,
    `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">`,
    `<meta name="viewport" content="width=device-width"><title>${title}</title><style>${STYLE}</style>`,
    `<h1 dir="auto">${title}</h1>\n`,
  ];
  for await (const lines of pagesOf(parts, id)) pieces.push(new Blob(lines.map(article)));
  return new Blob(pieces, { type: 'text/html' });
}
