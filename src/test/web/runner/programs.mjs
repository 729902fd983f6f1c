import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { send } from './reporter.mjs';

/** The path of the first of these programs that is installed. Without one, the file is skipped, or fails with CI=true. */
export function program(...names) {
  const directories = process.env.PATH.split(delimiter);
  const found = names.flatMap(name => directories.map(directory => join(directory, name))).find(existsSync);
  if (found) return found;
  const reason = `there is no ${names.join(' or ')} on the path; on Debian, the scripts in .ci install it`;
  if (!process.env.TEST_REPORTS) throw new Error(reason);
  send({ type: 'skip', reason });
  send({ type: 'end' });
  return process.exit(0);
}
