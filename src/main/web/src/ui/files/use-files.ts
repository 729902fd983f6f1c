import { useRef, useState } from 'preact/hooks';
import { type NewFile, type Problem, Refusal } from '../../model';

const MOST = 10;

interface Files {
  readonly files: readonly NewFile[];
  /** Whether some files are still being prepared. */
  readonly busy: boolean;
  readonly problem: Problem | null;
  add(chosen: Iterable<File> | null | undefined): void;
  remove(file: NewFile): void;
  /** Waits until all files are prepared, then removes and returns them. */
  take(): Promise<readonly NewFile[]>;
  putBack(files: readonly NewFile[]): void;
}

/** The files attached to the next message: chosen, pasted or dropped. */
export function useFiles(): Files {
  const [files, setFiles] = useState<readonly NewFile[]>([]);
  const [preparing, setPreparing] = useState(0);
  const [problem, setProblem] = useState<Problem | null>(null);
  const now = useRef({ files, ready: Promise.resolve() }).current;
  const set = (next: readonly NewFile[]): void => setFiles((now.files = next.slice(-MOST)));
  const fail = (error: unknown): void => setProblem(error instanceof Refusal ? error.problem : { code: 'offline' });

  const add = (chosen: Iterable<File> | null | undefined): void => {
    const news = [...(chosen ?? [])];
    if (news.length === 0) return;
    const prepareAll = async (): Promise<void> => {
      const { prepareFile } = await import('./prepare-file');
      for (const file of news) {
        if (now.files.length === MOST) throw new Refusal({ code: 'too_many_files', limit: MOST });
        // A file that is refused does not stop the others.
        await prepareFile(file).then(prepared => set([...now.files, prepared]), fail);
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
      await now.ready;
      const taken = now.files;
      set([]);
      return taken;
    },
    putBack: taken => set([...taken, ...now.files]),
  };
}
