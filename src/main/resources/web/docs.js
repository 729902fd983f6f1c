// What the pages of the documentation can do beyond reading: search, keys, copying, and this node's address in examples.
(() => {
  'use strict';

  const own = document.currentScript;
  const main = document.querySelector('main');
  /** The address of the node, which may have a path. This script is at its top. */
  const NODE_URL = new URL('.', own.src).href.slice(0, -1);
  const MAX_RESULTS = 30;
  const MAX_MARKED = 20;
  const URL_PLACEHOLDER = 'http://127.0.0.1:3000';
  const ID_PLACEHOLDER = '16Uiu2HAm…';
  const PEER_PLACEHOLDER = `/dns4/node.example.org/tcp/4001/p2p/${ID_PLACEHOLDER}`;

  const element = (name, properties = {}, ...children) => {
    const made = Object.assign(document.createElement(name), properties);
    made.append(...children);
    return made;
  };

  // Search. Its index and its ranking (docs-search.ts) are loaded when it is opened for the first time.

  /** Letters and digits of any script; what stands between them separates words. */
  const wordsOf = text => text.match(/[\p{L}\p{N}_]+/gu)?.slice(0, MAX_MARKED) ?? [];
  const anyOf = words => new RegExp(`(?<![\\p{L}\\p{N}])(?:${words.join('|')})(?![\\p{L}\\p{N}])`, 'giu');

  let search = null;
  let unavailable = 'Loading …';

  globalThis.parleySearch = pages => {
    search = globalThis.DocsSearch?.index(pages);
    unavailable = 'There is no search, because this program was built without its web client.';
    find();
  };

  function excerpt(text, words) {
    const at = Math.max(0, text.search(anyOf(words)));
    const from = at < 60 ? 0 : text.indexOf(' ', at - 60) + 1;
    return (from ? '… ' : '') + text.slice(from, from + 180) + (from + 180 < text.length ? ' …' : '');
  }

  /** Splits a text at the words, which become marked elements. */
  function marked(text, words, tag) {
    if (!words.length) return [text];
    const parts = [];
    let end = 0;
    for (const match of text.matchAll(anyOf(words))) {
      parts.push(text.slice(end, match.index), element(tag, { textContent: match[0] }));
      end = match.index + match[0].length;
    }
    return [...parts, text.slice(end)];
  }

  const field = element('input', { type: 'search', autocomplete: 'off', spellcheck: false, enterKeyHint: 'search' });
  field.setAttribute('aria-label', 'Search the documentation');
  const status = element('p', { className: 'status' });
  status.setAttribute('role', 'status');
  const results = element('ol');
  const searchDialog = element('dialog', {}, field, status, results);
  searchDialog.setAttribute('aria-label', 'Search');

  function find() {
    const query = field.value.trim();
    if (!search || !query) {
      results.replaceChildren();
      status.textContent = query ? unavailable : '';
      return;
    }
    const found = search(query, MAX_RESULTS);
    status.textContent =
      found.length === 0
        ? `Nothing found for “${query}”.`
        : found.length === MAX_RESULTS
          ? `The best ${MAX_RESULTS} results`
          : found.length === 1
            ? '1 result'
            : `${found.length} results`;
    results.replaceChildren(
      ...found.map(({ words, ...section }) => {
        const address = new URL(section.address, own.src);
        address.searchParams.set('found', words.join(' '));
        return element(
          'li',
          {},
          element(
            'a',
            { href: address.href },
            ...marked(section.title, words, 'b'),
            section.parent ? ` · ${section.parent}` : '',
            element('span', {}, ...marked(excerpt(section.text, words), words, 'b')),
          ),
        );
      }),
    );
  }

  function openSearch() {
    if (!document.querySelector('script[data-search]')) {
      const index = element('script', { src: new URL(own.dataset.index, location.href).href });
      index.dataset.search = '';
      index.onerror = () => {
        index.remove();
        status.textContent = 'The search could not be loaded. Is the node running?';
      };
      document.head.append(index);
    }
    document.getElementById('tree').hidePopover?.();
    if (!searchDialog.open) searchDialog.showModal();
    field.select();
  }

  field.addEventListener('input', find);
  searchDialog.addEventListener('click', event => {
    if (event.target === searchDialog || event.target.closest('a')) searchDialog.close();
  });
  searchDialog.addEventListener('keydown', event => {
    const links = [...results.querySelectorAll('a')];
    const at = links.indexOf(document.activeElement);
    if (event.key === 'Enter' && at < 0 && links.length) links[0].click();
    else if (event.key === 'ArrowDown' && at + 1 < links.length) links[at + 1].focus();
    else if (event.key === 'ArrowUp' && at >= 0) (links[at - 1] ?? field).focus();
    else return;
    event.preventDefault();
  });

  /** Marks what was searched for on the page that the search has led to. */
  function markFound() {
    const words = wordsOf(new URLSearchParams(location.search).get('found') ?? '');
    if (!words.length) return;
    const texts = document.createTreeWalker(main, NodeFilter.SHOW_TEXT);
    const found = [];
    while (texts.nextNode()) if (anyOf(words).test(texts.currentNode.data)) found.push(texts.currentNode);
    for (const text of found) text.replaceWith(...marked(text.data, words, 'mark'));
  }

  function unmark() {
    const marks = main.querySelectorAll('mark');
    for (const mark of marks) mark.replaceWith(mark.textContent);
    return marks.length > 0;
  }

  // Keys.

  const keys = [
    ['←', 'previous page'],
    ['→', 'next page'],
    ['S or /', 'search'],
    ['?', 'this help'],
    ['Esc', 'close, and unmark what was found'],
  ];
  const close = element('button', { type: 'button', textContent: 'Close', onclick: () => help.close() });
  const help = element(
    'dialog',
    {},
    element('h2', { textContent: 'Keys' }),
    element(
      'dl',
      {},
      ...keys.flatMap(([key, does]) => [
        element('dt', {}, element('kbd', { textContent: key })),
        element('dd', { textContent: does }),
      ]),
    ),
    close,
  );
  help.setAttribute('aria-label', 'Keys');

  /** Whether the arrow keys scroll or choose something there. */
  const needsArrows = target =>
    target.closest('input') || (target.scrollWidth > target.clientWidth && target.tabIndex >= 0);

  document.addEventListener('keydown', event => {
    if (event.ctrlKey || event.altKey || event.metaKey || event.defaultPrevented || searchDialog.open || help.open)
      return;
    const beside = { ArrowLeft: 'prev', ArrowRight: 'next' }[event.key];
    if (beside) {
      if (!event.shiftKey && !needsArrows(event.target)) document.querySelector(`.beside a[rel="${beside}"]`)?.click();
    } else if (event.key === '/' || event.key.toLowerCase() === 's') {
      event.preventDefault();
      openSearch();
    } else if (event.key === '?') {
      help.showModal();
    } else if (event.key === 'Escape') {
      unmark();
    }
  });

  // Copying. The page has no rights to the clipboard of its own, but a selection can always be copied.

  function copy(block, button) {
    const selection = getSelection();
    selection.selectAllChildren(block.querySelector('code'));
    button.textContent = document.execCommand('copy') ? 'Copied' : 'Press Ctrl+C';
    setTimeout(() => {
      button.textContent = 'Copy';
    }, 2000);
  }

  for (const block of main.querySelectorAll('pre')) {
    const button = element('button', { type: 'button', className: 'copy', textContent: 'Copy' });
    button.addEventListener('click', () => copy(block, button));
    block.append(button);
  }

  // Examples name this node: the address under which the page was asked for, its peer id, and where other nodes reach it.

  function replaceInTexts(placeholder, value) {
    const texts = document.createTreeWalker(main, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const text = texts.currentNode;
      if (text.data.includes(placeholder)) text.data = text.data.replaceAll(placeholder, value);
    }
  }

  async function nameNode() {
    if ('examples' in main.dataset) {
      replaceInTexts(URL_PLACEHOLDER, NODE_URL);
      for (const link of main.querySelectorAll(`a[href^="${URL_PLACEHOLDER}"]`))
        link.href = link.href.replace(URL_PLACEHOLDER, NODE_URL);
    }
    if (!main.textContent.includes(ID_PLACEHOLDER)) return;
    const response = await fetch(`${NODE_URL}/node`, { headers: { 'X-Page-Code': own.dataset.code } });
    const {
      peer_id: id,
      addresses: [address],
    } = await response.json();
    // A loopback address is of no use in an example for another machine.
    if (address && !/^\/ip4\/127\.|^\/ip6\/::1\//.test(address))
      replaceInTexts(PEER_PLACEHOLDER, address.includes('/p2p/') ? address : `${address}/p2p/${id}`);
    replaceInTexts(`"${ID_PLACEHOLDER}"`, `"${id}"`);
  }

  if (own.dataset.code) nameNode().catch(() => {}); // The placeholders are readable too.

  const searchButton = element(
    'button',
    { type: 'button', className: 'search', onclick: openSearch },
    'Search',
    element('kbd', { textContent: '/' }),
  );
  document.querySelector('.tools').append(searchButton);
  document.body.append(searchDialog, help);
  // Long trees scroll to the page that is shown.
  const side = document.querySelector('.side');
  side.scrollTop = document.querySelector('#tree [aria-current]').offsetTop - side.clientHeight / 2;
  markFound();
})();
