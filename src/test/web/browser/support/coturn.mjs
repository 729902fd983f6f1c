// The real coturn with conf/turnserver.conf, for a test file. It ends with the file.
//
//   const relay = await startCoturn();
//   const node = await httpsNodes.create('a', relay.settings);
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { emits, freePort } from '../../support/ports.mjs';
import { program } from '../../support/programs.mjs';
import { until } from '../../support/wait.mjs';

const LOOPBACK = '127.0.0.1';

/** Starts coturn. It listens on loopback and on `address`, at which it also relays. */
export async function startCoturn({ address = LOOPBACK } = {}) {
  const port = await freePort();
  const secret = randomBytes(32).toString('hex');
  const file = join(mkdtempSync(join(tmpdir(), 'coturn-')), 'turnserver.conf');
  const lines = [
    readFileSync(new URL('../../../../../conf/turnserver.conf', import.meta.url), 'utf8'),
    `static-auth-secret=${secret}`,
    `listening-port=${port}`,
    `listening-ip=${LOOPBACK}`,
    address === LOOPBACK ? 'allow-loopback-peers' : `listening-ip=${address}`,
    `relay-ip=${address}`,
    `allowed-peer-ip=${address}`,
    'relay-threads=1',
  ];
  writeFileSync(file, `${lines.join('\n')}\n`);

  const server = spawn(program('turnserver'), ['-c', file], { stdio: 'ignore' });
  const exited = once(server, 'exit');
  await until(() => {
    if (server.exitCode !== null) throw new Error(`coturn has exited with ${server.exitCode}`);
    const socket = connect(port, LOOPBACK);
    return emits(socket, 'connect').finally(() => socket.destroy());
  }, 'coturn to listen');

  return {
    port,
    secret,
    settings: { PARLEY_TURN_BACKEND: `${LOOPBACK}:${port}`, PARLEY_TURN_SECRET: secret },
    async stop() {
      server.kill('SIGKILL');
      await exited;
    },
  };
}
