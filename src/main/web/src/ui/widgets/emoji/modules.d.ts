/** The URLs of the lists of emoji, relative to the script, by language without region. See `emoji.mjs`. */
declare module 'emoji-list' {
  const urls: { readonly en: string; readonly [language: string]: string };
  export default urls;
}
