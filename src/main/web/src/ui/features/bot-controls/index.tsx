import { lazy } from '../../components/lazy';
import type { UiFeature } from '../feature';
import { botsIn, commandCompleter } from './state';

const InlineKeyboard = lazy(async () => (await import('./inline-keyboard')).InlineKeyboard);
const BotBar = lazy(async () => (await import('./bot-bar')).BotBar);
const PressNotice = lazy(async () => (await import('./bot-bar')).PressNotice);

export const botControls: UiFeature = {
  // Only a bot gets buttons, so that they always come with its label.
  messageKeyboard: props => props.message.author.bot && <InlineKeyboard {...props} />,
  LogOverlay: props => botsIn(props.chat).length > 0 && <PressNotice {...props} />,
  ChatFoot: props => botsIn(props.chat).length > 0 && <BotBar {...props} />,
  complete: typed => commandCompleter.value?.(typed),
};
