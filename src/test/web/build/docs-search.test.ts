/** The search of the documentation answers ordinary questions. This runs the script that a node serves. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { runInNewContext } from 'node:vm';
import type { index } from '../../../main/web/src/docs-search';
import { Node } from '../support/nodes.mjs';

/** What somebody types, and the section that answers it. */
const QUESTIONS: Record<string, string> = {
  'move to new server': 'run/backup#move-to-a-new-server',
  'reverse proxy': 'run/tls#behind-a-reverse-proxy',
  'disk full': 'run/disaster-recovery#the-disk-is-full',
  'change domain': 'run/disaster-recovery#change-the-domain',
  'which ports': 'run/install#firewall-ports',
  'delete user': 'run/administration#remove-a-person-delete-a-user',
  'max file size': 'run/administration#max-file-size',
  'admin lost phone': 'run/disaster-recovery#an-admin-has-lost-their-phone',
  'keep messages forever': 'run/administration#retention-keep-messages-forever-or-for-a-shorter-time',
  'server died': 'run/disaster-recovery#recover-from-a-lost-server',
  'not getting notifications iphone': 'start/chatting#notifications',
  'lost my phone messages gone': 'start/account#if-you-lose-a-device',
  'cant see older messages': 'start/chatting#why-cant-i-see-older-messages',
  'invite link not working': 'start/client#the-invite-link-does-not-work',
  'can admin read my dms': 'start/client#who-can-read-my-messages',
  'is there an app': 'start/client#install-it-as-an-app',
  'nginx websocket 502': 'run/tls#with-nginx',
  'kick someone who left club': 'run/administration#remove-a-person-delete-a-user',
  'https cert expired': 'run/troubleshooting#the-node-cannot-get-a-certificate',
  'send message with curl': 'build/gateway#send-a-message-with-curl-or-a-webhook',
  'I forgot my password, how do I get my messages back': 'start/account#forgot-your-password-or-recovery-words',
  'how do I use it on my phone and laptop at the same time': 'start/account#use-a-second-device',
  'how to delete a message I sent': 'start/chatting#delete-a-message',
  'mark as read': 'start/chatting#mark-as-read-or-unread',
  unread: 'start/chatting#mark-as-read-or-unread',
  'leave group': 'start/chatting#leave-or-delete-a-group',
  'delete group': 'start/chatting#leave-or-delete-a-group',
  forward: 'start/client#reply-react-edit-and-forward',
  'who has read': 'start/chatting#see-who-has-read-a-message',
  'close a poll': 'start/chatting#polls',
  'rename club': 'run/administration#rename-your-club',
  GDPR: 'start/account#export-or-delete-your-data-gdpr',
  'how to upgrade to a new version': 'run/upgrade',
  'ban a user': 'run/administration#remove-a-person-delete-a-user',
  'maven dependency for java client': 'build/java-client#add-the-dependencies',
  'how do I send a voice message': 'start/chatting#voice-messages',
  'search old messages': 'start/chatting#search-and-export',
  'can I edit a message after sending?': 'start/client#reply-react-edit-and-forward',
  'change my display name and photo': 'start/account#change-your-name-or-photo',
  'automatic backup every night': 'run/backup',
  'how much RAM do I need, is a raspberry pi enough': 'run/install#on-a-raspberry-pi',
  "service won't start after reboot where are the logs": 'run/troubleshooting#the-node-does-not-start',
  'make someone else admin': 'run/administration#make-somebody-an-admin',
  'java bot reply to command example': 'build/bots#reply-to-messages',
  'API 429 too many requests rate limit': 'build/errors#overload-and-server-errors',
};

/** Engineers search in standard technical terms. */
const TECHNICAL_QUESTIONS: Record<string, string> = {
  'how does anti-entropy work': 'design/anti-entropy',
  'threat model': 'design/threat-model',
  'OpenTelemetry tracing': 'build/embedding#tracing-with-opentelemetry',
  'post from GitHub': 'build/gateway#post-from-github-actions-or-another-ci',
  'maximum throughput': 'internals/performance#throughput-and-latency',
  'is sending idempotent': 'design/consistency#idempotent-writes-and-deduplication',
  'run three nodes locally': 'run/network#run-multiple-nodes-locally',
  architecture: 'internals/architecture',
  pagination: 'protocol/http#pagination',
  'how are API requests authenticated': 'design/authentication#request-authentication',
  authorization: 'design/authentication#authorization-roles-and-permissions',
  'consistency guarantees': 'design/consistency',
  'CRDT conflict resolution': 'design/consistency#crdts-and-conflict-resolution',
  'message ordering': 'design/consistency#message-ordering',
  'what happens during a network partition': 'design/consistency#network-partitions-and-split-brain',
  'exactly once delivery': 'design/consistency#delivery-guarantees',
  'fsync durability': 'run/capacity#durability-and-fsync',
  'forward secrecy': 'design/threat-model#forward-secrecy',
  'Byzantine fault tolerance': 'design/threat-model#untrusted-nodes-and-byzantine-faults',
  'event loop threading model': 'internals/architecture#threading-model',
  backpressure: 'internals/architecture#backpressure',
  'high availability': 'run/scaling#high-availability-and-load-balancing',
  'rate limiting': 'build/errors#rate-limiting',
  'group key rotation': 'protocol/encryption#key-rotation',
  'send a message with the REST API': 'build/client#4-send-a-message-with-the-rest-api',
  'NAT traversal': 'run/network#nat-and-port-forwarding',
  'RocksDB column families': 'internals/storage#rocksdb-schema-and-key-layout',
};

const node = await new Node('local').start();
const script = await (await fetch(`${node.url}docs-search.js`)).text();
const search: ReturnType<typeof index> = runInNewContext(
  `let search; const parleySearch = pages => { search = DocsSearch.index(pages); };\n${script}\nsearch`,
);

const firstThree = (query: string): string[] =>
  Array.from(search(query, 3), ({ address }) => address.replace('./docs/', ''));

function assertFinds(query: string, answer: string): void {
  const found = firstThree(query);
  assert.ok(found.includes(answer), `"${query}" finds ${found.join(', ')} instead of ${answer}`);
}

for (const [question, answer] of Object.entries({ ...QUESTIONS, ...TECHNICAL_QUESTIONS }))
  test(`the answer to "${question}" is among the first three results`, () => assertFinds(question, answer));

test('a word may be mistyped, in another form, or on no page', () => {
  for (const query of ['dissk full', 'disks are full', 'help my disk is full qqzzq'])
    assertFinds(query, 'run/disaster-recovery#the-disk-is-full');
});

test('a short word does not match words that are two edits away', () => {
  assert.deepEqual(firstThree('thrush'), []);
});

test('a word may be unfinished', () => assertFinds('reverse pro', 'run/tls#behind-a-reverse-proxy'));

test('the protocol is found by its own words', () => {
  assert.match(firstThree('fingerprints and trees')[0]!, /^protocol\//);
});

test('a query of only stop words or signs finds nothing', () => {
  assert.deepEqual([...firstThree('how is the'), ...firstThree('(*')], []);
});
