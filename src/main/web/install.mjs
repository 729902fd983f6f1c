// Installs the npm packages of the web client, unless they are up to date: node install.mjs
import { install } from './build.mjs';

install();
