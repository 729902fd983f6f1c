/** The modules that `languages.mjs` makes from the folder `texts`. */

declare module 'texts:languages' {
  export interface Language {
    /** The language tag, such as `de` or `pt-BR`. */
    readonly tag: string;
    /** The language's native name. */
    readonly name: string;
    readonly direction: 'ltr' | 'rtl';
    /** Whether a native speaker has checked the translation. */
    readonly isReviewed: boolean;
    /** The URL of the translation file, relative to the script. English has none. */
    readonly file?: string;
  }

  const languages: readonly [english: Language, ...others: Language[]];
  export default languages;
}

/** The English texts, without those of the admin's page and of a hosted page. */
declare module 'texts:english' {
  const texts: { readonly [key: string]: string | { readonly other: string } };
  export default texts;
}

declare module 'texts:english-hosted' {
  const texts: { readonly [key: string]: string | { readonly other: string } };
  export default texts;
}

declare module 'texts:english-operator' {
  const texts: { readonly [key: string]: string | { readonly other: string } };
  export default texts;
}
