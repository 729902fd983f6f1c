import { openParley } from './engine';
import { show } from './ui/app';

show(await openParley(), document.getElementById('parley')!);
