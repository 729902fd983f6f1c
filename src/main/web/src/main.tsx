import { openParley, OutdatedDatabase } from './engine';
import { show, showFailure } from './ui/app';
import { pageEnvironment, reportUnexpected, watchErrors } from './ui/shared/errors';

const root = document.getElementById('parley')!;

watchErrors();
try {
  show(await openParley(pageEnvironment), root);
} catch (error) {
  reportUnexpected(error);
  showFailure(root, error instanceof OutdatedDatabase);
}
