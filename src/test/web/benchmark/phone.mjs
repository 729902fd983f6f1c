// A browser with a phone's screen behind a mobile link, and the cost of what it does.
import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { onDisk } from '../browser/support/browser.mjs';
import { pusher, tapNotification } from '../browser/support/pusher.mjs';
import { openPage } from '../browser/support/user.mjs';
import { KEY_HASH, MobileLink } from './mobile-link.mjs';

/** A page is at rest if it has made no request, and has hardly computed, for this long. */
const REST_MS = 1_500;
const REST_CPU_S = 0.05;
/** The unit of CPU times in /proc. */
const TICK_S = 0.01;
/** A page waits for the network if no thread of its browser wants to run at so many looks in a row. */
const [LOOKS, LOOK_MS] = [15, 10];
/** How many times slower the main thread of a cheap phone is. */
const SLOWDOWN = 4;
const TIMEOUT_MS = 180_000;
/** Marks the processes that run the page and its workers. */
const RENDERER = '--type=renderer';
/** Marks the processes that draw the browser's window and toolbar. */
const BROWSER_UI = /--top-chrome-webui|--type=gpu-process/;

/** Runs in the page before its own script. Playwright's waits would poll, which is late and costs the page CPU time. */
function watchPage(timeoutMs) {
  window.longTasks = [];
  new PerformanceObserver(list =>
    window.longTasks.push(
      ...list.getEntries().map(({ startTime, duration }) => ({ time: performance.timeOrigin + startTime, duration })),
    ),
  ).observe({ type: 'longtask' });
  window.shows = (selector, texts) =>
    new Promise((resolve, reject) => {
      setTimeout(() => reject(new Error(`${selector} does not show: ${texts.join(' | ')}`)), timeoutMs);
      const check = () => {
        const shown = [...document.querySelectorAll(selector)].map(({ textContent }) => textContent);
        if (!texts.every(text => shown.some(one => one.includes(text)))) return;
        observer.disconnect();
        resolve(Date.now());
      };
      const observer = new MutationObserver(check);
      observer.observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
      check();
    });
}

/** The content of a file of Linux about a process or a thread; empty if that has ended. */
function about(path) {
  try {
    return path.endsWith('/task') ? readdirSync(`/proc/${path}`) : readFileSync(`/proc/${path}`, 'utf8');
  } catch {
    return '';
  }
}

/** Whether a thread of these processes computes, or waits for the processor or the disk. */
const isWorking = pids =>
  pids.some(pid => [...about(`${pid}/task`)].some(thread => /\) [RD] /.test(about(`${pid}/task/${thread}/stat`))));

/** The CPU seconds of all threads of these processes, including threads that have ended. */
const cpuOfAll = pids =>
  pids
    .flatMap(pid => about(`${pid}/stat`).split(') ').at(-1).split(' ').slice(11, 13))
    .reduce((sum, ticks) => sum + ticks * TICK_S, 0);

export class Phone {
  page;
  #devTools;

  constructor(profile, link, isSlowed) {
    this.profile = profile;
    this.link = link;
    this.isSlowed = isSlowed;
  }

  /** @param pass the pass of `run.mjs` in which the phone is used */
  static async at(node, profile, pass) {
    return new Phone(profile, await MobileLink.to(node, pass === 'trips'), pass === 'slowed');
  }

  /** Starts the browser, with the data that it had before. A running one is restarted. */
  async switchOn() {
    await this.switchOff();
    const browser = onDisk(this.profile, [`--ignore-certificate-errors-spki-list=${KEY_HASH}`]);
    this.page = await openPage(browser, 'about:blank', { phone: true, permissions: ['notifications'] });
    this.page.setDefaultTimeout(TIMEOUT_MS);
    await this.page.addInitScript(watchPage, TIMEOUT_MS);
    this.#devTools = await this.page.context().newCDPSession(this.page);
    await this.#devTools.send('Performance.enable', { timeDomain: 'threadTicks' });
    if (this.isSlowed) await this.#devTools.send('Emulation.setCPUThrottlingRate', { rate: SLOWDOWN });
    if (this.link.countsTrips) void this.#makeRoundTrips(this.page);
  }

