import { openParley } from './engine';
import { browserEnvironment } from './engine/browser/environment';
import { show } from './ui/app';

show(await openParley(browserEnvironment), document.getElementById('parley')!);
