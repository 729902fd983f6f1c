/**
 * Says for each action of the engine which step of the histories performs it, or why none does. The type check of the
 * tests fails if an action is missing here, so a new one needs a decision.
 */
import type { Calls } from 'engine/features/calls/api';
import type { Events } from 'engine/features/events/api';
import type { Account, Chat, Chats, Devices, Groups, Parley, People } from 'model';
import type { Action } from './steps';

const LOCAL = 'It only reads, or changes only this device.';
const INDIRECT = 'The setup, the oracle or another step does it.';
const BROWSER = 'It needs a browser.';
const ONE_KEY = 'The oracles identify a person by one key and one set of recovery words.';
const ADMISSION =
  'The oracles assume that nobody enters the network without a link, and that nobody leaves it unasked.';
const SAME_GROUP = 'The oracles assume that a group keeps its creator, its history setting and its id.';
const HIDES = 'The oracles expect every member to show every text that was not deleted for everybody.';
const SAME_PATH = 'It is sent like the action of another step, and no oracle looks at its result.';
const NODES = 'The histories have a fixed set of nodes, with the default settings.';

type Reason =
  | typeof LOCAL
  | typeof INDIRECT
  | typeof BROWSER
  | typeof ONE_KEY
  | typeof ADMISSION
  | typeof SAME_GROUP
  | typeof HIDES
  | typeof SAME_PATH
  | typeof NODES;

type Methods<T> = { [Name in keyof T]-?: T[Name] extends (...args: never[]) => unknown ? Name : never }[keyof T];
type Decisions<T> = Record<Methods<T>, Action | Reason>;

const all = <const Name extends string>(reason: Reason, ...names: Name[]) =>
  Object.fromEntries(names.map(name => [name, reason])) as Record<Name, Reason>;

export const COVERAGE = {
  parley: {
    ...all(LOCAL, 'admin', 'search', 'pauseConnection', 'onArrival', 'onOutdated', 'idle', 'diagnostics'),
    ...all(INDIRECT, 'open', 'close'),
    ...all(BROWSER, 'setPush', 'testPush'),
    operate: NODES,
    change: SAME_PATH,
  } satisfies Decisions<Parley>,
  chat: {
    ...all(LOCAL, 'showLater', 'show', 'showQuoted', 'showMention', 'attachments', 'photos', 'search', 'excess'),
    ...all(LOCAL, 'can', 'reactors', 'dismissRefused', 'saveDraft', 'checkCopies', 'readersOf', 'watchReaders'),
    ...all(INDIRECT, 'showEarlier', 'showNewest', 'file', 'restorableText'),
    ...all(SAME_PATH, 'retry', 'report', 'forward', 'typed'),
    ...all(HIDES, 'discard', 'deleteForMe'),
    send: 'text',
    react: 'reaction',
    respond: 'vote',
    edit: 'edit',
    delete: 'delete',
    restore: 'restore text',
    setTimer: 'timer',
    markRead: 'read',
    markSeen: 'read',
  } satisfies Decisions<Chat>,
  chats: {
    ...all(LOCAL, 'exportPage', 'exportJson'),
    ...all(SAME_PATH, 'pin', 'archive', 'markUnread'),
    mute: 'mute',
    markRead: INDIRECT,
    delete: HIDES,
  } satisfies Decisions<Chats>,
  groups: {
    ...all(LOCAL, 'keep', 'trustSenior'),
    ...all(SAME_PATH, 'setDescription', 'setPicture'),
    ...all(SAME_GROUP, 'undo', 'setHistory', 'recreate', 'revokeOverdue'),
    create: 'new group',
    add: 'add',
    setRole: 'role',
    remove: 'remove',
    rename: 'rename',
    leave: 'leave',
  } satisfies Decisions<Groups>,
  people: {
    ...all(LOCAL, 'readInvitation', 'lookUp', 'safetyNumber', 'commonGroups'),
    ...all(SAME_PATH, 'accept', 'setNickname', 'setVerified'),
    ...all(HIDES, 'block', 'unblock'),
    dialog: INDIRECT,
  } satisfies Decisions<People>,
  account: {
    ...all(LOCAL, 'isPrepared', 'backupLock', 'createBackup', 'confirmWords', 'lock', 'unlock', 'verifyPassphrase'),
    ...all(INDIRECT, 'prepare', 'start', 'words'),
    ...all(BROWSER, 'startWithPasskey', 'preparePasskey', 'addPasskey', 'wordsOfPasskey', 'discardUnreadable'),
    ...all(ONE_KEY, 'useWords', 'resetEncryptionKey', 'checkBackup', 'offerDevice', 'joinDevice', 'remove'),
    ...all(SAME_PATH, 'rename', 'setPicture'),
    startWithWords: 'another device',
  } satisfies Decisions<Account>,
  devices: all(SAME_PATH, 'rename', 'forget', 'dismiss', 'endTransfer') satisfies Decisions<Devices>,
  joining: {
    ...all(LOCAL, 'readCode', 'look', 'isNameTaken', 'dismiss'),
    join: 'newcomer',
  } satisfies Decisions<Parley['joining']>,
  links: {
    ...all(LOCAL, 'poster', 'list'),
    ...all(INDIRECT, 'forGroup', 'forNetwork'),
    ...all(ADMISSION, 'forPoster', 'revoke'),
    forNode: NODES,
  } satisfies Decisions<Parley['links']>,
  listed: {
    ...all(INDIRECT, 'create', 'arrive'),
    list: LOCAL,
    join: 'join',
    setForEveryone: ADMISSION,
  } satisfies Decisions<Parley['listed']>,
  colleagues: {
    ...all(LOCAL, 'find', 'namesakes', 'dismissLockOut', 'dismissNotice'),
    deleteAccount: ADMISSION,
  } satisfies Decisions<Parley['colleagues']>,
  lostDevice: {
    ...all(LOCAL, 'added', 'dismiss'),
    ...all(ONE_KEY, 'lockOut', 'accept', 'replaceIn'),
  } satisfies Decisions<Parley['lostDevice']>,
  admin: {
    ...all(LOCAL, 'overview', 'soleAdminGroups', 'leftovers', 'lostAccount', 'previewUndo', 'chatOf'),
    ...all(ADMISSION, 'add', 'approve', 'decline', 'setRole', 'handOver'),
    ...all(NODES, 'configure', 'removeNode'),
    rename: SAME_PATH,
    remove: 'removal from the network',
    replace: ONE_KEY,
    purge: 'purge',
    undoPurge: 'undo purge',
  } satisfies Decisions<Awaited<ReturnType<Parley['admin']>>>,
  events: {
    ...all(LOCAL, 'all', 'watch', 'attendance', 'calendarFile'),
    ...all(SAME_PATH, 'answer', 'remind'),
    change: 'cancellation',
  } satisfies Decisions<Events>,
  calls: {
    ...all(LOCAL, 'mayCall', 'callOf', 'recentIn', 'load'),
    ...all(BROWSER, 'start', 'join', 'decline', 'dismiss', 'testRelay'),
  } satisfies Decisions<Calls>,
};
