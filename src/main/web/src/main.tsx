import { openParley, OutdatedClient, OutdatedDatabase } from './engine';
import { show, showFailure } from './ui/app';
import { painted, prepareFirstScreen } from './ui/first-screen';
import { pageEnvironment } from './ui/shared/environment';
import { reportUnexpected } from './ui/shared/errors';
import { confineFocus } from './ui/shared/frame';
import { isHosted } from './ui/shared/single-chat';
import { watchErrors } from './ui/uncaught-errors';

const root = document.getElementById('parley')!;

async function start(): Promise<void> {
  watchErrors();
  confineFocus();
  try {
    // The first formatter loads the browser's locale data. That is best done while the database opens.
    setTimeout(() => new Intl.DateTimeFormat());
    const preparations = prepareFirstScreen();
    let startEngine!: () => void;
    const firstScreen = new Promise<void>(resolve => (startEngine = resolve));
    const env = { ...pageEnvironment, firstScreen };
    const parley = isHosted
      ? await (await import('./ui/hosted')).startHosted(env, text => showFailure(root, text))
      : await openParley(env);
    if (!parley) return;
    await show(parley, root, preparations);
    await painted();
    startEngine();
  } catch (error) {
    reportUnexpected(error);
    if (error instanceof OutdatedClient) showFailure(root, 'failed.downgraded');
    else showFailure(root, error instanceof OutdatedDatabase ? 'failed.outdated' : 'failed.text');
  }
}

// The style sheet hides the app in a browser that is too old, which must not touch the stored data either.
if (getComputedStyle(root).display !== 'none') void start();
