/** The sample's reactions, votes, edits, deletes, forwarding and timers. */
import { signal } from '@preact/signals';
import { chosenIn } from 'engine/features/polls/format';
import { isEditable } from 'engine/protocol/extensions';
import {
  type Chat,
  type Draft,
  type Message,
  type Person,
  type Reaction,
  Refusal,
  type RefusedChange,
  type Role,
} from 'model';
import { mara, message, type Scene } from './people';

interface Parts {
  called(name: string, ...values: unknown[]): void;
  scene(): Scene;
  role(): Role | undefined;
  replace(id: string, update: (old: Message) => Message): void;
  append(chat: string, next: Message): void;
  setTimer(seconds: number): void;
}

type Changes = Pick<
  Chat,
  | 'can'
  | 'react'
  | 'reactors'
  | 'respond'
  | 'edit'
  | 'delete'
  | 'restorable'
  | 'restore'
  | 'deleteForMe'
  | 'report'
  | 'forward'
  | 'setTimer'
  | 'refused'
  | 'dismissRefused'
>;

function withOwnReaction(reactions: readonly Reaction[], chosen: string): Reaction[] {
  const others = reactions.map(({ emoji, count, own }) => ({ emoji, count: own ? count - 1 : count, own: false }));
  if (chosen && !others.some(({ emoji }) => emoji === chosen)) others.push({ emoji: chosen, count: 0, own: false });
  return others
    .map(one => (one.emoji === chosen ? { ...one, count: one.count + 1, own: true } : one))
    .filter(({ count }) => count > 0);
}

export function sampleChanges({ called, scene, role, replace, append, setTimer }: Parts): Changes {
  const find = (id: string): Message => scene().messages.find(one => one.id === id)!;
  /** Every change fails while the chat's draft says so. */
  const call = (name: string, ...values: unknown[]): void => {
    if (scene().conversation.draft === 'refuse') throw new Refusal({ code: 'refused', detail: 'no room' });
    called(name, ...values);
  };
  const refused = signal<RefusedChange | undefined>(undefined);
  return {
    refused,
    dismissRefused: () => void (refused.value = undefined),
    can: ({ own, content }) => {
      const isText = content.type === 'text';
      return {
        react: isText,
        edit: isText && own && isEditable(content),
        delete: isText && (own || role() === 'admin'),
        restore: content.type === 'deleted' && content.isRestorable === true && role() === 'admin',
        forward: isText,
      };
    },
    restorable: async () => ({ text: 'The regatta starts at nine', others: 12 }),
    restore: async (id, withOthers) => call('restore', id, String(withOthers)),
    react: async (id, emoji) => {
      call('react', emoji);
      replace(id, old => ({ ...old, reactions: withOwnReaction(old.reactions ?? [], emoji) }));
    },
    reactors: async id => {
      const { members, conversation } = scene();
      const others = conversation.peer
        ? [conversation.peer]
        : members.map(({ person }) => person).filter(one => one !== mara);
      return (find(id).reactions ?? []).flatMap(({ emoji, count, own }) =>
        [...(own ? [mara] : []), ...others.splice(0, own ? count - 1 : count)].map(person => ({ person, emoji })),
      );
    },
    respond: async (id, answer) => {
      call('vote', chosenIn(answer));
      const response = { ...answer, author: mara.address, own: true, time: 0 };
      replace(id, old => ({ ...old, responses: [response, ...old.responses!.filter(({ own }) => !own)] }));
    },
    edit: async (id, to) => {
      call('edit', JSON.stringify(to));
      replace(id, old => ({
        ...old,
        edited: Date.now(),
        content: {
          ...old.content,
          type: 'text',
          text: to.text,
          ...markupOf(
            to,
            scene().members.map(({ person }) => person),
          ),
        },
      }));
    },
    delete: async ids => {
      call('deleteMessages', ...ids);
      for (const id of ids) {
        replace(id, old => ({
          ...old,
          reactions: undefined,
          content: { type: 'deleted', admin: old.own ? undefined : mara },
        }));
      }
    },
    deleteForMe: async id => call('deleteForMe', id),
    report: async (id, { heading, includesFiles }) => call('report', id, heading('Ada'), includesFiles),
    forward: async (id, to, only) => {
      call('forward', id, ...to, ...(only === undefined ? [] : [`only ${only}`]));
      const { content } = find(id);
      if (content.type !== 'text') return;
      for (const chat of to)
        append(chat, message(mara, Date.now(), { ...content, replyTo: undefined, forwarded: true }));
    },
    setTimer: async seconds => {
      call('setTimer', seconds);
      setTimer(seconds);
      append(scene().conversation.id, message(mara, Date.now(), { type: 'timer', seconds }));
    },
  };
}

/** The formatting and mentions of a draft, as the engine shows them. */
export const markupOf = ({ markdown, mentions }: Pick<Draft, 'markdown' | 'mentions'>, people: readonly Person[]) => ({
  markdown: markdown || undefined,
  mentions: mentions?.map(({ start, end, address }) => ({
    start,
    end,
    person: people.find(person => person.address === address),
    me: !address,
  })),
});
