// Drives the Firefox and the WebKit that Debian has. Playwright needs builds of its own for both.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../../support/wait.mjs';

const ELEMENT = 'element-6066-11e4-a52e-4f735466cecf';

/** WebDriver answers "not yet" with an error, so this waits through errors, and names the last one. */
export async function eventually(what, attempt) {
  let cause;
  try {
    return await until(() => attempt().catch(error => void (cause = error)), what);
  } catch (error) {
    throw Object.assign(error, { cause });
  }
}

async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  await once(server.close(), 'close');
  return port;
}

/** Starts a program with a temporary home. Resolves to a function that ends it and all that it has started. */
async function start(command, prepare) {
  const home = mkdtempSync(join(tmpdir(), 'parley-browser-'));
  const child = spawn(command, prepare(home), { env: { ...process.env, HOME: home }, stdio: 'ignore', detached: true });
  await once(child, 'spawn');
  const exited = once(child, 'exit');
  const kill = () => process.kill(-child.pid);
  process.on('exit', kill);
  return async () => {
    process.off('exit', kill);
    kill();
    await exited;
    rmSync(home, { recursive: true, force: true, maxRetries: 10 });
  };
}

/** Each WebDriver command that is used: its name in Firefox's own protocol, and its HTTP method and path. */
const COMMANDS = {
  open: ['Navigate', 'POST', '/url'],
  reload: ['Refresh', 'POST', '/refresh'],
  run: ['ExecuteScript', 'POST', '/execute/sync'],
  click: ['ElementClick', 'POST', '/element/ID/click'],
  type: ['ElementSendKeys', 'POST', '/element/ID/value'],
  act: ['PerformActions', 'POST', '/actions'],
  frame: ['SwitchToFrame', 'POST', '/frame'],
  resize: ['SetWindowRect', 'POST', '/window/rect'],
  screenshot: ['TakeScreenshot', 'GET', '/screenshot'],
};

/** Firefox speaks Marionette: WebDriver's commands as JSON over TCP, each after its length and a colon. */
export async function firefox({ command = process.env.FIREFOX ?? 'firefox-esr', overrides } = {}) {
  const port = await freePort();
  const stop = await start(command, home => {
    const preferences = {
      'marionette.port': port,
      // Without a screen Firefox finds no mouse; 6 means a fine pointer that can hover.
      'ui.primaryPointerCapabilities': 6,
      'ui.allPointerCapabilities': 6,
      // A fake microphone, which needs no permission.
      'media.navigator.streams.fake': true,
      'media.navigator.permission.disabled': true,
      ...overrides,
    };
    const lines = Object.entries(preferences).map(([name, value]) => `user_pref("${name}", ${value});\n`);
    writeFileSync(join(home, 'user.js'), lines.join(''));
    return ['--headless', '--marionette', '--no-remote', '--profile', home];
  });
  const socket = await eventually('Firefox', async () => {
    const attempt = connect(port, '127.0.0.1');
    return once(attempt, 'connect').then(() => attempt);
  });
  const chunks = socket[Symbol.asyncIterator]();
  let unread = Buffer.alloc(0);
  const receive = async () => {
    for (;;) {
      const from = unread.indexOf(':') + 1;
      const to = from + parseInt(unread.toString('latin1', 0, from));
      if (to <= unread.length) {
        const message = JSON.parse(unread.subarray(from, to));
        unread = unread.subarray(to);
        return message;
      }
      unread = Buffer.concat([unread, (await chunks.next()).value]);
    }
  };
  const send = async (name, parameters) => {
    const request = JSON.stringify([0, 1, `WebDriver:${name}`, parameters]);
    socket.write(`${Buffer.byteLength(request)}:${request}`);
    const [, , error, result] = await receive();
    if (error) throw new Error(error.message);
    return result?.value;
  };
  await receive();
  await send('NewSession', {});
  const close = () => (socket.destroy(), stop());
  return new Browser('Firefox', ([name], parameters) => send(name, parameters), close);
}

