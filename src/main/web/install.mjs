// Installs the npm packages of the web client and of its browser tests, unless they are up to date: node install.mjs
import { join } from 'node:path';
import { install } from './build.mjs';

install();
install(join(import.meta.dirname, '../../test/web/browser'));
