// Signs what "Test Request" on the page /api sends, with a key that exists only as long as the page, and shows what was signed.
(() => {
  'use strict';

  // The page is sandboxed, so it has no storage. The reference does not start without one: it gets one that forgets.
  class Storage {
    #items = new Map();
    get length() {
      return this.#items.size;
    }
    key(index) {
      return [...this.#items.keys()][index] ?? null;
    }
    getItem(key) {
      return this.#items.get(String(key)) ?? null;
    }
    setItem(key, value) {
      this.#items.set(String(key), String(value));
    }
    removeItem(key) {
      this.#items.delete(String(key));
    }
    clear() {
      this.#items.clear();
    }
  }
  for (const name of ['localStorage', 'sessionStorage']) {
    Object.defineProperty(globalThis, name, { value: new Storage(), configurable: true });
  }

  // Bytes.

  const utf8 = text => new TextEncoder().encode(text);
  const concat = (...parts) => Uint8Array.from(parts.flatMap(part => [...part]));
  const hex = bytes => Array.from(bytes, byte => byte.toString(16).padStart(2, '0')).join('');
  const unhex = text => Uint8Array.from(text.replace(/^0x/i, '').match(/../g) ?? [], byte => parseInt(byte, 16));
  const uint = (number, length) =>
    unhex(
      BigInt(number)
        .toString(16)
        .padStart(2 * length, '0'),
    );
  const sized = bytes => concat(uint(bytes.length, 4), bytes);
  const base64 = text => Uint8Array.from(atob(text), char => char.charCodeAt(0));
  const bigint = bytes => BigInt('0x' + hex(bytes));
  const random = length => crypto.getRandomValues(new Uint8Array(length));

  // Keccak-256.

  const rotate64 = (lane, by) => BigInt.asUintN(64, (lane << BigInt(by)) | (lane >> BigInt(64 - by)));

  function permute(lanes) {
    let lfsr = 1;
    for (let round = 0; round < 24; round++) {
      const columns = [0, 1, 2, 3, 4].map(x => lanes[x] ^ lanes[x + 5] ^ lanes[x + 10] ^ lanes[x + 15] ^ lanes[x + 20]);
      lanes.forEach((_, i) => {
        lanes[i] ^= columns[(i + 4) % 5] ^ rotate64(columns[(i + 1) % 5], 1);
      });
      let [x, y, moving] = [1, 0, lanes[1]];
      for (let step = 1; step <= 24; step++) {
        [x, y] = [y, (2 * x + 3 * y) % 5];
        const turned = rotate64(moving, ((step * (step + 1)) / 2) % 64);
        moving = lanes[x + 5 * y];
        lanes[x + 5 * y] = turned;
      }
      for (let start = 0; start < 25; start += 5) {
        const row = lanes.slice(start, start + 5);
        row.forEach((lane, i) => {
          lanes[start + i] = lane ^ (~row[(i + 1) % 5] & row[(i + 2) % 5]);
        });
      }
      for (let bit = 0; bit < 7; bit++) {
        lfsr = ((lfsr << 1) ^ ((lfsr >> 7) * 0x71)) % 256;
        if (lfsr & 2) lanes[0] ^= 1n << BigInt((1 << bit) - 1);
      }
    }
  }

  function keccak256(bytes) {
    const rate = 136;
    const padded = new Uint8Array((Math.floor(bytes.length / rate) + 1) * rate);
    padded.set(bytes);
    padded[bytes.length] = 1;
    padded[padded.length - 1] |= 0x80;
    const view = new DataView(padded.buffer);
    const lanes = Array(25).fill(0n);
    for (let block = 0; block < padded.length; block += rate) {
      for (let i = 0; i < rate / 8; i++) lanes[i] ^= view.getBigUint64(block + 8 * i, true);
      permute(lanes);
    }
    return concat(...lanes.slice(0, 4).map(lane => uint(lane, 8).reverse()));
  }

  // BLAKE3.

  const [CHUNK_START, CHUNK_END, PARENT, ROOT] = [1, 2, 4, 8];
  const IV = [0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19];
  const ORDER = [2, 6, 3, 10, 7, 0, 4, 13, 1, 11, 12, 5, 9, 14, 15, 8];
  const LANES = [
    [0, 4, 8, 12],
    [1, 5, 9, 13],
    [2, 6, 10, 14],
    [3, 7, 11, 15],
    [0, 5, 10, 15],
    [1, 6, 11, 12],
    [2, 7, 8, 13],
    [3, 4, 9, 14],
  ];
  const rotate32 = (word, by) => (word >>> by) | (word << (32 - by));

  /** The chaining value after one block: eight words. */
  function compress({ chain, words, counter, length, flags }) {
    const v = Int32Array.from([...chain, ...IV.slice(0, 4), counter, 0, length, flags]);
    for (let round = 0; round < 7; round++) {
      LANES.forEach(([a, b, c, d], i) => {
        for (const [word, first, second] of [
          [words[2 * i], 16, 12],
          [words[2 * i + 1], 8, 7],
        ]) {
          v[a] += v[b] + word;
          v[d] = rotate32(v[d] ^ v[a], first);
          v[c] += v[d];
          v[b] = rotate32(v[b] ^ v[c], second);
        }
      });
      words = ORDER.map(from => words[from]);
    }
    return Array.from(v.slice(0, 8), (word, i) => word ^ v[i + 8]);
  }

  /** The last block of a part of the input, not yet compressed: only then is it known whether it is the root. */
  function lastBlock(bytes, chunk) {
    if (bytes.length > 1024) {
      const left = 1024 * 2 ** Math.floor(Math.log2(Math.ceil(bytes.length / 1024) - 0.5));
      const parts = [lastBlock(bytes.subarray(0, left), chunk), lastBlock(bytes.subarray(left), chunk + left / 1024)];
      return { chain: IV, words: parts.flatMap(compress), counter: 0, length: 64, flags: PARENT };
    }
    let chain = IV;
    for (let start = 0; ; start += 64) {
      const block = new Uint8Array(64);
      block.set(bytes.subarray(start, start + 64));
      const view = new DataView(block.buffer);
      const last = start + 64 >= bytes.length;
      const flags = (start === 0 ? CHUNK_START : 0) | (last ? CHUNK_END : 0);
      const words = Array.from({ length: 16 }, (_, i) => view.getInt32(4 * i, true));
      const input = { chain, words, counter: chunk, length: Math.min(64, bytes.length - start), flags };
      if (last) return input;
      chain = compress(input);
    }
  }

  function blake3(bytes) {
    const root = lastBlock(bytes, 0);
    return concat(...compress({ ...root, flags: root.flags | ROOT }).map(word => uint(word >>> 0, 4).reverse()));
  }

  // ECDSA on secp256k1. It is slow and leaks its timing: good enough for a key that nobody keeps.

  const P = 2n ** 256n - 2n ** 32n - 977n;
  const N = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n;
  const G = [
    0x79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798n,
    0x483ada7726a3c4655da4fbfc0e1108a8fd17b448a68554199c47d08ffb10d4b8n,
  ];
  const mod = (number, modulus) => ((number % modulus) + modulus) % modulus;

  function inverse(number, modulus) {
    let [a, b, x, y] = [modulus, mod(number, modulus), 0n, 1n];
    while (b) [a, b, x, y] = [b, a % b, y, x - (a / b) * y];
    return mod(x, modulus);
  }

  /** Adds two points; the only sum that would be infinite, of a point and its opposite, does not occur here. */
  function add([x1, y1], [x2, y2]) {
    const slope = x1 === x2 ? 3n * x1 * x1 * inverse(2n * y1, P) : (y2 - y1) * inverse(x2 - x1, P);
    const x = mod(slope * slope - x1 - x2, P);
    return [x, mod(slope * (x1 - x) - y1, P)];
  }

  function publicPoint(secret) {
    let sum = null;
    for (let point = G; secret; secret >>= 1n, point = add(point, point)) {
      if (secret & 1n) sum = sum ? add(sum, point) : point;
    }
    return sum;
  }

  const newSecret = () => (bigint(random(32)) % (N - 1n)) + 1n;
  const secret = newSecret();
  const address = '0x' + hex(keccak256(concat(...publicPoint(secret).map(n => uint(n, 32)))).slice(12));

  function signDigest(digest) {
    const nonce = newSecret();
    const [x, y] = publicPoint(nonce);
    const r = x % N;
    const s = mod(inverse(nonce, N) * (bigint(digest) + r * secret), N);
    const high = s > N / 2n;
    return hex(concat(uint(r, 32), uint(high ? N - s : s, 32), [Number(y & 1n) ^ (high ? 1 : 0)]));
  }

  // What Parley wants signed: see /docs/protocol/records.

  /** The seven lines and their signature: `second` and `third` are method and path, or RECORD and the record's kind. */
  function sign(node, second, third, hashed) {
    const ts = Date.now();
    const text = ['p2p-mes-1', second, third, address, ts, node, hex(blake3(hashed))].join('\n');
    return { ts, text, sig: signDigest(keccak256(utf8(text))) };
  }

  const hash = (domain, ...parts) => blake3(concat(utf8(domain + '\0'), ...parts));
  const dialogChat = other => hash('p2p-mes/dm/1', ...[address, other.toLowerCase()].sort().map(unhex));
  const numberOf = (names, name) => Math.max(0, names.indexOf(name));

  function opContent(chat, { op, target, role, kind, nonce, title, prev = [] }) {
    const numbers = [
      numberOf(['create', 'add', 'remove', 'set_title'], op),
      numberOf(['member', 'admin'], role),
      numberOf(['dm', 'group', 'channel'], kind),
    ];
    return concat(
      chat,
      unhex(target),
      numbers,
      nonce ? unhex(nonce) : new Uint8Array(16),
      sized(utf8(title ?? '')),
      [prev.length],
      ...prev.map(unhex),
    );
  }

  /**
   * Fills in what cannot be typed: the user's own address, the time, the signature, and what each op has seen: the
   * newest ops of the group, then the op before it.
   */
  function signOps(node, chat, heads, ops) {
    let prev = heads;
    return ops.map(op => {
      const own = op.op === 'create' || op.op === 'set_title' ? { ...op, target: address } : { ...op };
      delete own.prev;
      if (op.op !== 'create') own.prev = prev;
      const content = opContent(chat, own);
      const { ts, sig } = sign(node, 'RECORD', 'member', content);
      prev = [hex(hash('p2p-mes/op/1', unhex(address), uint(ts, 8), blake3(content)))];
      return { ...own, ts, sig, sig_version: 1 };
    });
  }

  /** The kind and the content of the record that a request makes; nothing if it makes none. */
  async function recordOf(method, [area, id, ...rest], body, group) {
    const action = rest.join('/');
    if (method === 'PUT' && area === 'identity') return ['identity', sized(base64(body.blob))];
    if (method === 'GET' || action === 'ops' || !['dialogs', 'groups'].includes(area)) return null;
    const dialog = area === 'dialogs';
    const chat = dialog ? dialogChat(id) : unhex(id);
    if (action === 'messages/read') return ['read', concat(chat, uint(body.position, 8))];
    if (action === 'signal') return ['signal', concat(chat, dialog ? unhex(id) : new Uint8Array(20))];
    const { kind, heads } = dialog ? { kind: 'dm' } : await group();
    if (action === 'membership')
      return ['member', opContent(chat, { op: 'remove', target: address, kind, prev: heads })];
    const place = concat(chat, [numberOf(['dm', 'group', 'channel'], kind)], dialog ? unhex(id) : new Uint8Array(20));
    if (action === 'files') return ['file', concat(place, unhex(body.file_id), uint(body.size, 8))];
    return [
      'message',
      concat(place, [body.msg_type ?? 0], sized(utf8(body.text ?? '')), sized(base64(body.control ?? ''))),
    ];
  }

  // The node may be served below a prefix, which is not signed. This script is at api/try.js below it.
  const script = globalThis.document?.currentScript;
  const prefix = script ? new URL('..', script.src).pathname.slice(0, -1) : '';
  const pathOf = url => url.pathname.slice(prefix.length);

  // The reference would resolve the relative address in openapi.json against the origin.
  const reference = script && document.getElementById('api-reference');
  if (reference)
    reference.dataset.configuration = JSON.stringify({
      ...JSON.parse(reference.dataset.configuration),
      servers: [{ url: new URL(script.src).origin + prefix, description: 'This node' }],
    });

  // The node on this machine answers no sandboxed page but this one, which it knows by the code that it wrote into it.
  const code = script?.dataset.code;
  const original = globalThis.fetch.bind(globalThis);
  const send = (input, options) => {
    const request = new Request(input, options);
    if (code && new URL(request.url).origin === new URL(location.href).origin) request.headers.set('X-Page-Code', code);
    return original(request);
  };

  async function signed(request) {
    const url = new URL(request.url);
    const node = (await (await send(new URL(`${prefix}/node`, url))).json()).peer_id;
    const method = request.method;
    const parts = pathOf(url).split('/').slice(1);
    // A piece or a list is sent as it is.
    const bytes = method === 'PUT' && parts[0] === 'files' ? new Uint8Array(await request.arrayBuffer()) : null;
    let text = bytes ? `(${bytes.length} bytes)` : await request.text();
    let record = null;
    // For a group that the node does not show, the typed `prev` stays.
    const group = async (typed = url.searchParams.get('prev')?.split(',')) => {
      const members = await (
        await send(await signed(new Request(new URL(`${prefix}/groups/${parts[1]}/members?limit=1`, url))))
      ).json();
      return { kind: members.kind ?? 'group', heads: members.heads ?? typed ?? [] };
    };
    try {
      const body = text ? JSON.parse(text) : {};
      if (parts[2] === 'ops') {
        const create = body.ops.find(op => op.op === 'create');
        if (create)
          parts[1] = hex(
            hash(
              'p2p-mes/group/1',
              unhex(address),
              [numberOf(['dm', 'group', 'channel'], create.kind)],
              unhex(create.nonce),
            ),
          );
        url.pathname = `${prefix}/${parts.join('/')}`;
        const heads = create ? [] : (await group(body.ops[0].prev)).heads;
        text = JSON.stringify({ ops: signOps(node, unhex(parts[1]), heads, body.ops) });
      } else if (parts[2] === 'membership') {
        url.searchParams.set('prev', (await group()).heads.join(','));
      }
      record = await recordOf(method, parts, body, group);
    } catch {
      // What makes no record is sent as it is, so that the node says what is wrong with it.
    }
    const signature = record
      ? sign(node, 'RECORD', ...record)
      : sign(node, method, pathOf(url) + url.search, bytes ?? utf8(text));
    const headers = {
      'X-User': address,
      'X-Ts': signature.ts,
      'X-Node': node,
      'X-Sig': signature.sig,
      'X-Sig-Version': 1,
    };
    if (text)
      headers['Content-Type'] = bytes
        ? 'application/octet-stream'
        : (request.headers.get('Content-Type') ?? 'application/json');
    const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}`);
    show(
      'Request',
      `${method} ${url.pathname}${url.search}\n${lines.join('\n')}\n\n${text}`.trim(),
      'What was signed',
      signature.text,
    );
    return new Request(url, { method, headers, body: bytes ?? (text || undefined) });
  }

  // What the page shows.

  const element = (name, text) => Object.assign(document.createElement(name), { textContent: text });
  const panel = document.body.appendChild(Object.assign(document.createElement('details'), { id: 'sent' }));
  panel.append(
    element('summary', '"Test Request" signs for you'),
    element(
      'p',
      `This page has made a key, and forgets it when you leave. Its address is ${address}. Leave the fields under Authentication empty.`,
    ),
    element(
      'p',
      'A private node answers not_invited until an admin adds that address to its network. To try requests without that, start a node on your own machine.',
    ),
  );

  /** Headings and texts by turns. */
  function show(...parts) {
    if (panel.childElementCount === 3) panel.open = true; // Later it stays as the reader left it.
    panel.replaceChildren(
      element('summary', `Sent as ${address}`),
      ...parts.map((text, i) => element(i % 2 ? 'pre' : 'h2', text)),
    );
  }

  const SIGNED =
    /^\/(dialogs|groups|files|conversations|identity|identities|records|events|push|operator|network|invitation|join|guests)(\/|$)/;

  /** A response that ends after five seconds: the reference shows none before its end. */
  async function cut(response) {
    const reader = response.body.getReader();
    setTimeout(() => reader.cancel(), 5000);
    const parts = [];
    for (let part = await reader.read(); !part.done; part = await reader.read()) parts.push(part.value);
    return new Response(new Blob(parts), response);
  }

  // The reference sends a Request, and loads its own files by their addresses.
  globalThis.fetch = async (input, options) => {
    if (!(input instanceof Request && SIGNED.test(pathOf(new URL(input.url))))) return send(input, options);
    try {
      const response = await send(await signed(input), options);
      return response.headers.get('Content-Type') === 'text/event-stream' ? await cut(response) : response;
    } catch (error) {
      show(
        'No answer',
        'Either the node does not run, or its setting http.cors_origins is not "*": then it answers no sandboxed page, such as this one.',
      );
      throw error;
    }
  };
})();
