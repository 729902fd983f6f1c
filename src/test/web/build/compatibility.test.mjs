// The build fails if the bundle needs more than the oldest supported browsers have.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { unsupportedInCss, unsupportedInScripts } from '../../../main/web/compatibility.mjs';

const inScript = source => [...unsupportedInScripts([source])];
const inCss = source => [...unsupportedInCss(source)];

test('static methods, globals and methods that a browser lacks are found', () => {
  assert.deepEqual(inScript('URL.canParse(a)'), ['URL.canParse']);
  assert.deepEqual(inScript('Promise.withResolvers()'), ['Promise.withResolvers']);
  assert.deepEqual(inScript('requestIdleCallback(a)'), ['requestIdleCallback']);
  assert.deepEqual(inScript('a.checkVisibility()'), ['.checkVisibility']);
});

test('what all browsers have is accepted, and so are the members that a script defines', () => {
  assert.deepEqual(inScript('new URL(a.at(-1)); structuredClone(a); a.constructor'), []);
  assert.deepEqual(inScript('const a = { checkVisibility() {} }; a.checkVisibility()'), []);
});

test('selectors, functions, properties, values, units and at-rules that a browser lacks are found', () => {
  assert.deepEqual(inCss('a:has(b) {}'), [':has']);
  assert.deepEqual(inCss('a { --ink: light-dark(red, blue) }'), ['light-dark()']);
  assert.deepEqual(inCss('a { field-sizing: content }'), ['field-sizing']);
  assert.deepEqual(inCss('a { float: inline-end }'), ['float: inline-end']);
  assert.deepEqual(inCss('a { height: 2lh }'), ['lh']);
  assert.deepEqual(inCss('@starting-style { a { opacity: 0 } }'), ['@starting-style']);
});

test('CSS behind a feature query is accepted', () => {
  assert.deepEqual(inCss('@supports selector(:has(b)) { a:has(b) { display: grid } }'), []);
});
