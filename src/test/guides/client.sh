# The client of docs/build/client.md with curl. Python makes the signatures:
#   pip install blake3 eth-keys pycryptodome
#   bash client.sh

# --- Make a user ---

ALICE_KEY=$(openssl rand -hex 32)
BOB_KEY=$(openssl rand -hex 32)

# --- Ask the node for its id ---

URL=http://127.0.0.1:3000
text_of() { grep -o "\"$1\":\"[^\"]*" | head -n 1 | cut -d '"' -f 4; }

NODE=$(curl -s $URL/node | text_of peer_id)
echo "the node is $NODE"

# --- Sign a request ---

cat > sign.py <<'END'
import sys, time
from blake3 import blake3
from Crypto.Hash import keccak
from eth_keys import keys

key, node, second, third, hashed = sys.argv[1:]
keccak256 = lambda data: keccak.new(digest_bits=256, data=data).digest()
key = keys.PrivateKey(bytes.fromhex(key))
user = key.public_key.to_address()
data = bytes.fromhex(hashed) if second == 'RECORD' else hashed.encode()
ts = str(int(time.time() * 1000))
lines = ['p2p-mes-1', second, third, user, ts, node, blake3(data).hexdigest()]
sig = key.sign_msg_hash(keccak256('\n'.join(lines).encode())).to_bytes().hex()
print(f'X-User: {user}\nX-Ts: {ts}\nX-Node: {node}\nX-Sig: {sig}\nX-Sig-Version: 1')
END

sign() { python3 sign.py "$1" $NODE "$2" "$3" "$4"; }
header() { echo "$HEADERS" | sed -n "s/^$1: //p"; }

# Sends the signed headers from standard input, and the user's latest tokens.
# Behind a load balancer, the next node waits for the writes that these name.
call() { # PATH CURL_OPTIONS...
  HEADERS=$(cat)
  TOKENS=written.$(header X-User)
  touch $TOKENS
  curl -s -D response -H @<(echo "$HEADERS") -H "X-Written: $(tail -n 8 $TOKENS | paste -sd , -)" \
    -H 'Content-Type: application/json' "$URL$1" "${@:2}"
  echo
  grep -i '^X-Written:' response | cut -d ' ' -f 2 | tr -d '\r' | tr , '\n' >> $TOKENS
}
get() { sign "$1" GET "$2" '' | call "$2"; }
post() { call "$1" -d "$2"; }

ALICE=$(sign $ALICE_KEY GET / '' | sed -n 's/X-User: //p')
BOB=$(sign $BOB_KEY GET / '' | sed -n 's/X-User: //p')
get $ALICE_KEY /conversations

# --- Send a message ---

blake3() {
  python3 -c 'import sys; from blake3 import blake3
print(blake3(bytes.fromhex(sys.argv[1])).hexdigest())' "$1"
}
hex() { printf %s "$1" | od -An -v -tx1 | tr -d ' \n'; }
sized() { printf '%08x%s' $((${#1} / 2)) "$1"; }

USERS=$(printf '%s\n' ${ALICE#0x} ${BOB#0x} | LC_ALL=C sort | tr -d '\n')
CHAT=$(blake3 $(hex p2p-mes/dm/1)00$USERS)

send_to_bob() {
  sign $ALICE_KEY RECORD message "${CHAT}00${BOB#0x}00$(sized $(hex "$1"))00000000" |
    post /dialogs/$BOB/messages "{\"text\":\"$1\"}"
}
send_to_bob 'hello, Bob'

# --- Read messages, and check who wrote them ---

# Tokens cover only a user's own writes, so Bob polls until the response has a field.
poll() { until get "$1" "$2" | grep "\"$3\":"; do sleep 0.1; done; }

poll $BOB_KEY /dialogs/$ALICE/messages msg_id

# --- List conversations, and mark them as read ---

CONVERSATIONS=$(poll $BOB_KEY /conversations last_hlc)
echo "$CONVERSATIONS"

POSITION=$(echo "$CONVERSATIONS" | text_of last_hlc)
sign $BOB_KEY RECORD read $CHAT$(printf %016x $POSITION) |
  post /dialogs/$ALICE/messages/read "{\"position\":\"$POSITION\"}"

# --- Make a group ---

NONCE=$(openssl rand -hex 16)
GROUP=$(blake3 $(hex p2p-mes/group/1)00${ALICE#0x}01$NONCE)

op() { # CONTENT FIELDS
  HEADERS=$(sign $ALICE_KEY RECORD member $1)
  printf '{%s,"kind":"group","ts":%s,"sig":"%s"}' "$2" $(header X-Ts) $(header X-Sig)
}

CREATE=$GROUP${ALICE#0x}000101$NONCE$(sized $(hex Crew))00
FIRST=$(op $CREATE "$(printf '"op":"create","target":"%s","role":"admin","nonce":"%s"' \
  $ALICE $NONCE),\"title\":\"Crew\"")
TS=$(echo "$FIRST" | grep -o '"ts":[0-9]*' | cut -d : -f 2)
PREV=$(blake3 $(hex p2p-mes/op/1)00${ALICE#0x}$(printf %016x $TS)$(blake3 $CREATE))

ADD=$GROUP${BOB#0x}010001$(printf %032d 0)$(sized '')01$PREV
SECOND=$(op $ADD "$(printf '"op":"add","target":"%s","role":"member","prev":["%s"]' \
  $BOB $PREV)")

OPS="{\"ops\":[$FIRST,$SECOND]}"
sign $ALICE_KEY POST /groups/$GROUP/ops "$OPS" | post /groups/$GROUP/ops "$OPS"
get $ALICE_KEY /groups/$GROUP/members

# --- Publish a name ---

printf '\342\341\003\001\000\005Alice' > identity
BLOB=$(od -An -v -tx1 identity | tr -d ' \n')
sign $ALICE_KEY RECORD identity $(sized $BLOB) |
  call /identity -X PUT -d "{\"blob\":\"$(base64 < identity | tr -d '\n')\"}"
get $ALICE_KEY /identity/$ALICE | text_of blob | base64 --decode | tail -c +7

# --- Read long lists page by page ---

send_to_bob 'second'
send_to_bob 'third'
AFTER=
while
  PAGE=$(get $ALICE_KEY "/dialogs/$BOB/messages?limit=2$AFTER")
  echo "$PAGE"
  NEXT=$(echo "$PAGE" | text_of next)
  [ "$NEXT" ]
do AFTER="&after=$NEXT"; done

# --- Send again after a failure ---

TEXT=$(sized $(hex 'only once'))
ONCE=$(sign $ALICE_KEY RECORD message "${CHAT}00${BOB#0x}00${TEXT}00000000")
for attempt in 1 2; do
  echo "$ONCE" | call /dialogs/$BOB/messages --retry 5 --retry-all-errors -d '{"text":"only once"}'
done

# --- Get live events ---

while read -r line; do
  echo "$line"
  case $line in
    'event: ready') send_to_bob 'are you there?' ;;
    data:*'are you there?'*) break ;;
  esac
done < <(sign $BOB_KEY GET /events '' | curl -s -N -H @- $URL/events)
