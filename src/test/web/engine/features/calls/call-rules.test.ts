/** The format of an invitation, and the state of a call. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { base64, hex, unbase64, unhex } from 'engine/base/bytes';
import { callStateOf, encodePresence, type Presence } from 'engine/features/calls/call-state';
import { callFormat, DECLINE, type Invitation } from 'engine/features/calls/format';
import type { CountedResponse } from 'model';

const START = 0x01a0_0000_0000;
const at = (seconds: number): number => START + seconds * 1000;
const deviceId = (digit: string): string => digit.repeat(32);

const INVITATION: Invitation = { text: 'Call', isVideo: true, device: deviceId('a'), time: START, node: '16U' };

function presence(
  author: string,
  device: string,
  state: Presence['state'],
  joined: number,
  updated = joined,
): CountedResponse {
  const answer = encodePresence({ device: deviceId(device), state, joinedAt: at(joined), updatedAt: at(updated) });
  return { ...answer, author, own: false, time: at(updated) };
}

const decline = (author: string): CountedResponse => ({
  kind: DECLINE,
  subKey: '',
  payload: '',
  author,
  own: false,
  time: START,
});

const records = { invitation: INVITATION, caller: 'ada', time: START };
const inDialog = (seconds: number, ...responses: CountedResponse[]) =>
  callStateOf({ ...records, responses, isDialog: true }, at(seconds));
const inGroup = (seconds: number, ...responses: CountedResponse[]) =>
  callStateOf({ ...records, responses, isDialog: false }, at(seconds));

test('an invitation and a presence have the documented bytes', () => {
  const encoded = callFormat.encode(INVITATION);

  assert.equal(hex(unbase64(encoded.extensions)), `111a01${deviceId('a')}01a000000000313655`);
  assert.deepEqual(callFormat.decode(encoded), INVITATION);
  assert.equal(presence('ben', 'b', 'joined', 0, 1).payload, '0101a00000000001a0000003e8');
});

test('a malformed or forwarded invitation is an ordinary text', () => {
  const item = (bytes: string) => ({ extensions: base64(unhex(bytes)) });
  const fields = `${deviceId('a')}01a000000000`;
  const changes = [
    { forwarded: true },
    { files: [{}] },
    { text: 'x'.repeat(101) },
    item('110101'),
    item(`111701${fields}`),
    item(`111802${fields}31`),
    item(`111801${fields}ff`),
  ];

  for (const change of changes)
    assert.equal(callFormat.decode({ ...callFormat.encode(INVITATION), ...change }), undefined);
});

test('a response of the wrong size or kind is rejected', () => {
  const join = presence('ben', 'b', 'joined', 1);
  const answers = [
    join,
    decline('ben'),
    { ...join, payload: '01' },
    { ...join, subKey: '' },
    { ...join, kind: DECLINE },
  ];

  assert.deepEqual(
    answers.map(one => callFormat.responses!.allows(INVITATION, one)),
    [true, true, false, false, false],
  );
});

test('a dialog rings for a minute, even if the caller sends heartbeats', () => {
  assert.deepEqual([inDialog(59).status, inDialog(59).expiresAt], ['ringing', at(60)]);
  assert.equal(inDialog(60, presence('ada', 'a', 'joined', 0, 59)).status, 'missed');
  assert.equal(inDialog(5, presence('ada', 'a', 'left', 0, 4)).status, 'missed');
});

test('an invitation that was sent late or is dated in the future does not ring', () => {
  const status = (signed: number, now: number) =>
    callStateOf({ ...records, time: at(signed), isDialog: true }, at(now)).status;

  assert.deepEqual([status(600, 601), status(-600, 1)], ['missed', 'missed']);
});

test('only the callee can decline, and a join overrides that', () => {
  assert.equal(inDialog(5, decline('ben')).status, 'declined');
  assert.equal(inDialog(5, decline('ada')).status, 'ringing');
  assert.equal(inDialog(5, presence('ben', 'b', 'joined', 3), decline('ben')).status, 'ongoing');
  assert.equal(inGroup(5, decline('ben')).status, 'ongoing');
});

test('the latest join of a person counts, whatever the earlier device sends afterwards', () => {
  for (const state of ['joined', 'left'] as const) {
    const { present } = inDialog(30, presence('ben', 'c', 'joined', 10), presence('ben', 'b', state, 5, 20));

    assert.deepEqual(
      present.map(({ device }) => device[0]),
      ['a', 'c'],
    );
  }
});

test('a member cannot end the presence of another by using its device id', () => {
  assert.deepEqual(
    inGroup(5, presence('eve', 'a', 'left', 1)).present.map(({ user }) => user),
    ['ada'],
  );
});

test('a leave ends the call of a dialog, but not that of a group', () => {
  const responses = [presence('ben', 'b', 'joined', 10), presence('ada', 'a', 'left', 0, 40)];

  assert.deepEqual([inDialog(50, ...responses).status, inDialog(50, ...responses).durationMs], ['ended', 30_000]);
  assert.equal(inGroup(50, ...responses).status, 'ongoing');
});

test('the presence of a crashed device expires, even if it is dated in the future', () => {
  const ben = presence('ben', 'b', 'joined', 10, 70);

  assert.deepEqual([inGroup(249, ben).status, inGroup(250, ben).status], ['ongoing', 'ended']);
  assert.equal(inGroup(300, { ...presence('ben', 'b', 'joined', 10, 9999), time: at(10) }).status, 'ended');
});
