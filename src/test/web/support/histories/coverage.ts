/**
 * Says for each action of the engine which step of the histories performs it, or why none does. The type check of the
 * tests fails if an action is missing here, so a new one needs a decision.
 */
import type { BotControls } from 'engine/features/bot-controls/api';
import type { Calls } from 'engine/features/calls/api';
import type { Events } from 'engine/features/events/api';
import type { Account, Chat, Chats, Devices, Groups, Parley, People } from 'model';
import type { Action } from './steps';

const LOCAL = 'It only reads, or changes only this device.';
const INDIRECT = 'The setup, the oracle or another step does it.';
const BROWSER = 'It needs a browser.';
const ONE_SECRET = 'The oracles assume that a key keeps its recovery words, and that a device keeps its account.';
const ADMISSION =
  'The oracles assume that the network has one admin, and that links end only by expiry or a replacement.';
const OLD_DIALOGS = 'The oracles stop following a dialog when one of its keys is locked out.';
const SAME_GROUP = 'The oracles assume that a group keeps its creator, its history setting and its id.';
const HIDES = 'The oracles expect every member to show every text that was not deleted for everybody.';
const SAME_PATH = 'It is sent like the action of another step, and no oracle looks at its result.';
const NODES = 'The histories have a fixed set of nodes, with the default settings.';

type Reason =
  | typeof LOCAL
  | typeof INDIRECT
  | typeof BROWSER
  | typeof ONE_SECRET
  | typeof OLD_DIALOGS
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
    ...all(LOCAL, 'admin', 'pauseConnection', 'onArrival', 'onOutdated', 'idle', 'diagnostics', 'countPeers'),
    ...all(INDIRECT, 'open', 'close'),
    ...all(BROWSER, 'setPush', 'testPush'),
    search: 'search',
    operate: NODES,
    change: SAME_PATH,
  } satisfies Decisions<Parley>,
  chat: {
    ...all(
      LOCAL,
      'showLater',
      'show',
      'showQuoted',
      'recordIdOf',
      'showMention',
      'attachments',
      'photos',
      'search',
      'excess',
    ),
    ...all(LOCAL, 'can', 'reactors', 'dismissRefused', 'saveDraft', 'checkCopies', 'readersOf', 'watchReaders'),
    ...all(INDIRECT, 'showEarlier', 'showNewest', 'file', 'restorable'),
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
    ...all(LOCAL, 'exportPage', 'exportJson', 'has'),
    ...all(SAME_PATH, 'pin', 'archive', 'follow', 'markUnread'),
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
    ...all(LOCAL, 'readInvitation', 'lookUp', 'firstKey', 'safetyNumber', 'commonGroups'),
    ...all(SAME_PATH, 'accept', 'setNickname', 'setVerified'),
    block: 'block',
    unblock: 'unblock',
    dialog: INDIRECT,
  } satisfies Decisions<People>,
  account: {
    ...all(LOCAL, 'isPrepared', 'backupLock', 'createBackup', 'confirmWords', 'lock', 'unlock', 'verifyPassphrase'),
    ...all(INDIRECT, 'prepare', 'start', 'words'),
    ...all(BROWSER, 'startWithPasskey', 'preparePasskey', 'addPasskey', 'wordsOfPasskey', 'discardUnreadable'),
    ...all(ONE_SECRET, 'useWords', 'resetEncryptionKey', 'checkBackup', 'offerDevice', 'joinDevice', 'remove'),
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
    ...all(INDIRECT, 'forGroup', 'forNetwork', 'forPoster'),
    revoke: ADMISSION,
    forNode: NODES,
  } satisfies Decisions<Parley['links']>,
  listed: {
    ...all(INDIRECT, 'create', 'arrive'),
    list: LOCAL,
    join: 'join',
    setForEveryone: ADMISSION,
  } satisfies Decisions<Parley['listed']>,
  colleagues: {
    ...all(LOCAL, 'find', 'namesakes', 'previewLeave', 'dismissLockOut', 'dismissNotice'),
    leave: 'leave the club',
  } satisfies Decisions<Parley['colleagues']>,
  lostDevice: {
    ...all(LOCAL, 'added', 'dismiss'),
    lockOut: 'lock-out',
    accept: OLD_DIALOGS,
    replaceIn: SAME_PATH,
  } satisfies Decisions<Parley['lostDevice']>,
  admin: {
    ...all(LOCAL, 'overview', 'soleAdminGroups', 'leftovers', 'lostAccount', 'previewUndo', 'chatOf'),
    ...all(ADMISSION, 'add', 'decline', 'setRole', 'handOver'),
    approve: 'approval',
    ...all(NODES, 'configure', 'removeNode'),
    rename: SAME_PATH,
    remove: 'removal from the network',
    replace: 'replacement link',
    purge: 'purge',
    undoPurge: 'undo purge',
  } satisfies Decisions<Awaited<ReturnType<Parley['admin']>>>,
  events: {
    ...all(
      LOCAL,
      'upcoming',
      'own',
      'nextUnanswered',
      'isNewcomer',
      'find',
      'watch',
      'parties',
      'attendance',
      'calendarFile',
    ),
    ...all(SAME_PATH, 'remind', 'copyAll'),
    answer: 'event answer',
    setParty: 'event answer',
    edit: 'event title',
    change: 'cancellation',
  } satisfies Decisions<Events>,
  botControls: {
    ...all(LOCAL, 'menuOf', 'replyKeyboardsIn', 'load'),
    press: 'press',
  } satisfies Decisions<BotControls>,
  calls: {
    ...all(LOCAL, 'mayCall', 'callOf', 'recentIn', 'load'),
    ...all(BROWSER, 'start', 'join', 'decline', 'dismiss', 'testRelay'),
  } satisfies Decisions<Calls>,
};
