// Formats the scripts and styles of all pages and of their tests with Prettier: node format.mjs [--check].
// With --check it changes nothing, and fails with the names of the files that are not formatted.
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { install } from './build.mjs';

const FILES = 'src/{main/web,main/resources/web,test/web}/**/*.{ts,tsx,js,mjs,css}';

const pathOf = relative => fileURLToPath(new URL(relative, import.meta.url));

install();
const prettier = pathOf('node_modules/prettier/bin/prettier.cjs');
const mode = process.argv.includes('--check') ? ['--check'] : ['--write', '--list-different'];
const { status } = spawnSync(process.execPath, [prettier, ...mode, FILES], {
  cwd: pathOf('../../..'),
  stdio: 'inherit',
});
if (status === 1) console.error('To format them, run `npm run format` in src/main/web.');
process.exitCode = status ?? 1;
