// Loads the script that signs for the page /api, so that this program's `fetch` signs as well.
import { readFileSync } from 'node:fs';
import { runInThisContext } from 'node:vm';

const element = () => ({ append() {}, appendChild: child => child, replaceChildren() {} });
globalThis.document = { createElement: element, body: element() };
runInThisContext(readFileSync(process.env.SIGNER, 'utf8'), process.env.SIGNER);
