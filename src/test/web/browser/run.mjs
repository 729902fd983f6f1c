// Runs tests in a browser: node run.mjs NAME…, for the files NAME.test.mjs here. CHROMIUM is the path of the browser.
import { spawnSync } from 'node:child_process';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

const here = dirname(fileURLToPath(import.meta.url));
const build = join(here, '../../../main/web/build.mjs');
const { install } = await import(pathToFileURL(build).href);
install();
install(here);
const tests = process.argv.slice(2).map(name => join(here, `${name}.test.mjs`));
const { status } = spawnSync(process.execPath, ['--test', '--test-reporter=spec', ...tests], { stdio: 'inherit' });
process.exitCode = status ?? 1;
