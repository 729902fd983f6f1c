// Finds the other programs that tests start.
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

/** Returns the path of the first of these programs that is installed, or undefined. */
export function findProgram(...names) {
  const directories = process.env.PATH.split(delimiter);
  return names.flatMap(name => directories.map(directory => join(directory, name))).find(existsSync);
}

/** Returns the path of a program that the test needs. */
export function program(...names) {
  const found = findProgram(...names);
  if (!found)
    throw new Error(`there is no ${names.join(' or ')} on the path; on Debian, the scripts in .ci install it`);
  return found;
}
