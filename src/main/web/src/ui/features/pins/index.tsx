import { lazy } from '../../components/lazy';
import type { UiFeature } from '../feature';
import { pinMessageAction } from './pin-action';

const PinBar = lazy(async () => (await import('./pin-bar')).PinBar);

export const pins: UiFeature = {
  messageAction: pinMessageAction,
  ChatBar: ({ chat }) => chat.features.pins.all.value.length > 0 && <PinBar chat={chat} />,
};
