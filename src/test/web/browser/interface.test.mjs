// The interface in a browser, with sample people instead of a node. Each of these also runs alone.
import './interface/accessibility.test.mjs';
import './interface/admin.test.mjs';
import './interface/chat.test.mjs';
import './interface/cost.test.mjs';
import './interface/details.test.mjs';
import './interface/files.test.mjs';
import './interface/keyboard.test.mjs';
import './interface/large-text.test.mjs';
import './interface/links.test.mjs';
import './interface/list.test.mjs';
import './interface/log.test.mjs';
import './interface/notifications.test.mjs';
import './interface/settings.test.mjs';
import './interface/text.test.mjs';
import './interface/viewer.test.mjs';
import './interface/welcome.test.mjs';
import './interface/layers.test.mjs';
