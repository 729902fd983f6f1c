# Continues the Python program of docs/build/client.md: append this file to it.
# It also needs: pip install cryptography

# --- Read long lists page by page ---

def pages(key, path):
    page = call(key, 'GET', path)
    yield page
    while page['next']:
        page = call(key, 'GET', f"{path}&after={page['next']}")
        yield page

for text in ('second', 'third'):
    send(alice, address_of(bob), text)
for page in pages(alice, f'/dialogs/{address_of(bob)}/messages?limit=2'):
    print([message['text'] for message in page['messages']])

# --- Send again after a failure ---

def pause(error=None):
    """Waits before the next attempt, if one can help."""
    if isinstance(error, Refused) and error.status not in (429, 503):
        raise error
    time.sleep(getattr(error, 'wait', 1))

def deliver(sender, peer, text, ts=None):
    ts = ts or now()
    while True:
        try:
            return send(sender, peer, text, ts)
        except (Refused, OSError) as error:
            pause(error)

once = now()
for ts in (once, once):
    print(deliver(alice, address_of(bob), 'only once', ts)['status'])

# --- Get live events ---

def events(key, after=''):
    while True:
        try:
            with start(key, 'GET', '/events' + (after and f'?after={after}')) as answer:
                fields = {}
                for line in answer:
                    name, _, value = line.decode().rstrip('\n').partition(': ')
                    if name:
                        fields[name] = value
                        continue
                    after = fields.get('id', after)
                    if 'event' in fields:
                        yield after, fields['event'], json.loads(fields['data'])
                    fields = {}
            pause()
        except (Refused, OSError) as error:
            pause(error)

for after, event, data in events(bob):
    print(event, data.get('text', ''))
    if event == 'ready':
        send(alice, address_of(bob), 'are you there?')
    if data.get('text') == 'are you there?':
        break

# --- Encrypt a message ---

from cryptography.hazmat.primitives import hpke
from cryptography.hazmat.primitives.asymmetric import mlkem, x25519
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF

suite = hpke.Suite(hpke.KEM.MLKEM768_X25519, hpke.KDF.HKDF_SHA256, hpke.AEAD.CHACHA20_POLY1305)
sender, to = address_of(alice), address_of(bob)
chat = dialog(sender, to)

def derive(salt, secret, purpose, parts, length):
    info = b'parley-e2ee-1 ' + purpose + b'\0' + parts
    return HKDF(SHA256(), length, salt, info).derive(secret)

def send_control(type, control, fields={}, directive=b''):
    body = {'text': '', 'msg_type': type, 'control': base64.b64encode(control).decode(), **fields}
    record = 'message', content(chat, 0, to, type, '', control) + directive
    call(alice, 'POST', f'/dialogs/{to}/messages', body, record)

def cipher(key, head):
    once = derive(head[36:], key, b'message', chat + unhex(sender), 44)
    return ChaCha20Poly1305(once[:32]), once[32:]

def wait_for(key, path, is_complete=lambda answer: True):
    """Polls for another user's write, which one's own tokens do not cover."""
    while True:
        try:
            if is_complete(answer := call(key, 'GET', path)):
                return answer
        except Refused as error:
            if error.status not in (403, 404):               # an unknown link, or identity
                raise
        time.sleep(0.1)

# Bob publishes a public key. A real client derives it from the recovery words.
halves = mlkem.MLKEM768PrivateKey.generate(), x25519.X25519PrivateKey.generate()
publish(bob, item(128, b''.join(half.public_key().public_bytes_raw() for half in halves)))

# Alice grants him a new key. Its state is zeros here, so he will not write with it.
identity = wait_for(alice, f'/identity/{to}')
blob = base64.b64decode(identity['blob'])
if not is_signed(identity, to, 'identity', sized(blob)):
    raise ValueError('forged')
bobs_key = hpke.MLKEM768X25519PublicKey(mlkem.MLKEM768PublicKey.from_public_bytes(blob[6:-32]),
                                        x25519.X25519PublicKey.from_public_bytes(blob[-32:]))
chat_key = bytes(32) + int(time.time() * 1000).to_bytes(8, 'big') + b'\0' + os.urandom(32)
seen = b'\0'
info = blake3(b'parley/grant/1\0' + chat + unhex(sender) + unhex(to) + seen).digest()
grant = seen + sized(suite.encrypt(chat_key, bobs_key, info))
send_control(17, grant, {'to': [to]}, b'\1\1' + unhex(to))

# She sends her text, padded to 64 bytes.
head = bytes.fromhex('e2e10200') + derive(None, chat_key, b'id', chat, 32) + os.urandom(16)
inner = (b'\0' + sized(b'for your eyes only')).ljust(64, b'\0')
aead, nonce = cipher(chat_key, head)
send_control(0, head + aead.encrypt(nonce, inner, head))

# Bob opens the grant, and then the text.
def newest(query, type):
    page = wait_for(bob, f'/dialogs/{sender}/messages?{query}', lambda page: any(
        m['msg_type'] == type and m.get('control') for m in page['messages']))
    return base64.b64decode(page['messages'][0]['control'])

granted, received = newest(f'to={to}', 17), newest('limit=1', 0)
bobs_copy = suite.decrypt(granted[5:], hpke.MLKEM768X25519PrivateKey(*halves), info)
aead, nonce = cipher(bobs_copy, received[:52])
opened = aead.decrypt(nonce, received[52:], received[:52])
print(opened[5:5 + int.from_bytes(opened[1:5], 'big')].decode())

# --- Let people in by a link ---

group_path = f'/groups/{group.hex()}'

def op_sig(key, change):
    ts = now()
    return {'kind': 'group', 'ts': ts, 'sig': sign(key, ts, 'RECORD', 'member', change)}

# Alice makes the link: form 2, a secret, and the beginning of the group's id.
code = b'\2' + os.urandom(16) + group[:16]
link_key = hash('parley/link/1', code)
heads = call(alice, 'GET', group_path + '/members')['heads']
terms = bytes([2, 0, 4]) + (1).to_bytes(4, 'big')            # term 2, 4 bytes: one use
invite = change(address_of(link_key), 1, 2, prev=heads) + terms
call(alice, 'POST', group_path + '/ops', {'ops': [
    {'op': 'add', 'target': address_of(link_key), 'role': 'invitation', 'prev': heads,
     'terms': base64.b64encode(terms).decode(), **op_sig(alice, invite)}]})
print(url + '/#join=' + base64.urlsafe_b64encode(code).decode().rstrip('='))

# Carol has the code from the link, and so its key.
carol = os.urandom(32)
lead = code[17:].hex()
offer = wait_for(link_key, '/invitation?group=' + lead)['group']
if not offer['chat_id'].startswith(lead):
    raise ValueError('this is another group')
written[carol] = ['member.' + offer['op_id']]                # a token may name anybody's op
enter = change(address_of(carol), 1, 0, prev=[offer['op_id']])
call(carol, 'POST', '/join', {'invitation': address_of(link_key), 'ops': [
    {'chat_id': offer['chat_id'], 'role': 'member', 'prev': [offer['op_id']],
     **op_sig(link_key, enter)}]})
print('Carol joined', call(carol, 'GET', group_path + '/members')['title'])
