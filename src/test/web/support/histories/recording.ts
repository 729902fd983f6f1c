/** The file format of a history is JSON Lines: the setup, then one step per line. */
import { appendFileSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Action, ARGUMENTS, type History, OPTIONS, type Schema, SETUP, type Setup, type Step } from './steps';

declare const SOURCES: string;

const ROOT = join(SOURCES, '../../../..');
/** The histories that are regression tests. */
export const RECORDED = join(ROOT, 'src/test/web/random/recorded');
/** New recordings and shrunk histories. Unlike the test reports, they survive the next run. */
export const OUTPUT = join(ROOT, 'target/fuzz/histories');

type JsonObject = Record<string, unknown>;

const lineOf = (value: Setup | Step): string => `${JSON.stringify(value)}\n`;

/** Replaces the file atomically, so that an interrupted shrink leaves a complete history. */
export function writeHistory(file: string, { setup, steps }: History): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(`${file}.tmp`, [setup, ...steps].map(lineOf).join(''));
  renameSync(`${file}.tmp`, file);
}

/** Appends each step to the file before passing it on, so that the file includes a step that crashes or hangs. */
export function* recordSteps(file: string, steps: Iterable<Step>): Generator<Step> {
  for (const step of steps) {
    appendFileSync(file, lineOf(step));
    yield step;
  }
}

export function readHistory(file: string): History {
  function parse<T>(line: string, lineNumber: number, check: (value: JsonObject) => void): T {
    try {
      if (!line.trimStart().startsWith('{')) throw new Error('expected a JSON object');
      const value = JSON.parse(line);
      check(value);
      return value;
    } catch (error) {
      throw new Error(`${file}:${lineNumber}: ${(error as Error).message}`);
    }
  }

  const [header = '', ...lines] = readFileSync(file, 'utf8').trimEnd().split('\n');
  return {
    setup: parse<Setup>(header, 1, setup => checkFields(setup, SETUP)),
    steps: lines.map((line, index) => parse<Step>(line, index + 2, checkStep)),
  };
}

function checkStep({ action, ...fields }: JsonObject): void {
  if (!Object.hasOwn(ARGUMENTS, action as Action)) throw new Error(`unknown action ${JSON.stringify(action)}`);
  checkFields(fields, { ...ARGUMENTS[action as Action], ...OPTIONS });
}

function checkFields(fields: JsonObject, schema: Schema): void {
  for (const [field, isValid] of Object.entries(schema))
    if (!isValid(fields[field])) throw new Error(`${field in fields ? 'invalid' : 'missing'} field "${field}"`);
  for (const field of Object.keys(fields))
    if (!Object.hasOwn(schema, field)) throw new Error(`unknown field "${field}"`);
}
