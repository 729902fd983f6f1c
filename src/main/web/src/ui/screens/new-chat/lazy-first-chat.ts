import { lazy } from '../../components/lazy';

/** Most users have chats, and never load this screen. */
export const FirstChat = lazy(async () => (await import('./first-chat')).FirstChat);
