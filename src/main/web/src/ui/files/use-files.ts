import { useRef, useState } from 'preact/hooks';
import { MAX_FILES } from '../../file-format';
import { type NewFile, type Problem, Refusal } from '../../model';
import { useParley } from '../shared/context';

interface Files {
  readonly files: readonly NewFile[];
  /** Whether some files are still being prepared. */
  readonly busy: boolean;
  readonly problem: Problem | null;
  add(chosen: Iterable<File> | null | undefined): void;
  remove(file: NewFile): void;
  /** Waits until all files are prepared, then removes and returns as many as one message can have. */
  take(): Promise<readonly NewFile[]>;
  putBack(files: readonly NewFile[]): void;
}

/** One problem names all files that are too large. */
const merged = (earlier: Problem | null, next: Problem): Problem =>
  earlier?.code === 'file_too_large' && next.code === 'file_too_large'
    ? { ...next, names: [...(earlier.names ?? []), ...(next.names ?? [])] }
    : next;

/** The files attached to the next message: chosen, pasted or dropped. */
export function useFiles(): Files {
  const { largest } = useParley().files;
  const [files, setFiles] = useState<readonly NewFile[]>([]);
  const [preparing, setPreparing] = useState(0);
  const [problem, setProblem] = useState<Problem | null>(null);
  const now = useRef({ files, ready: Promise.resolve() }).current;
  const set = (next: readonly NewFile[]): void => setFiles((now.files = next));
  const fail = (error: unknown): void =>
    setProblem(earlier => merged(earlier, error instanceof Refusal ? error.problem : { code: 'offline' }));

  const add = (chosen: Iterable<File> | null | undefined): void => {
    const news = [...(chosen ?? [])];
    if (news.length === 0) return;
    const prepareAll = async (): Promise<void> => {
      const { prepareFile } = await import('./prepare-file');
      for (const file of news) {
        if (now.files.length >= MAX_FILES) throw new Refusal({ code: 'too_many_files', limit: MAX_FILES });
        // A file that is refused does not stop the others.
        await prepareFile(file, largest.peek()).then(prepared => set([...now.files, prepared]), fail);
      }
    };
    setPreparing(count => count + 1);
    setProblem(null);
    now.ready = now.ready
      .then(prepareAll)
      .catch(fail)
      .finally(() => setPreparing(count => count - 1));
  };
  return {
    files,
    busy: preparing > 0,
    problem,
    add,
    remove: file => set(now.files.filter(other => other !== file)),
    take: async () => {
      // Before the wait, so that the user still sees what is refused during it.
      setProblem(null);
      await now.ready;
      const taken = now.files.slice(0, MAX_FILES);
      set(now.files.slice(MAX_FILES));
      return taken;
    },
    putBack: taken => set([...taken, ...now.files]),
  };
}
