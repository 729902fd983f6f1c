/** The URLs of the worker scripts. The Content Security Policy requires them to be Trusted Types. */

/** The path of `box-worker.ts`. The build fills it in. */
declare const BOX_WORKER: string;

interface Policy {
  createScriptURL(name: string): string;
}

interface Policies {
  createPolicy(name: string, rules: Policy): Policy;
}

/** Script URLs are relative, so that the service worker's scope is the node's base URL. */
const rules: Policy = { createScriptURL: name => (name === 'boxes' ? BOX_WORKER : 'worker.js') };

/** The Trusted Types policy, which can be created only once. */
let policy: Policy | undefined;

export function scriptUrl(name: 'service' | 'boxes'): string {
  policy ??= (globalThis as { trustedTypes?: Policies }).trustedTypes?.createPolicy('parley-worker', rules) ?? rules;
  return policy.createScriptURL(name);
}
