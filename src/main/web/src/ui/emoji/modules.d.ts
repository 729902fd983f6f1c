/** The URL of the list of emoji, relative to the script. See `emoji.mjs`. */
declare module 'emoji-list' {
  const url: string;
  export default url;
}