/** Firefox plays nothing without speakers, so browsers that start after this get silent ones. Returns how to stop. */
export function speakers(directory) {
  const socket = join(directory, 'pulse');
  const modules = ['-L', 'module-null-sink', '-L', `module-native-protocol-unix auth-anonymous=1 socket=${socket}`];
  const server = spawn('pulseaudio', ['-n', '--exit-idle-time=-1', '--use-pid-file=no', ...modules], {
    stdio: 'ignore',
  });
  process.env.PULSE_SERVER = `unix:${socket}`;
  return () => server.kill();
}

/** WebKitGTK has no headless mode, so it gets a virtual screen. */
export async function webkit() {
  const port = await freePort();
  const stop = await start('xvfb-run', () => ['--auto-servernum', 'WebKitWebDriver', `--port=${port}`]);
  const send = async (method, path, parameters) => {
    const body = method === 'POST' ? JSON.stringify(parameters) : undefined;
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { method, body });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${value.error}: ${value.message}`);
    return value;
  };
  await eventually('WebKit', () => send('GET', '/status'));
  const { sessionId } = await send('POST', '/session', { capabilities: {} });
  const command = ([, method, path], parameters) =>
    send(method, `/session/${sessionId}${path.replace('ID', parameters.id)}`, parameters);
  return new Browser('WebKit', command, stop);
}

/** A browser with one page. Elements are found by a CSS selector and a part of their text or label. */
class Browser {
  constructor(name, send, close) {
    this.name = name;
    this.send = (command, parameters = {}) => send(COMMANDS[command], parameters);
    this.close = close;
  }

  run(script, ...args) {
    return this.send('run', { script: `return (${script})(...arguments)`, args });
  }

  /** Waits for the last visible element that matches. */
  find(selector, text = '') {
    const search = (selector, text) =>
      [...document.querySelectorAll(selector)].findLast(
        element =>
          `${element.textContent} ${element.getAttribute('aria-label') ?? ''}`
            .replace(/[\u2068\u2069]/g, '')
            .includes(text) && element.checkVisibility({ visibilityProperty: true, checkVisibilityCSS: true }),
      );
    return eventually(`${selector} "${text}" in ${this.name}`, () => this.run(search, selector, text));
  }

  async click(selector, text) {
    // Something may still be sliding over the element.
    await eventually(`a click on ${selector} "${text}" in ${this.name}`, async () => {
      await this.send('click', { id: (await this.find(selector, text))[ELEMENT] });
      return true;
    });
  }

  async hover(selector, text) {
    const move = { type: 'pointerMove', origin: await this.find(selector, text), x: 0, y: 0 };
    await this.send('act', { actions: [{ type: 'pointer', id: 'mouse', actions: [move] }] });
  }

  /** Types into a field; a field for files takes a path. */
  async type(selector, text) {
    const field = await eventually(selector, () => this.run(one => document.querySelector(one), selector));
    await this.send('type', { id: field[ELEMENT], text });
  }

  /** Collects what goes wrong in the page from now on, also what its policy forbids. */
  watchErrors() {
    return this.run(() => {
      const note = text => (document.documentElement.dataset.errors += `${text}\n`);
      document.documentElement.dataset.errors = '';
      window.console.error = (...parts) => note(parts.join(' '));
      addEventListener('error', event => note(event.message));
      addEventListener('unhandledrejection', event => note(event.reason));
      addEventListener('securitypolicyviolation', event => note(event.violatedDirective));
    });
  }

  errors() {
    return this.run(() => document.documentElement.dataset.errors);
  }

  /** Saves a screenshot if PARLEY_PICTURES names a directory. */
  async takePicture(name) {
    const directory = process.env.PARLEY_PICTURES;
    if (!directory) return;
    mkdirSync(directory, { recursive: true });
    await this.screenshot(join(directory, `${name}-${this.name}.png`));
  }

  async screenshot(path) {
    // WebKit paints pictures a moment after they have loaded.
    await sleep(1_000);
    writeFileSync(path, await this.send('screenshot', { full: false }), 'base64');
  }
}
