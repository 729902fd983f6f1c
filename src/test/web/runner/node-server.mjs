// One JVM runs the nodes of all test files, since a new JVM for each would take seconds.
import { spawn } from 'node:child_process';
import { mkdirSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { WAIT_MS } from '../support/wait.mjs';
import { REPORTS } from './build.mjs';

export const JAVA = [
  process.env.JAVA_HOME ? join(process.env.JAVA_HOME, 'bin/java') : 'java',
  ...['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xlog:disable', '--enable-native-access=ALL-UNNAMED'],
  // Standard output is for answers, so a dump of threads goes to the log.
  '-XX:+DisplayVMOutputToStderr',
];

/** Takes the result of `prepareClasses`. The returned `environment` is for nodes.mjs. */
export async function startNodeServer(classFlags) {
  mkdirSync(REPORTS, { recursive: true });
  const log = join(REPORTS, 'nodes.log');
  const [java, ...flags] = [...JAVA, ...classFlags];
  const server = spawn(java, [...flags, '-Xmx1g', 'dev.parley.system.fixtures.SteeredNodeServer'], {
    cwd: REPORTS,
    stdio: ['pipe', 'pipe', openSync(log, 'w')],
  });
  const stop = () => server.kill('SIGKILL');
  const deadline = setTimeout(stop, WAIT_MS);
  const { value: port } = await createInterface(server.stdout)[Symbol.asyncIterator]().next();
  clearTimeout(deadline);
  if (!port) throw new Error(`the JVM for the nodes did not start: ${readFileSync(log, 'utf8')}`);
  return {
    environment: { TEST_JAVA: JSON.stringify([java, ...flags, '-Xmx256m']), TEST_NODE_SERVER: port },
    dumpThreads: () => server.kill('SIGQUIT'),
    stop,
  };
}
