// The real nginx with its defaults, for a test file. It ends with the file.
import { spawn } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { emits } from '../../support/ports.mjs';
import { program } from '../../support/programs.mjs';
import { until } from '../../support/wait.mjs';

/** Starts a reverse proxy that has `proxy_pass` and no other setting. */
export async function startNginx(port, upstream) {
  const folder = mkdtempSync(join(tmpdir(), 'nginx-'));
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(name => `${name}_temp_path tmp;`);
  writeFileSync(
    join(folder, 'nginx.conf'),
    `daemon off; master_process off; pid nginx.pid; error_log stderr;
    events {}
    http {
      access_log off; ${temporary.join(' ')}
      server { listen 127.0.0.1:${port}; location / { proxy_pass ${upstream}; } }
    }`,
  );
  const server = spawn(program('nginx'), ['-p', folder, '-c', 'nginx.conf'], { stdio: 'ignore' });
  await until(() => {
    if (server.exitCode !== null) throw new Error(`nginx has exited with ${server.exitCode}`);
    const socket = connect(port, '127.0.0.1');
    return emits(socket, 'connect').finally(() => socket.destroy());
  }, 'nginx to listen');
}
