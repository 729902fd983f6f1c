// Every screen of the interface, and how to get there from the sample's first page.
import admin from './admin.mjs';
import bots from './bots.mjs';
import calls from './calls.mjs';
import changes from './changes.mjs';
import chat from './chat.mjs';
import club from './club.mjs';
import details from './details.mjs';
import failure from './failure.mjs';
import events from './events.mjs';
import files from './files.mjs';
import finding from './finding.mjs';
import links from './links.mjs';
import list from './list.mjs';
import lost from './lost.mjs';
import media from './media.mjs';
import notifications from './notifications.mjs';
import operator from './operator.mjs';
import pins from './pins.mjs';
import polls from './polls.mjs';
import profile from './profile.mjs';
import settings from './settings.mjs';
import text from './text.mjs';
import welcome from './welcome.mjs';

const AREAS = {
  welcome,
  links,
  club,
  list,
  chat,
  changes,
  text,
  files,
  finding,
  details,
  settings,
  profile,
  notifications,
  operator,
  admin,
  media,
  lost,
  failure,
  polls,
  events,
  pins,
  bots,
  calls,
};

/** Each area lists its screens as `[name, query of the sample, steps]`. The steps work on phones and on desktops. */
export const SCREENS = Object.entries(AREAS).flatMap(([area, screens]) =>
  screens.map(([name, query, steps]) => ({ name: `${area}: ${name}`, query, steps })),
);
