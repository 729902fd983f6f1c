// A member's browser, whose profile keeps the database and the cached web client. These actions work in both releases.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { usePushService } from '../support/pusher.mjs';
import { press, row, write } from '../support/user.mjs';
import { first, second } from './server.mjs';

const HOSTS = [first, second].map(({ domain, address }) => `MAP ${domain} ${address}`).join();

/** A file whose content derives from its name. */
const contentOf = name => Buffer.alloc(300_000, name);

export class Device {
  static all = [];
  errors = [];

  constructor(name, server) {
    Object.assign(this, { name, server });
    Device.all.push(this);
  }

  /** Starts the browser at the device's own server, with the fragment of an invite link. */
  async open(link) {
    this.context = await chromium.launchPersistentContext(join(homedir(), this.name), {
      executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
      args: ['--disable-gpu', `--host-resolver-rules=${HOSTS}`],
      viewport: { width: 1100, height: 1600 },
      locale: 'en-GB',
      reducedMotion: 'reduce',
      permissions: ['clipboard-read', 'clipboard-write'],
    });
    await this.context.addInitScript(usePushService, 'fcm.googleapis.com');
    const page = (this.page = this.context.pages()[0]);
    page.setDefaultTimeout(120_000);
    page.on('pageerror', error => this.errors.push(error.message));
    page.on('console', line => {
      if (line.type() === 'error' && !line.text().startsWith('Failed to load resource')) this.errors.push(line.text());
    });
    await page.addLocatorHandler(page.getByRole('dialog').getByRole('button', { name: 'Not now' }), later =>
      later.click(),
    );
    await page.goto(this.server.url + (link ? new URL(link).hash : ''));
  }

  async close() {
    await this.context?.close();
    this.context = this.page = undefined;
  }

  /** Reloads once the web client is cached, as at the next start of the app. */
  async startFromCache() {
    await this.page.evaluate(async () => void (await navigator.serviceWorker.ready));
    await this.page.reload();
  }

  /** Identifies the running release by the name of its main script. */
  script() {
    return this.page.locator('script[type=module]').getAttribute('src');
  }

  acceptUpdate() {
    return this.#update(() => Promise.all([this.page.waitForEvent('load'), press(this.page, 'Reload')]));
  }

  updateByRestart() {
    return this.#update(() => this.close().then(() => this.open()));
  }

  async #update(action) {
    const before = await this.script();
    await this.page.getByText('A new version is ready.').waitFor();
    await action();
    const after = await this.script();
    assert.notEqual(after, before);
  }

  async openChat(title) {
    await this.page.locator('.list-pane .chat-row-title', { hasText: title }).click();
    await this.page.locator('.chat-header').getByRole('heading', { name: title }).waitFor();
  }

  async send(text, status = /^(Sent|Read)/) {
    await write(this.page, text);
    await row(this.page, text).getByRole('img', { name: status }).waitFor();
  }

  async attachFile(name) {
    await this.page
      .locator('input[type=file]')
      .setInputFiles({ name, mimeType: 'text/plain', buffer: contentOf(name) });
    await this.page.getByRole('list', { name: 'Attachments' }).getByText(name).waitFor();
  }

  async checkFile(name) {
    const save = this.page.locator('.message').getByRole('button', { name });
    const [download] = await Promise.all([this.page.waitForEvent('download'), save.click()]);
    const content = await readFile(await download.path());
    assert.ok(content.equals(contentOf(name)), `${name} has changed`);
  }

  async openForm(kind) {
    await press(this.page, 'Attach');
    await this.page.locator('dialog[open] button', { hasText: kind }).click();
  }

  async vote(name) {
    await this.page.getByRole('checkbox', { name }).click();
    await this.page.getByRole('checkbox', { name, checked: true }).waitFor();
  }
}
