import { show } from 'ui/app';
import { openMenu } from 'ui/components/menu';
import { showToast } from 'ui/components/toast';
import { incoming } from 'ui/screens/chat/composer/shared-content';
import { allowChatSwitch, go, type Route } from 'ui/shared/route';
import * as nodes from './node-state';
import * as people from './people';
import { sample } from './sample';
import { sampleEvent, sampleNotice } from './events';
import { samplePoll } from './polls';

/** The interface with sample people. `?welcome` and `?locked` begin before the first screen. */
const phase = (['welcome', 'locked'] as const).find(one => location.search === `?${one}`) ?? 'ready';
const parley = sample(phase);
const chatNamed = (name: string) =>
  [parley.conversations, parley.archived, parley.requests]
    .flatMap(list => list.value)
    .find(chat => (chat.peer?.name ?? chat.title).includes(name))?.id;
/** Navigates as a click does. */
function goByClick(to: Route): void {
  allowChatSwitch();
  go(to);
}
Object.assign(window, {
  parley,
  people,
  nodes,
  go: goByClick,
  chatNamed,
  openMenu,
  showToast,
  incoming,
  sampleEvent,
  sampleNotice,
  samplePoll,
});
void show(parley, document.getElementById('parley')!);
