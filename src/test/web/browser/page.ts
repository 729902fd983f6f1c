import { show } from 'ui/app';
import * as nodes from './node-state';
import * as people from './people';
import { sample } from './sample';

/** The interface with sample people. `?welcome` and `?locked` begin before the first screen. */
const phase = (['welcome', 'locked'] as const).find(one => location.search === `?${one}`) ?? 'ready';
const parley = sample(phase);
Object.assign(window, { parley, people, nodes });
show(parley, document.getElementById('parley')!);
