// Assigns each test file to a tier. docs/internals/testing.md describes the tiers.

/** Selected by measured cost: `.ci/run` must stay within eight minutes on two cores. */
const GATE = [
  'any-order',
  'api',
  'bad-records',
  'browser/first-screen',
  'browser/smoke',
  'call-rules',
  'compatibility',
  'content',
  'drafts',
  'encryption',
  'event-rules',
  'file-format',
  'forgeries',
  'group',
  'group-commit',
  'group-log',
  'history-shrink',
  'hostile-generators',
  'hostile-store',
  'incremental',
  'invitations',
  'key-rules',
  'key-search',
  'languages',
  'markdown',
  'protocol',
  'replacement-links',
  'roster',
  'schema',
  'stories',
  'successions',
  'talk',
  'unsigned-rows',
  'wait',
  'words',
  'workarounds',
];

const RELEASE = [
  'browser/bot-programs',
  'browser/firefox-115',
  'browser/firefox-calls',
  'browser/firefox-webkit',
  'browser/firefox-webkit-hosted',
  'browser/large-calls',
  'browser/large-video',
];

export const LISTED = [...GATE, ...RELEASE];

export function tierOf(name) {
  if (GATE.includes(name)) return 'gate';
  if (RELEASE.includes(name)) return 'release';
  return name.startsWith('fuzz/') ? 'fuzz' : 'slow';
}
