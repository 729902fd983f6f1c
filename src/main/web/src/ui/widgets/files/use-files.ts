import { useEffect, useRef, useState } from 'preact/hooks';
import { MAX_FILES } from '../../../file-format';
import { type ChatId, type NewFile, type Problem, Refusal } from '../../../model';
import { showToast } from '../../components/toast';
import { useParley } from '../../shared/context';
import { describeProblem } from '../../shared/descriptions';
import { t } from '../../shared/texts';
import { Attached } from './attached';
import { discardDraftFiles, draftFiles, type InChat, inChat, waitingFiles } from './draft-files';

/** The files of a message that the user has sent. */
interface Taken {
  /**
   * Resolves to the prepared files that were neither rejected nor removed; undefined if they were returned to the
   * composer.
   */
  readonly files: Promise<readonly NewFile[] | undefined>;
  /** Whether compressing a video among the files may take minutes. */
  readonly isSlow: boolean;
}

interface Files {
  /** The attachments of the next message. */
  readonly attached: readonly Attached[];
  /** The attachments that the user has sent, but that are still being prepared. */
  readonly waiting: readonly Attached[];
  readonly problem: Problem | null;
  /** @param isUnchanged whether pictures and videos too are sent byte for byte */
  add(chosen: Iterable<File> | null | undefined, isUnchanged?: boolean): void;
  remove(one: Attached): void;
  /**
   * Removes and returns as many files as one message can have. They come back to the composer if a video among them is
   * removed or refused, or if one would go with its metadata although the user has not seen the warning.
   */
  take(onReturn: () => void): Taken;
  putBack(files: readonly NewFile[]): void;
}

/** Files are read sequentially, since a photo takes much memory. */
let lastRead: Promise<unknown> = Promise.resolve();

/** Removes an attachment from the waiting list, and returns whether it was there. */
function stopWaiting(one: Attached): boolean {
  const before = waitingFiles.peek();
  waitingFiles.value = before.filter(other => other.one !== one);
  return waitingFiles.peek().length < before.length;
}

/** Removes an attachment, and returns whether it was present. */
function remove(one: Attached): boolean {
  const wasAttached = draftFiles.peek().some(other => other.one === one);
  discardDraftFiles([one]);
  return stopWaiting(one) || wasAttached;
}

/** Merges errors, so that one message lists all files that are too large. */
const merged = (earlier: Problem | null, next: Problem): Problem =>
  earlier?.code === 'file_too_large' && next.code === 'file_too_large'
    ? { ...next, names: [...(earlier.names ?? []), ...(next.names ?? [])], isVideo: earlier.isVideo || next.isVideo }
    : next;

/** The files attached to the next message: chosen, pasted or dropped. */
export function useFiles(chat: ChatId): Files {
  const parley = useParley();
  const { largest } = parley.files;
  const user = parley.me.peek()?.address;
  const [problem, setProblem] = useState<Problem | null>(null);
  const isGone = useRef(false);
  useEffect(() => () => void (isGone.current = true), []);
  const fail = (error: unknown): void => {
    const next: Problem = error instanceof Refusal ? error.problem : { code: 'offline' };
    if (isGone.current) showToast(describeProblem(next));
    else setProblem(earlier => merged(earlier, next));
  };
  const here = (files: readonly Attached[]): InChat[] => files.map(one => ({ chat, one }));
  const giveBack = (files: readonly Attached[]): void => {
    // A send may fail after a logout.
    if (parley.phase.peek() === 'ready' && parley.me.peek()?.address === user)
      draftFiles.value = [...here(files), ...draftFiles.peek()];
  };
  const attach = (file: File, isUnchanged: boolean): Attached => {
    const one = new Attached(file.name, file.type, isUnchanged);
    const read = lastRead.then(async () => {
      const { prepareFile, prepareOriginal } = await import('./prepare-file');
      return isUnchanged ? prepareOriginal(file) : prepareFile(file, largest.peek());
    });
    lastRead = read.then(
      () => undefined,
      () => undefined,
    );
    // A file that is refused does not stop the others.
    one.ready = read.then(result => one.prepare(result, largest.peek())).catch(error => remove(one) && fail(error));
    return one;
  };
  return {
    attached: inChat(draftFiles.value, chat),
    waiting: inChat(waitingFiles.value, chat),
    problem,
    add: (chosen, isUnchanged = false) => {
      const incoming = [...(chosen ?? [])];
      if (incoming.length === 0) return;
      const room = Math.max(0, MAX_FILES - inChat(draftFiles.peek(), chat).length);
      setProblem(null);
      const added = incoming.slice(0, room).map(file => attach(file, isUnchanged));
      draftFiles.value = [...draftFiles.peek(), ...here(added)];
      if (incoming.length > room)
        void lastRead.then(() => fail(new Refusal({ code: 'too_many_files', limit: MAX_FILES })));
    },
    remove,
    take: onReturn => {
      // Clear the error before waiting, so that rejections during the wait stay visible.
      setProblem(null);
      const taken = inChat(draftFiles.peek(), chat).slice(0, MAX_FILES);
      draftFiles.value = draftFiles.peek().filter(({ one }) => !taken.includes(one));
      waitingFiles.value = [...waitingFiles.peek(), ...here(taken)];
      const isSlow = taken.some(one => one.isSlow);
      const warned = taken.filter(one => one.revealsPlace);
      const files = Promise.all(taken.map(one => one.ready)).then(() => {
        const left = taken.filter(stopWaiting);
        const needsWarning = left.some(one => one.revealsPlace && !warned.includes(one));
        if (!needsWarning && (!isSlow || left.length === taken.length)) return left.map(one => one.result!);
        if (needsWarning) showToast(t('media.returned'));
        giveBack(left);
        onReturn();
        return undefined;
      });
      return { files, isSlow };
    },
    putBack: files => giveBack(files.map(file => Attached.of(file))),
  };
}
