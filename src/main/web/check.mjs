// `npm run lint`: checks the types, lint rules, layers and format of the web client and its tests. Shows all failures.
import { spawnSync } from 'node:child_process';
import { delimiter } from 'node:path';
import { fileURLToPath } from 'node:url';
import './install.mjs';

const pathOf = relative => fileURLToPath(new URL(relative, import.meta.url));

const [PAGE, TESTS] = ['src/main/web', 'src/test/web'];
const tsc = pathOf('node_modules/typescript/bin/tsc');
const oxlint = pathOf('node_modules/oxlint/bin/oxlint');

const CHECKS = {
  'types of the page': [tsc, '-p', PAGE],
  'types of the tests': [tsc, '-p', TESTS],
  lint: [oxlint, '--type-aware', '--deny-warnings', '--report-unused-disable-directives', PAGE, TESTS],
  layers: [pathOf('layers.mjs')],
  format: [pathOf('format.mjs'), '--check'],
};

// oxlint looks for its type checker, tsgolint, on the path.
process.env.PATH = pathOf('node_modules/.bin') + delimiter + process.env.PATH;
const options = { cwd: pathOf('../../..'), stdio: 'inherit' };
const failed = Object.keys(CHECKS).filter(name => spawnSync(process.execPath, CHECKS[name], options).status !== 0);
for (const name of failed) console.error(`FAILED: ${name}`);
process.exitCode = failed.length > 0 ? 1 : 0;
