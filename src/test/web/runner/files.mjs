// Finds the test files that the command line names.
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { TESTS } from './build.mjs';
import { tierOf } from './tiers.mjs';

const SUFFIX = /\.test\.(ts|mjs)$/;

/** A file's `name` is its path below src/test/web, without the suffix. */
export const ALL_FILES = readdirSync(TESTS, { recursive: true })
  .map(path => path.replaceAll('\\', '/'))
  .filter(path => SUFFIX.test(path) && !path.includes('node_modules/'))
  .sort()
  .map(path => ({ path, name: path.replace(SUFFIX, '') }));

export const filesOfTiers = tiers => ALL_FILES.filter(({ name }) => tiers.includes(tierOf(name)));

/**
 * Takes a path, or the end of one, such as `talk` or `interface/pins`. A folder stands for its files of these tiers.
 * A search with fresh seeds runs only if its whole name is given.
 */
export function filesNamed(argument, tiers) {
  const wanted = argument
    .replaceAll('\\', '/')
    .replace(/^.*\btest\/web\/|\/$/g, '')
    .replace(SUFFIX, '');
  const exact = ALL_FILES.filter(({ name }) => name === wanted);
  const inFolder = filesOfTiers(tiers).filter(({ name }) => name.startsWith(`${wanted}/`));
  if (exact.length + inFolder.length > 0) return [...exact, ...inFolder];
  const byEnd = filesOfTiers(['gate', 'slow', 'release']).filter(({ name }) => name.endsWith(`/${wanted}`));
  return byEnd.length > 0 ? byEnd : filesOfTiers(tiers).filter(({ name }) => name.includes(`/${wanted}/`));
}

export const filesWithText = text =>
  filesOfTiers(['gate', 'slow']).filter(({ path }) => readFileSync(join(TESTS, path), 'utf8').includes(text));

export function similarNames(argument) {
  const start = posix.basename(argument).slice(0, 3);
  return ALL_FILES.map(({ name }) => name).filter(name => posix.basename(name).startsWith(start));
}
