// What phones say about themselves.

export const IPHONE =
  'Mozilla/5.0 (iPhone; CPU iPhone OS 18_5 like Mac OS X) AppleWebKit/605.1.15 Version/18.5 Mobile/15E148 Safari/604.1';

export const INSTAGRAM =
  'Mozilla/5.0 (Linux; Android 15; Pixel 9; wv) AppleWebKit/537.36 Chrome/140.0.0.0 Mobile Safari/537.36 Instagram 390.0';

/** An init script: the page runs as an installed app. */
export function asInstalled() {
  const real = window.matchMedia;
  window.matchMedia = query => real(query.includes('standalone') ? 'all' : query);
}
