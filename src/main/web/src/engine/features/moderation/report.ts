/** Reports a message to the admins of a private network and of its group, in an ordinary text to each of them. */
import { type Address, type ChatId, type NewFile, Refusal, type ReportOptions } from '../../../model';
import { reportFragment } from '../../../report-link';
import { required, tolerate } from '../../base/errors';
import { TEXT } from '../../protocol/content';
import { clean } from '../../protocol/names';
import type { Message } from '../../store/documents';
import { newOutgoing } from '../../store/messages/outgoing';
import type { People } from '../../sync/people';
import type { Roster } from '../../sync/roster';
import { resolved } from '../../protocol/rules/resolve';
import { storedOps } from '../../sync/op-sender';
import { acceptDialog, type AcceptParts } from '../actions/accept';
import type { Files } from '../files/files';

/** The maximum number of the network's admins who receive a report, chosen by seniority. */
const MAX_RECIPIENTS = 10;
const QUOTED_CHARS = 500;

interface ReportParts extends AcceptParts {
  readonly files: Files;
  readonly people: People;
  readonly roster: Roster;
}

interface Report extends Omit<ReportOptions, 'includesFiles'> {
  /** The message's text as the user sees it, after edits. */
  readonly words: string;
  readonly files: readonly NewFile[];
}

export async function report(
  parts: ReportParts,
  chat: ChatId,
  message: Message,
  { heading, groupAdmins = [], words, files }: Report,
): Promise<void> {
  const { session, people, roster } = parts;
  const { self, store, api, env } = session;
  // The recipients come from the signed ops, since a node could otherwise direct a private message to itself.
  const changes = await roster.verify();
  const { admins, create } = required(resolved(await storedOps(session, required(roster.id, 'roster'))), 'state');
  const excluded = [self, create.author, ...changes.people.chain(message.author)];
  const inGroup = groupAdmins.length > 0 ? resolved(await storedOps(session, chat))?.admins : undefined;
  const chosen = groupAdmins.filter(one => inGroup?.includes(one));
  await people.askAll([...admins, ...chosen]).catch(tolerate(env));
  const mayReceive = (one: Address): boolean =>
    changes.isMember(one) && !excluded.includes(one) && !people.at(one).peek().bot;
  const recipients = new Set([...admins.filter(mayReceive).slice(0, MAX_RECIPIENTS), ...chosen.filter(mayReceive)]);
  if (recipients.size === 0) throw new Refusal({ code: 'no_other_admin' });

  const { name, profileName = name } = people.show(message.author, true);
  const source = [heading(profileName), store.tables.chat.peekRequired(chat).title].filter(Boolean).join(' · ');
  const quote = [...clean(words)].slice(0, QUOTED_CHARS).join('');
  // The link leads to the page of the network's admins, and no user of an application is one.
  const link = !env.hosted && api.base + reportFragment({ message: message.id, author: message.author });
  const text = [`⚠ ${source}`, quote && `“${quote}”`, link].filter(Boolean).join('\n');
  for (const admin of recipients) {
    const outgoing = newOutgoing(env, await acceptDialog(parts, admin), { type: TEXT, text });
    await parts.files.send(outgoing, files);
  }
}
