import english from 'texts:english-operator';
import type en from '../../texts/en.json';
import { translate } from './texts';

/** Looks up a text that the admin's page shares with the chats. */
export { t as chatText } from './texts';

type WithoutPrefix<K> = K extends `operator.${infer Rest}` ? Rest : never;

export type Key = WithoutPrefix<keyof typeof en>;

/** Looks up a text of the admin's page. In the files, its key begins with `operator.`. */
export const t = (key: Key, values: Record<string, string | number> = {}): string =>
  translate(`operator.${key}`, values, english);
