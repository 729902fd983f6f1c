/**
 * Whether a response comes from a login handler in front of the node, whatever its body. A node's API never redirects,
 * and its own 401 has two headers, of which a proxy may remove one.
 * @param response of a request with `redirect: 'manual'`
 */
export function isLoginChallenge({ type, status, headers }: Response): boolean {
  if (status === 401) return !headers.has('x-date') && headers.get('www-authenticate') !== 'Parley';
  // Browsers hide the status of a redirect, and Node.js does not.
  return type === 'opaqueredirect' || [301, 302, 303, 307, 308].includes(status);
}
