import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findLinks } from '../../../main/web/src/ui/widgets/text/find-links';

/** What each link shows, and where it leads. */
const linksIn = (text: string): string[][] =>
  findLinks(text).map(({ start, end, label, href }) => [label ?? text.slice(start, end), href]);

test('web addresses, mail addresses and phone numbers are links, without the punctuation around them', () => {
  const links = [
    ['https://example.org/a?tel=01712345678', 'https://example.org/a?tel=01712345678'],
    ['www.example.org/boats', 'https://www.example.org/boats'],
    ['Www.Example.org', 'https://www.example.org/'],
    ['ada.f+club@mail.example.co.uk', 'mailto:ada.f+club@mail.example.co.uk'],
    ["sean.o'brien@example.org", "mailto:sean.o'brien@example.org"],
    ['01712345678@example.org', 'mailto:01712345678@example.org'],
    ['+49 171 2345678', 'tel:+491712345678'],
    ['+49 (0)30 123 45-67', 'tel:+49301234567'],
    ['+1\u00a0(415)\u00a0555\u20112671', 'tel:+14155552671'],
    ['0049 171 2345678', 'tel:00491712345678'],
    ['0171/2345678', 'tel:01712345678'],
    ['(030) 123 4567', 'tel:0301234567'],
    ['06 12 34 56 78', 'tel:0612345678'],
    ['06.12.34.56.78', 'tel:0612345678'],
    ['0171 / 2345678', 'tel:01712345678'],
    ['415-555-2671', 'tel:4155552671'],
  ];
  for (const link of links)
    for (const text of [link[0]!, `Ask (${link[0]}).`, `At 7: ${link[0]}, or not`])
      assert.deepEqual(linksIn(text), [link], text);
});

test('numbers between slashes are a link each', () =>
  assert.deepEqual(
    linksIn('+33 6 12 34 56 78 / 0612345678 / 0171-2345678').map(([, href]) => href),
    ['tel:+33612345678', 'tel:0612345678', 'tel:01712345678'],
  ));

test('dates, times, codes, prices and account numbers are no phone numbers', () => {
  const texts = [
    ...['01.02.2026', '01.02.2026 18:30', '01/02/2026 18 h', '01-02-2026 1830', '2026-02-01', '01/2026 - 03/2026'],
    ...['08:00-12:00', '0800-1200', '0800-1200 1400-1800', '08.00 - 12.00'],
    ...['The code is 4711', '0815', '047110#', '12345678', 'order #0123456789', 'RE-0123456789', 'A0123456789'],
    ...['1 250 000 000', '+12 345 678 €', '+12 345 678,90', '+12345678 EUR', '$ 012345678', '0.0123456789'],
    ...[
      'DE89 3704 0044 0532 0130 00',
      'DE89370400440532013000',
      'NL91 ABNA 0417 1643 00',
      'CH93 0076 2011 6238 5295 7',
    ],
    ...['4111 0111 1111 1111', '192.168.001.020', '+49.5200, +13.4050', '978-3-16-148410-0'],
  ];
  for (const text of texts) assert.deepEqual(linksIn(text), [], text);
});

test('no link leads elsewhere than it seems to', () => {
  const texts = ['https://bank.example@evil.example', 'www.bank.example@evil.example', 'awww.so.cute', 'www.', 'www.a'];
  const mails = ['jürgen@example.org', '\u0430da@example.org', 'ada@example.org.\u0440\u0444', 'git@example.org:a/b'];
  for (const text of [...texts, ...mails, '@ada', 'ada@home']) assert.deepEqual(linksIn(text), [], text);
  assert.deepEqual(linksIn('www.b\u0430nk.example'), [Array(2).fill('https://www.xn--bnk-6cd.example/')]);
  assert.deepEqual(linksIn('ada@example.org?bcc=eve'), [['ada@example.org', 'mailto:ada@example.org']]);
});

test('hostile texts take linear time', () => {
  // A quadratic search would take 100 billion steps for each, and the test would time out.
  for (const piece of ['a', 'a.', 'a@', 'a@a.', '0', '0 ', '0 - ', '(0', '(0)', '+', ' ', 'ab12 ', 'www', '.'])
    for (const start of ['', 'a@', '+1'])
      assert.deepEqual(linksIn(`${start}${piece.repeat(500_000 / piece.length)}\nwww.a.example`).at(-1), [
        'www.a.example',
        'https://www.a.example/',
      ]);
});

test('the end of a mail address is no link to somebody else', () => {
  for (const start of ['sean.o’', 'r&', 'an\u00ad', 'an\ufeff', 'a(', "jürgen.o'"])
    assert.deepEqual(linksIn(`${start}brien@example.org`), [], start);
  for (const text of ['Ada <ada@example.org>', "'ada@example.org'", 'an („ada@example.org“)'])
    assert.deepEqual(linksIn(text), [['ada@example.org', 'mailto:ada@example.org']], text);
});
