// `npm run dev`: the development server, and a node for it unless --node names one.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { prepareClasses, TARGET } from '../runner/build.mjs';
import { JAVA } from '../runner/node-server.mjs';
import { startDevServer } from './server.mjs';

/** Resolves to the URL of a private node whose invitation links lead to `publicUrl`. */
async function startNode(publicUrl) {
  const directory = join(TARGET, 'dev');
  mkdirSync(directory, { recursive: true });
  const [java, ...flags] = [...JAVA, ...prepareClasses({ servesPage: false })];
  const node = spawn(java, [...flags, 'dev.parley.cli.Main', 'node', '--private', '--http=127.0.0.1:0'], {
    cwd: directory,
    env: { PARLEY_HTTP_URL: publicUrl, PARLEY_P2P_LISTEN: '/ip4/127.0.0.1/tcp/0', ...process.env },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  process.on('exit', () => node.kill());
  node.on('exit', code => process.exit(code ?? 1));
  const [readyLine] = await once(createInterface(node.stdout).on('line', console.log), 'line');
  return /http=(\S+)/.exec(readyLine)[1];
}

// The listener for "exit" stops the node.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(0));

try {
  const { values } = parseArgs({ options: { port: { type: 'string', default: '3001' }, node: { type: 'string' } } });
  const nodeUrl = values.node ?? (await startNode(`http://127.0.0.1:${values.port}`));
  const { address } = await startDevServer({ nodeUrl, port: Number(values.port) });
  console.log(`The page is at ${address}, and reloads after each edit in src/main/web.`);
} catch (error) {
  console.error(`${error.message}\nusage: npm run dev -- [--port=3001] [--node=URL]`);
  process.exit(1);
}
