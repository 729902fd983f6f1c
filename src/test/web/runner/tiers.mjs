// Assigns each test file to a tier. docs/internals/testing.md describes the tiers.

/** Selected by measured cost: `.ci/run` must stay within eight minutes on two cores. */
const GATE = [
  'browser/e2e/first-screen',
  'browser/e2e/smoke',
  'build/compatibility',
  'build/directory',
  'build/languages',
  'build/words',
  'engine/features/calls/call-rules',
  'engine/features/events/event-rules',
  'engine/features/succession/replacement-links',
  'engine/protocol/content',
  'engine/protocol/conversation/markdown',
  'engine/protocol/conversation/stories',
  'engine/protocol/e2ee/encryption',
  'engine/protocol/files/file-format',
  'engine/protocol/forgeries',
  'engine/protocol/group',
  'engine/protocol/incremental',
  'engine/protocol/invitations',
  'engine/protocol/protocol',
  'engine/protocol/roster',
  'engine/protocol/successions',
  'engine/store/any-order',
  'engine/store/bad-records',
  'engine/store/drafts',
  'engine/store/group-commit',
  'engine/store/group-log',
  'engine/store/schema',
  'engine/sync/e2ee/key-rules',
  'engine/sync/e2ee/key-search',
  'engine/sync/node/api',
  'engine/sync/node/workarounds',
  'engine/sync/talk',
  'random/history-shrink',
  'random/hostile-generators',
  'random/hostile-store',
  'support/wait',
];

const RELEASE = [
  'browser/e2e/bot-programs',
  'browser/e2e/firefox-115',
  'browser/e2e/firefox-calls',
  'browser/e2e/firefox-webkit',
  'browser/e2e/firefox-webkit-hosted',
  'browser/e2e/large-calls',
  'browser/e2e/large-video',
];

export const LISTED = [...GATE, ...RELEASE];

export function tierOf(name) {
  if (GATE.includes(name)) return 'gate';
  if (RELEASE.includes(name)) return 'release';
  return name.startsWith('fuzz/') ? 'fuzz' : 'slow';
}
