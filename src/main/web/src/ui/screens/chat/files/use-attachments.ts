import { useComputed } from '@preact/signals';
import { useEffect, useRef, useState } from 'preact/hooks';
import { kindOf } from '../../../../file-format';
import type { Chat, Problem } from '../../../../model';
import { useParley } from '../../../shared/context';
import { problemOf } from '../../../shared/errors';
import { type Item, itemsOf } from '../../../widgets/files/file-state';

export type Section = Parameters<Chat['attachments']>[0];
type Listed = Awaited<ReturnType<Chat['attachments']>>;

const SECTIONS = { picture: 'media', video: 'media', document: 'files', sound: 'files', voice: 'voice' };

interface Attachments {
  /** The attachments, newest first; undefined until the first page has loaded. */
  readonly items: readonly Item[] | undefined;
  readonly problem: Problem | null;
  /** Loads the next page; undefined after the last. */
  readonly showMore: (() => void) | undefined;
}

/** Lists a chat's files for one gallery section, and tracks new and deleted messages. `section` must not change. */
export function useAttachments(chat: Chat, section: Section): Attachments {
  const parley = useParley();
  const [listed, setListed] = useState<Listed>();
  const [problem, setProblem] = useState<Problem | null>(null);
  const now = useRef({ listed, turn: Promise.resolve() }).current;

  /** Serializes the reads, so that no page is appended to a list that has been replaced. */
  const queue = (read: () => Promise<Listed>): void => {
    now.turn = now.turn.then(read).then(
      next => (setListed((now.listed = next)), setProblem(null)),
      error => setProblem(problemOf(error)),
    );
  };
  const extend = async (list: Listed | undefined): Promise<Listed> => {
    const { messages, more } = await chat.attachments(section, list?.messages.at(-1)?.id);
    return { messages: [...(list?.messages ?? []), ...messages], more: more && messages.length > 0 };
  };
  const reload = (): void =>
    queue(async () => {
      let list = await extend(undefined);
      while (list.more && list.messages.length < (now.listed?.messages.length ?? 0)) list = await extend(list);
      return list;
    });

  const latest = useComputed(() => {
    const { last } = chat.conversation.value;
    return last?.content.type === 'text' && last.content.files && `${last.time} ${last.delivery?.state}`;
  }).value;
  useEffect(reload, [latest]);
  useEffect(() => parley.onOutdated(id => id === chat.id && reload()), []);
  return {
    items: listed?.messages.flatMap(itemsOf).filter(({ file }) => SECTIONS[kindOf(file)] === section),
    problem,
    showMore: listed?.more ? () => queue(() => extend(now.listed)) : undefined,
  };
}
