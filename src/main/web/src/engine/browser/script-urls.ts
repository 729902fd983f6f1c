/** The scripts that the page may start as workers. Its policy allows only URLs that are Trusted Types. */

/** The path of `box-worker.ts`. The build fills it in. */
declare const BOX_WORKER: string;

interface Policy {
  createScriptURL(name: string): string;
}

interface Policies {
  createPolicy(name: string, rules: Policy): Policy;
}

/** Relative to the page, so that the service worker's scope is the node's base URL. */
const rules: Policy = { createScriptURL: name => (name === 'boxes' ? BOX_WORKER : 'worker.js') };

/** The page may create it only once. */
let policy: Policy | undefined;

export function scriptUrl(name: 'service' | 'boxes'): string {
  policy ??= (globalThis as { trustedTypes?: Policies }).trustedTypes?.createPolicy('parley-worker', rules) ?? rules;
  return policy.createScriptURL(name);
}
