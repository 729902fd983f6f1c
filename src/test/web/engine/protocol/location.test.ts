import assert from 'node:assert/strict';
import { test } from 'node:test';
import { addressIn, invitationOf } from 'engine/protocol/urls';

const ADA = `0x${'a'.repeat(40)}`;
const OTHER = `0x${'b'.repeat(40)}`;

test('an invite link keeps the path prefix of its node', () => {
  assert.equal(invitationOf(ADA, new URL('https://example.org/')), `https://example.org/#${ADA}`);
  assert.equal(invitationOf(ADA, new URL('https://example.org/chat/')), `https://example.org/chat/#${ADA}`);
});

test('an invite link is a URL at a local node too', () => {
  assert.equal(invitationOf(ADA, new URL('http://127.0.0.1:3000/')), `http://127.0.0.1:3000/#${ADA}`);
});

test('an address in the path prefix is not taken for the person who invites', () => {
  assert.equal(addressIn(invitationOf(ADA, new URL(`https://example.org/${OTHER}/`))), ADA);
  assert.equal(addressIn(`write to ${ADA}, not to ${OTHER}`), ADA);
});
