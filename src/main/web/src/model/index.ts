/**
 * The interface between the UI and the engine: signals to show, and functions to call. The engine has no HTML and no
 * translations, so it returns only codes, numbers and texts that users wrote.
 */
export type { NewAccount, Replacement } from '../succession';
export type * from './account';
export type * from './chat';
export type * from './connection';
export type * from './conversations';
export type * from './devices';
export type * from './drafts';
export type * from './features';
export type * from './files';
export type * from './groups';
export type * from './messages';
export type * from './parley';
export type * from './people';
export * from './problems';
export type * from './search';
export * from './settings';
export type * from './values';
