// What phones say about themselves, and Chromium's virtual authenticator in place of their sensor.
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { openPage } from './user.mjs';

export const IPHONE =
  'Mozilla/5.0 (iPhone; CPU iPhone OS 18_5 like Mac OS X) AppleWebKit/605.1.15 Version/18.5 Mobile/15E148 Safari/604.1';

export const INSTAGRAM =
  'Mozilla/5.0 (Linux; Android 15; Pixel 9; wv) AppleWebKit/537.36 Chrome/140.0.0.0 Mobile Safari/537.36 Instagram 390.0';

/** An init script: the page runs as an installed app. */
export function asInstalled() {
  const real = window.matchMedia;
  window.matchMedia = query => real(query.includes('standalone') ? 'all' : query);
}

/**
 * An IP address cannot have passkeys, and a node redirects localhost to one. So this puts a server in front that hides
 * that name from the node, and returns its address.
 */
export async function withHostName(node) {
  const proxy = createServer((incoming, answer) => {
    const { host: _, ...headers } = incoming.headers;
    const outgoing = request(node.plainUrl + incoming.url, { method: incoming.method, headers }, response =>
      response.pipe(answer.writeHead(response.statusCode, response.headers)),
    );
    incoming.pipe(outgoing.on('error', () => answer.destroy()));
    answer.on('close', () => outgoing.destroy());
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  return `http://localhost:${proxy.address().port}/`;
}

/** A phone that keeps passkeys. `taps` counts the presses in the page and on the sensor. */
export async function phoneWithPasskeys(browser, { hasPrf = true, ...options } = {}) {
  // A profile that is not on disk cannot subscribe to pushes.
  const expectedErrors = /^Failed to load resource|Push API in incognito mode/;
  const page = await openPage(browser, 'about:blank', { phone: true, expectedErrors, ...options });
  const session = await page.context().newCDPSession(page);
  await session.send('WebAuthn.enable');
  const { authenticatorId } = await session.send('WebAuthn.addVirtualAuthenticator', {
    options: {
      protocol: 'ctap2',
      ctap2Version: 'ctap2_1',
      transport: 'internal',
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
      defaultBackupEligibility: true,
      defaultBackupState: true,
      hasPrf,
    },
  });
  const phone = {
    page,
    taps: 0,
    passkeys: async () => (await session.send('WebAuthn.getCredentials', { authenticatorId })).credentials,
    deletePasskeys: () => session.send('WebAuthn.clearCredentials', { authenticatorId }),
    /** Plays another browser with the same keychain. A copied passkey would lose its PRF. */
    async openAnew(address) {
      await page.goto('about:blank');
      await session.send('Storage.clearDataForOrigin', { origin: new URL(address).origin, storageTypes: 'all' });
      phone.taps = 0;
      await page.goto(address);
    },
  };
  for (const event of ['credentialAdded', 'credentialAsserted']) session.on(`WebAuthn.${event}`, () => phone.taps++);
  await page.exposeFunction('tapped', () => phone.taps++);
  await page.addInitScript(() => {
    addEventListener('pointerdown', () => window.tapped());
    // The virtual authenticator accepts a suggestion at once, as no user does.
    if (window.PublicKeyCredential && location.search !== '?suggest')
      PublicKeyCredential.isConditionalMediationAvailable = async () => false;
  });
  return phone;
}
