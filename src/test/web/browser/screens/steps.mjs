// Steps that lead to a screen of the sample. A step is a function of the page.

export const steps =
  (...all) =>
  async page => {
    for (const step of all) await step(page);
  };

/** Opens the chat whose name contains `name`. */
export const chat = name => async page => {
  await page.evaluate(name => window.go({ at: 'chat', chat: window.chatNamed(name) }), name);
  await page.locator('.log').waitFor();
  await page.waitForFunction(name => {
    const chat = window.parley.opened.value;
    return chat?.id === window.chatNamed(name) && chat.earlier.value !== 'loading';
  }, name);
};

export const details = name => async page => {
  await chat(name)(page);
  await page.evaluate(name => window.go({ at: 'details', chat: window.chatNamed(name) }), name);
  await page.locator('.details-pane > *').waitFor();
};

export const goTo = route => async page => {
  await page.evaluate(route => window.go(route), route);
  await page.locator('.page').waitFor();
};

export const press = name => page => page.getByRole('button', { name }).last().click();

/** Opens the search of the open chat, which on a phone is in its menu. */
export const searchChat = async page => {
  if (await page.locator('.chat-header.crowded').count()) await press('Chat options')(page);
  await press('Search this chat')(page);
};

export const see = text => page => page.getByText(text).last().waitFor();

export const dialog = page => page.locator('dialog[open]').last().waitFor();

/** Makes the sample's node private, with the user in its network. */
export const inNetwork = more => page => page.evaluate(more => window.parley.roster.enter(more), more);

/** The recovery words of the sample's user, and valid words of nobody. */
export const WORDS = 'ozone drill grab fiber curtain grace pudding thank cruise elder eight picnic';
export const OTHER_WORDS = `${'zoo '.repeat(11)}wrong`;

/** Reopens the sample under a host name, which passkeys need, as a device that can keep them. */
export const withPasskeys = query => async page => {
  await page.addInitScript(
    () => (PublicKeyCredential.isUserVerifyingPlatformAuthenticatorAvailable = async () => true),
  );
  await page.goto(`http://localhost:${new URL(page.url()).port}/${query}`);
  await page.locator('.welcome, .list').waitFor();
};
