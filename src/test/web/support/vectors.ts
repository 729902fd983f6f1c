import { readFileSync } from 'node:fs';
import { join } from 'node:path';

declare const VECTORS: string;

/** Examples that the tests in Java read too. */
export const vectors = (name: string): any => JSON.parse(readFileSync(join(VECTORS, `${name}.json`), 'utf8'));
