/** Registers the features' engine components, which are loaded once there is an account. */
import { lazyBotControls } from '../engine/features/bot-controls';
import { UserCalls } from '../engine/features/calls/user-calls';
import { copyEvents, forwardEvent, hasEvents, lazyEvents } from '../engine/features/events';
import type { BackgroundJob, ChatContext, Forwarder, GroupCopier, UserContext } from '../engine/features/feature';
import { chatPins } from '../engine/features/pins/chat-pins';
import { watchPins } from '../engine/features/pins/watcher';
import { chatPolls } from '../engine/features/polls/chat-polls';
import type { ChatFeatures, UserFeatures } from '../model';

export const chatFeatures = (context: ChatContext): ChatFeatures => ({
  pins: chatPins(context),
  polls: chatPolls(context),
});

export const userFeatures = (context: UserContext, end: AbortSignal): UserFeatures => ({
  botControls: lazyBotControls(context),
  calls: new UserCalls(context, end),
  events: lazyEvents(context),
  hasEvents: hasEvents(context.session.store),
});

export const BACKGROUND_JOBS: readonly BackgroundJob[] = [watchPins];

export const FORWARDERS: readonly Forwarder[] = [forwardEvent];

export const GROUP_COPIERS: readonly GroupCopier[] = [copyEvents];
