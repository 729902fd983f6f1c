import { effect, signal } from '@preact/signals';
import { useEffect, useRef, useState } from 'preact/hooks';
import { MAX_FILES } from '../../../file-format';
import { type ChatId, type NewFile, type Problem, Refusal } from '../../../model';
import { showToast } from '../../components/toast';
import { useParley } from '../../shared/context';
import { describeProblem } from '../../shared/descriptions';
import { t } from '../../shared/texts';
import { Attached } from './attached';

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
  add(chosen: Iterable<File> | null | undefined): void;
  remove(one: Attached): void;
  /**
   * Removes and returns as many files as one message can have. They come back to the composer if a video among them is
   * removed or refused, or if one would go with its metadata although the user has not seen the warning.
   */
  take(onReturn: () => void): Taken;
  putBack(files: readonly NewFile[]): void;
}

interface InChat {
  readonly chat: ChatId;
  readonly one: Attached;
}

/** The sent attachments that are still being prepared. They outlive the composer, since the user may leave the chat. */
const waiting = signal<readonly InChat[]>([]);
/** The attachments that could not be sent, until their chat's composer picks them up. */
const returned = signal<readonly InChat[]>([]);

const inChat = (all: readonly InChat[], chat: ChatId): Attached[] =>
  all.flatMap(other => (other.chat === chat ? other.one : []));

// Pending attachments exist only in memory, so warn before the tab closes.
effect(() => {
  if (waiting.value.length + returned.value.length === 0) return undefined;
  const ask = (event: Event): void => event.preventDefault();
  addEventListener('beforeunload', ask);
  return () => removeEventListener('beforeunload', ask);
});

/** Removes an attachment from the waiting list, and returns whether it was there. */
function stopWaiting(one: Attached): boolean {
  const before = waiting.peek();
  waiting.value = before.filter(other => other.one !== one);
  return waiting.peek().length < before.length;
}

/** Merges errors, so that one message lists all files that are too large. */
const merged = (earlier: Problem | null, next: Problem): Problem =>
  earlier?.code === 'file_too_large' && next.code === 'file_too_large'
    ? { ...next, names: [...(earlier.names ?? []), ...(next.names ?? [])], isVideo: earlier.isVideo || next.isVideo }
    : next;

/** The files attached to the next message: chosen, pasted or dropped. */
export function useFiles(chat: ChatId): Files {
  const { largest } = useParley().files;
  const [attached, setAttached] = useState<readonly Attached[]>([]);
  const [problem, setProblem] = useState<Problem | null>(null);
  const now = useRef({ attached, lastRead: Promise.resolve<unknown>(undefined), isGone: false }).current;
  const set = (next: readonly Attached[]): void => setAttached((now.attached = next));
  /** Removes an attachment, and returns whether it was present. */
  const remove = (one: Attached): boolean => {
    const wasAttached = now.attached.includes(one);
    one.keepOriginal();
    set(now.attached.filter(other => other !== one));
    return stopWaiting(one) || wasAttached;
  };
  const fail = (error: unknown): void => {
    const next: Problem = error instanceof Refusal ? error.problem : { code: 'offline' };
    if (now.isGone) showToast(describeProblem(next));
    else setProblem(earlier => merged(earlier, next));
  };
  useEffect(
    () => () => {
      now.isGone = true;
      now.attached.forEach(remove);
    },
    [],
  );
  useEffect(() => {
    const own = inChat(returned.peek(), chat);
    if (own.length === 0) return;
    returned.value = returned.peek().filter(other => other.chat !== chat);
    set([...own, ...now.attached]);
  }, [returned.value]);

  /** Attaches a file. Files are read sequentially, since a photo takes much memory. */
  const attach = (file: File): Attached => {
    const one = new Attached(file.name, file.type);
    const read = now.lastRead.then(async () => (await import('./prepare-file')).prepareFile(file, largest.peek()));
    now.lastRead = read.catch(() => undefined);
    // A file that is refused does not stop the others.
    one.ready = read.then(result => one.prepare(result, largest.peek())).catch(error => remove(one) && fail(error));
    return one;
  };
  return {
    attached,
    waiting: inChat(waiting.value, chat),
    problem,
    add: chosen => {
      const incoming = [...(chosen ?? [])];
      if (incoming.length === 0) return;
      const room = Math.max(0, MAX_FILES - now.attached.length);
      setProblem(null);
      set([...now.attached, ...incoming.slice(0, room).map(attach)]);
      if (incoming.length > room)
        void now.lastRead.then(() => fail(new Refusal({ code: 'too_many_files', limit: MAX_FILES })));
    },
    remove,
    take: onReturn => {
      // Clear the error before waiting, so that rejections during the wait stay visible.
      setProblem(null);
      const taken = now.attached.slice(0, MAX_FILES);
      set(now.attached.slice(MAX_FILES));
      waiting.value = [...waiting.peek(), ...taken.map(one => ({ chat, one }))];
      const isSlow = taken.some(one => one.isSlow);
      const warned = taken.filter(one => one.revealsPlace);
      const files = Promise.all(taken.map(one => one.ready)).then(() => {
        const left = taken.filter(stopWaiting);
        const needsWarning = left.some(one => one.revealsPlace && !warned.includes(one));
        if (!needsWarning && (!isSlow || left.length === taken.length)) return left.map(one => one.result!);
        if (needsWarning) showToast(t('media.returned'));
        returned.value = [...returned.peek(), ...left.map(one => ({ chat, one }))];
        onReturn();
        return undefined;
      });
      return { files, isSlow };
    },
    putBack: files => set([...files.map(file => Attached.of(file)), ...now.attached]),
  };
}
