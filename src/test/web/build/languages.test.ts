/** How the build finds and checks the languages. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';

/** The directory of the client's sources; set by run.mjs. */
declare const SOURCES: string;

const { readLanguages } = await import(pathToFileURL(join(SOURCES, '../languages.mjs')).href);

const ENGLISH = {
  hello: 'Hello, {name}',
  bye: 'Bye',
  files: { one: '{count} file in {chat}', other: '{count} files in {chat}' },
};

/** The languages of a folder with these files beside English. */
function languagesOf(files: Record<string, object>): any[] {
  const folder = mkdtempSync(join(tmpdir(), 'texts-'));
  try {
    for (const [name, texts] of Object.entries({ en: ENGLISH, ...files }))
      writeFileSync(join(folder, `${name}.json`), JSON.stringify(texts));
    return readLanguages(folder).slice(1);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test('a file makes a language, with its name and direction, and a copy of English is not reviewed', () => {
  const found = languagesOf({ he: {}, pt_BR: ENGLISH });

  assert.deepEqual(
    found.map(({ tag, name, direction, isReviewed }) => [tag, name, direction, isReviewed]),
    [
      ['he', 'עברית', 'rtl', false],
      ['pt-BR', 'Português (Brasil)', 'ltr', false],
    ],
  );
});

test('texts that are missing, empty or no longer used are left out, and fail nothing', () => {
  const [{ texts }] = languagesOf({ fr: { bye: 'Salut', hello: '', files: { one: 'Un', other: '' }, old: '{x}' } });

  assert.deepEqual(texts, { bye: 'Salut' });
});

test('a region needs only the texts in which it differs', () => {
  const found = languagesOf({ de: { hello: 'Hallo, {name}', bye: 'Tschüss' }, 'de-AT': { bye: 'Baba' } });

  assert.deepEqual(found.find(({ tag }) => tag === 'de-AT').texts, { hello: 'Hallo, {name}', bye: 'Baba' });
});

test('a wrong placeholder fails the build, but a plural form may spell its number out', () => {
  const other = '{count} fichiers dans {chat}';

  assert.throws(() => languagesOf({ fr: { hello: 'Salut, {nom}' } }), /fr\.json: "hello" has \{nom\}/);
  assert.throws(() => languagesOf({ fr: { hello: 'Salut' } }), /"hello" lacks \{name\}/);
  assert.throws(() => languagesOf({ fr: { hello: 'Salut, {name} {name' } }), /"hello" has \{name$/);
  assert.throws(() => languagesOf({ fr: { files: { one: 'Un fichier', other } } }), /"files" lacks \{chat\}/);
  assert.ok(languagesOf({ fr: { files: { one: 'Un fichier dans {chat}', other } } })[0].texts.files);
});

test('a text with a number needs the plural forms of its language', () => {
  const [one, other] = ['plik w {chat}', '{count} w {chat}'];

  assert.throws(
    () => languagesOf({ pl: { files: { one, many: other, other } } }),
    /"files" lacks the plural form "few"$/,
  );
  assert.throws(() => languagesOf({ de: { files: other } }), /lacks the plural form "one"$/);
  assert.ok(languagesOf({ pl: { files: { one, few: other, many: other, other } }, ja: { files: other } }));
});

test('any translation may use the name of the club', () => {
  assert.equal(languagesOf({ fr: { bye: 'Salut de {club}' } })[0].texts.bye, 'Salut de {club}');
});
