import { useRef, useState } from 'preact/hooks';
import type { Chat, MessageId, NewFile, Problem, Written } from '../../../../model';
import { problemOf } from '../../../shared/errors';
import { toDraft } from '../../../widgets/text/written';

/** The texts and files that could not be put into the outbox, in their original order. */
interface Unsent {
  readonly texts: Written[];
  readonly files: NewFile[];
}

interface SendQueue {
  /** The last send error, until the next message is sent. */
  readonly problem: Problem | null;
  /** Sends the text and the files as one message; nothing if `files` resolves to undefined. */
  add(written: Written, replyTo: MessageId | undefined, files: Promise<readonly NewFile[] | undefined>): void;
}

/**
 * Hands messages to the outbox one after the other, since the user may send the next one while the last one is being
 * stored. Calls `giveBack` when the queue is empty and something has failed.
 */
export function useSendQueue(chat: Chat, giveBack: (unsent: Unsent) => void): SendQueue {
  const [problem, setProblem] = useState<Problem | null>(null);
  const queue = useRef({ last: Promise.resolve(), texts: [] as Written[], files: [] as NewFile[] }).current;

  const send = async (written: Written, replyTo: MessageId | undefined, files: readonly NewFile[]): Promise<void> => {
    // The chosen files could not be read.
    if (!written.text.trim() && files.length === 0) return;
    try {
      await chat.send({ ...toDraft(written), ...(replyTo && { replyTo }), ...(files.length > 0 && { files }) });
    } catch (error) {
      setProblem(problemOf(error));
      if (written.text) queue.texts.push(written);
      queue.files.push(...files);
    }
  };
  const add: SendQueue['add'] = (written, replyTo, files) => {
    if (queue.texts.length + queue.files.length === 0) setProblem(null);
    const turn = queue.last.then(async () => {
      const ready = await files;
      if (ready) await send(written, replyTo, ready);
      const failed = queue.texts.length + queue.files.length > 0;
      if (failed && queue.last === turn) giveBack({ texts: queue.texts.splice(0), files: queue.files.splice(0) });
    });
    queue.last = turn;
  };
  return { problem, add };
}
