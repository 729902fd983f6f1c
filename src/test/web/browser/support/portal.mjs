// An application whose users chat by its own login. `HostingApplication.java` is the other side.
import { freePort } from '../../support/ports.mjs';
import { openPage, press } from './user.mjs';

export class Portal {
  /**
   * @param nodes the fixture
   * @param origin where browsers reach it; by default its own port
   * @param settings more settings of its node
   */
  static async start(nodes, name, { origin, settings } = {}) {
    const portal = new Portal();
    portal.port = await freePort();
    portal.origin = origin ?? `http://127.0.0.1:${portal.port}`;
    portal.chat = `${portal.origin}/chat/`;
    const own = {
      PARLEY_HTTP_URL: `${portal.origin}/chat`,
      ...(!settings?.PARLEY_JOIN && { PARLEY_ACCESS: 'private' }),
    };
    portal.node = await nodes.start(name, { ...own, ...settings });
    await portal.node.ask('portal', portal.port, portal.chat);
    return portal;
  }

  /** Stops the application, runs `meanwhile`, and starts the application again. */
  async restart(meanwhile) {
    await this.node.stop();
    meanwhile();
    await this.node.start();
    await this.node.ask('portal', this.port, this.chat);
  }

  async #run(command, values = {}) {
    const request = { method: 'POST', body: JSON.stringify(values) };
    const response = await fetch(`http://127.0.0.1:${this.port}/test/${command}`, request);
    if (!response.ok) throw new Error(`${command} has failed: see the log of the node`);
    return (await response.json()).result;
  }

  /** Returns the user's address. */
  put = (id, name) => this.#run('put', { id, name });
  remove = (id, erase = false) => this.#run('remove', { id, erase });
  unread = async id => Number(await this.#run('unread', { id }));
  /**
   * Creates or updates a group, and returns its id.
   * @param members `member` or `admin` by user id
   */
  group = (title, members, key = title) => this.#run('group', { id: key, title, members });
  /** Writes as a user. */
  write = (id, to, text) => this.#run('write', { id, to, text });
  view = to => this.#run('view', { id: to });
  /** @param to a group's id or a user's address */
  post = (to, text) => this.#run('post', { id: to, text });
  link = to => this.#run('link', { id: to });
  inviteNode = () => this.#run('invite');
  endSessions = () => this.#run('end-sessions');
  /** Makes the lookup of sessions fail, or work again. */
  setOutage = isOn => this.#run('outage', { isOn });

  logIn = (page, id) => page.context().request.post(`${this.origin}/login`, { form: { user: id }, maxRedirects: 0 });

  /** Logs in with a new browser profile, and opens the chat as a page of its own. */
  async open(browser, id, options) {
    const page = await openPage(browser, `${this.origin}/login`, options);
    // The home page has the chat in a frame, which would start only to be left.
    await this.logIn(page, id);
    await page.goto(this.chat);
    return page;
  }
}

/** Fills in the login form, and returns the frame of the chat on the home page. */
export async function logIn(page, id) {
  await page.getByLabel('User').fill(id);
  await press(page, 'Log in');
  await page.waitForURL(url => url.pathname === '/');
  return page.frameLocator('iframe');
}
