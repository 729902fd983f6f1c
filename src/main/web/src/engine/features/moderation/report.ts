/** Reports a message to the admins of a private network, in an ordinary text to each of them. */
import { type ChatId, Refusal } from '../../../model';
import { reportFragment } from '../../../report-link';
import { required } from '../../base/errors';
import { TEXT } from '../../protocol/content';
import { clean } from '../../protocol/names';
import type { Message } from '../../store/documents';
import { newOutgoing } from '../../store/messages/outgoing';
import type { People } from '../../sync/people';
import type { Roster } from '../../sync/roster';
import { resolved } from '../../protocol/rules/resolve';
import { storedOps } from '../../sync/op-sender';
import { acceptDialog, type AcceptParts } from '../actions/accept';

/** The maximum number of admins who receive a report, chosen by seniority. */
const MAX_RECIPIENTS = 10;
const QUOTED_CHARS = 500;

export interface ReportParts extends AcceptParts {
  readonly people: People;
  readonly roster: Roster;
}

/** @param words the message as the user sees it, after edits */
export async function report(parts: ReportParts, chat: ChatId, message: Message, words: string): Promise<void> {
  const { session, people, roster } = parts;
  const { self, store, api, env } = session;
  // The recipients come from the signed ops, since a node could otherwise direct a private message to itself.
  const changes = await roster.verify();
  const { admins, create } = required(resolved(await storedOps(session, required(roster.id, 'roster'))), 'state');
  const excluded = [self, create.author, ...changes.people.chain(message.author)];
  const recipients = admins.filter(one => changes.isMember(one) && !excluded.includes(one)).slice(0, MAX_RECIPIENTS);
  if (recipients.length === 0) throw new Refusal({ code: 'no_other_admin' });

  const { name, profileName = name } = people.show(message.author, true);
  const source = [profileName, store.tables.chat.peekRequired(chat).title].filter(Boolean).join(' · ');
  const quote = [...clean(words)].slice(0, QUOTED_CHARS).join('');
  const link = api.base + reportFragment({ message: message.id, author: message.author });
  // The report has no fixed wording, since the admins' language is unknown.
  const text = [`⚠ ${source}`, quote && `“${quote}”`, link].filter(Boolean).join('\n');
  for (const admin of recipients) {
    const outgoing = newOutgoing(env, await acceptDialog(parts, admin), { type: TEXT, text });
    await store.tables.outgoing.change(outgoing.id, () => outgoing);
  }
}