  /** Lets the held requests pass whenever the page can do nothing else. */
  async #makeRoundTrips(page) {
    while (!page.isClosed()) {
      const pids = this.#processes();
      let looks = 0;
      while (looks < LOOKS && !this.link.awaitsNode && !isWorking(pids)) await sleep(LOOK_MS, looks++);
      if (looks === LOOKS) this.link.makeRoundTrip();
      else await sleep(5 * LOOK_MS);
    }
  }

  #processes(flag = '') {
    return readdirSync('/proc').filter(pid => {
      const command = about(`${pid}/cmdline`);
      return command.includes(this.profile) && command.includes(flag) && !BROWSER_UI.test(command);
    });
  }

  get isOn() {
    return this.page?.isClosed() === false;
  }

  async switchOff() {
    if (this.isOn) await this.page.context().close();
  }

  load(fragment = '') {
    return this.page.goto(this.link.url + fragment, { waitUntil: 'commit' });
  }

  /** Delivers a push to the closed page. Returns its cost, with the CPU time of the whole browser but its window. */
  async push() {
    await this.switchOn();
    await this.rests();
    const [from, cpu] = [Date.now(), cpuOfAll(this.#processes())];
    const deliver = await pusher(this.page, this.link.url);
    const [notification] = await deliver();
    const to = Date.now();
    const cpuSeconds = cpuOfAll(this.#processes()) - cpu;
    return { notification, cost: { ms: to - from, ...this.link.costBetween(from, to), cpuSeconds } };
  }

  /** Taps the notification of a chat. The page then has to be loaded. */
  tap(chat) {
    return tapNotification(this.page, this.link.url, chat);
  }

  /** Resolves with the time at which each of the texts is in one of the elements. */
  shows(selector, ...texts) {
    return this.page.evaluate(args => window.shows(...args), [selector, texts.length > 0 ? texts : ['']]);
  }

  /** Resolves with the time at which the page has come to rest. */
  async rests() {
    const renderers = this.#processes(RENDERER);
    // Chromium slows a thread by a busy loop, which also runs while the page is idle.
    const work = async () => (this.isSlowed ? (await this.#metric('TaskDuration')) / SLOWDOWN : cpuOfAll(renderers));
    for (let [since, cpu] = [Date.now(), await work()]; ;) {
      await sleep(100);
      const now = await work();
      if (this.link.isBusy || now - cpu > REST_CPU_S) [since, cpu] = [Date.now(), now];
      if (Date.now() - since > REST_MS) return since;
    }
  }

  async #metric(name) {
    const { metrics } = await this.#devTools.send('Performance.getMetrics');
    return metrics.find(metric => metric.name === name).value;
  }

  /** The CPU seconds of the page's main thread. They count from the load of the page. */
  #cpu() {
    return this.#metric('ThreadTime');
  }

  /** Returns a function that tells the CPU seconds since now: of the page with its workers, and of its main thread. */
  #startCpuMeter(mainThread) {
    const before = new Map(this.#processes(RENDERER).map(pid => [pid, cpuOfAll([pid])]));
    return async () => ({
      cpuSeconds: this.#processes(RENDERER).reduce((sum, pid) => sum + cpuOfAll([pid]) - (before.get(pid) ?? 0), 0),
      mainThreadSeconds: (await this.#cpu()) - mainThread,
    });
  }

  /** Returns a function that tells the cost from now until a time that has just passed. */
  async startMeter() {
    const isBlank = this.page.url() === 'about:blank';
    // The start of the browser is no cost of the page.
    if (isBlank) await this.rests();
    const cpuSince = this.#startCpuMeter(isBlank ? 0 : await this.#cpu());
    const from = Date.now();
    return async to => {
      const cpu = await cpuSince();
      const tasks = await this.page.evaluate(() => window.longTasks);
      const durations = tasks.filter(({ time }) => time >= from && time <= to).map(({ duration }) => duration);
      return {
        ms: to - from,
        ...this.link.costBetween(from, to),
        ...cpu,
        longestTaskMs: Math.max(0, ...durations),
      };
    };
  }
}
