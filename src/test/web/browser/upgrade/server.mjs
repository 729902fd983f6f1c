// A Debian machine that src/test/deployment/debian/upgrade has booted, and the programs on it.
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

const ENVIRONMENT = ['HOME=/root', 'LANG=C.UTF-8', 'DEBIAN_FRONTEND=teletype', 'PATH=/usr/sbin:/usr/bin:/sbin:/bin'];

export const linkIn = text => /https:\S+#join=[\w-]+/.exec(text)[0];

export class Server {
  /** @param init the process id of the machine's systemd */
  constructor(domain, address, init) {
    Object.assign(this, { domain, address, init, url: `https://${domain}/` });
  }

  /** Runs shell commands as root, and returns their output. Fails if one of them does. */
  run(commands, ...answers) {
    return this.#inNamespaces(
      ['--all', 'env', '-i', ...ENVIRONMENT, 'sh', '-ec', `cd; exec 2>&1; ${commands}`],
      answers,
    );
  }

  /** Like `run`, but also prints what the operator sees. */
  async enter(commands, ...answers) {
    const screen = await this.run(commands, ...answers);
    console.log(`${this.domain}# ${commands}\n${screen.replace(/^/gm, '  | ')}`);
    return screen;
  }

  /** Runs `parley chat` with a person's key file. */
  chat(name, command) {
    return this.run(`PARLEY_PASSPHRASE=${name} parley chat --key ${name}.json ${command}`);
  }

  newKey(name) {
    return this.run(`PARLEY_PASSPHRASE=${name} parley key new --light --key ${name}.json`);
  }

  /** Sends a request from this machine's network. */
  curl(...words) {
    return this.#inNamespaces(['--net', 'curl', '--silent', '--fail-with-body', ...words], []);
  }

  /** Doctor's report. Its exit code is 1 for any warning. */
  doctor() {
    return this.run('parley doctor --json || true');
  }

  /** The signatures of the node's messages, ops and files, sorted. */
  async records() {
    const lines = (await this.run('parley export 2>/dev/null')).trim().split('\n');
    return lines
      .map(line => JSON.parse(line))
      .filter(({ type, sig }) => sig && type !== 'identity' && type !== 'read')
      .map(({ sig }) => sig)
      .sort();
  }

  async #inNamespaces(words, answers) {
    const running = promisify(execFile)('nsenter', ['--target', this.init, ...words], {
      maxBuffer: 2 ** 26,
      timeout: 600_000,
    });
    // A command may end without reading its input.
    running.child.stdin.on('error', () => undefined);
    running.child.stdin.end(answers.map(answer => `${answer}\n`).join(''));
    return (await running).stdout;
  }
}

export const first = new Server('chat.example.org', '203.0.113.10', process.env.FIRST_INIT);
export const second = new Server('talk.example.org', '198.51.100.20', process.env.SECOND_INIT);
