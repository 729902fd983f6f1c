/** A fake Web Push service, to which real nodes send their pushes. */
import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { Api } from 'engine/sync/node/api';
import type { Parley } from 'model';
import { env, TestEnvironment } from './environment';
import { directory } from './nodes.mjs';
import { apiOf } from './private-network';
import { program } from './programs.mjs';

const HOST = 'push.parley.test';

export async function startPushService() {
  const folder = mkdtempSync(join(directory, 'push-'));
  const [certificate, key] = [join(folder, 'certificate.pem'), join(folder, 'key.pem')];
  const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${HOST}`.split(' ');
  execFileSync(program('openssl'), [...request, '-keyout', key, '-out', certificate], { stdio: 'pipe' });
  const paths: string[] = [];
  const server = createServer({ cert: readFileSync(certificate), key: readFileSync(key) }, ({ url }, response) => {
    paths.push(url!);
    response.writeHead(201, { Connection: 'close' }).end();
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return {
    /** The settings with which a node reaches this service. */
    settings: {
      PARLEY_HTTP_PUSH_HOSTS: HOST,
      PUSH_SERVICE_PORT: (server.address() as AddressInfo).port,
      PUSH_SERVICE_CERTIFICATE: certificate,
    },
    /** Subscribes a new endpoint for a user. The returned function counts its pushes. */
    async subscribe(user: Parley, node: string, now = env.now): Promise<() => number> {
      const path = `/${randomUUID()}`;
      await new Api(new TestEnvironment(now), node, (await apiOf(user, node)).signer).post('/push', {
        endpoint: `https://${HOST}${path}`,
      });
      return () => paths.filter(one => one === path).length;
    },
  };
}
