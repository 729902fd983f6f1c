// The client of docs/build/client.md in Java, without Parley's library. Put the jars of
// bcprov-jdk18on, jackson-databind, jackson-core and jackson-annotations into lib, and run:
//   jshell --class-path 'lib/*' client.jsh

// --- Make a user ---

import com.fasterxml.jackson.databind.*;
import java.io.*;
import java.math.BigInteger;
import java.net.URI;
import java.net.http.*;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.*;
import java.util.function.Predicate;
import java.util.stream.*;
import org.bouncycastle.crypto.digests.*;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.*;
import org.bouncycastle.crypto.signers.*;
import org.bouncycastle.jcajce.provider.digest.Keccak;
import org.bouncycastle.math.ec.*;

var curve = new ECDomainParameters(CustomNamedCurves.getByName("secp256k1"));
HexFormat hex = HexFormat.of();

byte[] keccak(byte[] data) {
  return new Keccak.Digest256().digest(data);
}

String address(ECPoint publicKey) {
  byte[] point = publicKey.getEncoded(false);
  return "0x" + hex.formatHex(keccak(Arrays.copyOfRange(point, 1, 65)), 12, 32);
}

String addressOf(BigInteger key) {
  return address(new FixedPointCombMultiplier().multiply(curve.getG(), key));
}

BigInteger newKey() {
  return new BigInteger(256, new SecureRandom()).mod(curve.getN());
}

BigInteger alice = newKey();
BigInteger bob = newKey();
System.out.println("Alice is " + addressOf(alice));

// --- Ask the node for its id ---

String url = "http://127.0.0.1:3000";
var json = new ObjectMapper();
String node = json.readTree(URI.create(url + "/node").toURL()).get("peer_id").asText();
System.out.println("the node is " + node);

// --- Sign a request ---

byte[] blake3(byte[]... parts) {
  var hash = new Blake3Digest();
  for (byte[] part : parts) {
    hash.update(part, 0, part.length);
  }
  byte[] digest = new byte[32];
  hash.doFinal(digest, 0);
  return digest;
}

byte[] utf8(String text) {
  return text.getBytes(StandardCharsets.UTF_8);
}

byte[] digest(
    String user, long ts, String node, String second, String third, byte[] hashed,
    int version) {
  String hash = hex.formatHex(blake3(hashed));
  String text = String.join("\n", "p2p-mes-1", second, third, user, "" + ts, node, hash);
  String prefix = version == 1 ? "" : "\u0019Ethereum Signed Message:\n" + text.length();
  return keccak(utf8(prefix + text));
}

String sign(BigInteger key, long ts, String second, String third, byte[] hashed) {
  var signer = new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest()));
  signer.init(true, new ECPrivateKeyParameters(key, curve));
  byte[] signed = digest(addressOf(key), ts, node, second, third, hashed, 1);
  BigInteger[] rs = signer.generateSignature(signed);
  BigInteger lowerS = rs[1].min(curve.getN().subtract(rs[1]));
  return String.format("%064x%064x00", rs[0], lowerS);
}

HttpClient http = HttpClient.newHttpClient();

/** Each user's latest tokens. Behind a load balancer, the next node waits for these writes. */
Map<String, List<String>> written = new HashMap<>();

List<String> tokens(String user) {
  return written.computeIfAbsent(user, first -> new ArrayList<>());
}

/** A request that stores nothing has no kind and no content. */
HttpRequest request(
    BigInteger key, String method, String path, Object body, String kind, byte[] content)
    throws Exception {
  long ts = System.currentTimeMillis();
  byte[] data = body == null ? new byte[0] : json.writeValueAsBytes(body);
  String sig = kind == null
      ? sign(key, ts, method, path, data)
      : sign(key, ts, "RECORD", kind, content);
  return HttpRequest.newBuilder(URI.create(url + path))
      .method(method, HttpRequest.BodyPublishers.ofByteArray(data))
      .headers("X-User", addressOf(key), "X-Ts", "" + ts, "X-Node", node, "X-Sig", sig,
          "X-Sig-Version", "1", "Content-Type", "application/json",
          "X-Written", String.join(",", tokens(addressOf(key))))
      .build();
}

class Refused extends Exception {
  final int status;
  final long wait;

  Refused(HttpResponse<InputStream> answer) throws IOException {
    super(new String(answer.body().readAllBytes(), StandardCharsets.UTF_8));
    status = answer.statusCode();
    wait = answer.headers().firstValueAsLong("Retry-After").orElse(1);
  }
}

InputStream open(HttpRequest request) throws Exception {
  var answer = http.send(request, HttpResponse.BodyHandlers.ofInputStream());
  if (answer.statusCode() >= 400) {
    throw new Refused(answer);
  }
  List<String> tokens = tokens(request.headers().firstValue("X-User").get());
  answer.headers().firstValue("X-Written")
      .ifPresent(more -> tokens.addAll(List.of(more.split(","))));
  tokens.subList(0, Math.max(0, tokens.size() - 8)).clear();
  return answer.body();
}

JsonNode call(HttpRequest request) throws Exception {
  return json.readTree(open(request));
}

JsonNode get(BigInteger key, String path) throws Exception {
  return call(request(key, "GET", path, null, null, null));
}

System.out.println(get(alice, "/conversations"));

// --- Send a message ---

byte[] unhex(String text) {
  return hex.parseHex(text.replace("0x", ""));
}

byte[] join(byte[]... parts) {
  var joined = ByteBuffer.allocate(Stream.of(parts).mapToInt(part -> part.length).sum());
  Stream.of(parts).forEach(joined::put);
  return joined.array();
}

byte[] sized(byte[] data) {
  return join(ByteBuffer.allocate(4).putInt(data.length).array(), data);
}

byte[] dialog(String one, String other) {
  String both = Stream.of(one, other).sorted().collect(Collectors.joining());
  return blake3(utf8("p2p-mes/dm/1\0"), unhex(both));
}

byte[] content(byte[] chat, int kind, byte[] peer, int type, String text, byte[] control) {
  return join(chat, new byte[] {(byte) kind}, peer, new byte[] {(byte) type},
      sized(utf8(text)), sized(control));
}

JsonNode send(BigInteger from, String peer, String text) throws Exception {
  byte[] chat = dialog(addressOf(from), peer);
  byte[] message = content(chat, 0, unhex(peer), 0, text, new byte[0]);
  String path = "/dialogs/" + peer + "/messages";
  return call(request(from, "POST", path, Map.of("text", text), "message", message));
}

System.out.println(send(alice, addressOf(bob), "hello, Bob"));

// --- Read messages, and check who wrote them ---

boolean isSigned(JsonNode signedRecord, String author, String kind, byte[] data) {
  byte[] signed = digest(
      author, signedRecord.get("ts").asLong(), signedRecord.get("origin").asText(),
      "RECORD", kind, data, signedRecord.get("sig_version").asInt());
  String sig = signedRecord.get("sig").asText();
  BigInteger n = curve.getN();
  BigInteger inverse = new BigInteger(sig.substring(0, 64), 16).modInverse(n);
  BigInteger u1 = new BigInteger(1, signed).negate().multiply(inverse).mod(n);
  BigInteger u2 = new BigInteger(sig.substring(64, 128), 16).multiply(inverse).mod(n);
  for (String sign : List.of("02", "03")) {
    ECPoint r = curve.getCurve().decodePoint(unhex(sign + sig.substring(0, 64)));
    if (address(ECAlgorithms.sumOfTwoMultiplies(curve.getG(), u1, r, u2)).equals(author)) {
      return true;
    }
  }
  return false;
}

boolean isValid(JsonNode m, byte[] chat) throws Exception {
  int kind = List.of("dm", "group", "channel").indexOf(m.get("kind").asText());
  byte[] peer = kind == 0 ? unhex(m.get("peer").asText()) : new byte[20];
  byte[] control = m.has("control") ? m.get("control").binaryValue() : new byte[0];
  byte[] data =
      content(chat, kind, peer, m.get("msg_type").asInt(), m.get("text").asText(), control);
  String author = m.get("author").asText();
  byte[] ts = ByteBuffer.allocate(8).putLong(m.get("ts").asLong()).array();
  String id = hex.formatHex(blake3(utf8("p2p-mes/msg/1\0"), unhex(author), ts, blake3(data)));
  return m.get("msg_id").asText().equals(id) && isSigned(m, author, "message", data);
}

/** Polls for another user's write, which one's own tokens do not cover. */
JsonNode waitFor(BigInteger key, String path, Predicate<JsonNode> isComplete) throws Exception {
  while (true) {
    try {
      JsonNode answer = get(key, path);
      if (isComplete.test(answer)) return answer;
    } catch (Refused e) {
      if (e.status != 403 && e.status != 404) throw e;       // an unknown link, or identity
    }
    Thread.sleep(100);
  }
}

JsonNode poll(BigInteger key, String path, String field) throws Exception {
  return waitFor(key, path, answer -> !answer.path(field).isEmpty()).get(field);
}

byte[] chat = dialog(addressOf(alice), addressOf(bob));
List<String> users = List.of(addressOf(alice), addressOf(bob));
String withAlice = "/dialogs/" + addressOf(alice) + "/messages";
for (JsonNode message : poll(bob, withAlice, "messages")) {
  if (users.contains(message.get("author").asText()) && isValid(message, chat)) {
    System.out.println(message.get("author").asText() + " " + message.get("text").asText());
  }
}

// --- List conversations, and mark them as read ---

JsonNode conversations = poll(bob, "/conversations", "conversations");
for (JsonNode it : conversations) {
  String peer = it.get("peer").asText();
  JsonNode last = it.path("last");
  boolean valid = List.of(addressOf(bob), peer).contains(last.path("author").asText())
      && isValid(last, dialog(addressOf(bob), peer));
  System.out.printf("%s (%s unread): %s%n",
      peer, it.get("unread"), valid ? last.get("text").asText() : "");
}

String position = conversations.at("/0/last_hlc").asText();
byte[] read = join(dialog(addressOf(alice), addressOf(bob)),
    ByteBuffer.allocate(8).putLong(Long.parseLong(position)).array());
call(request(bob, "POST", withAlice + "/read", Map.of("position", position), "read", read));

// --- Make a group ---

byte[] random(int length) {
  byte[] bytes = new byte[length];
  new SecureRandom().nextBytes(bytes);
  return bytes;
}

byte[] nonce = random(16);
byte[] group =
    blake3(utf8("p2p-mes/group/1\0"), unhex(addressOf(alice)), new byte[] {1}, nonce);

/** op: 0 create, 1 add, 2 remove, 3 set_title. role: 0 member, 1 admin. */
byte[] change(
    String target, int op, int role, byte[] nonce, String title, List<String> prev) {
  return join(group, unhex(target), new byte[] {(byte) op, (byte) role, 1}, nonce,
      sized(utf8(title)), new byte[] {(byte) prev.size()}, unhex(String.join("", prev)));
}

String opId(String author, long ts, byte[] change) {
  byte[] time = ByteBuffer.allocate(8).putLong(ts).array();
  return hex.formatHex(blake3(utf8("p2p-mes/op/1\0"), unhex(author), time, blake3(change)));
}

long ts = System.currentTimeMillis();
byte[] create = change(addressOf(alice), 0, 1, nonce, "Crew", List.of());
List<String> prev = List.of(opId(addressOf(alice), ts, create));
byte[] add = change(addressOf(bob), 1, 0, new byte[16], "", prev);
Map<String, Object> first = Map.of("op", "create", "target", addressOf(alice),
    "role", "admin", "kind", "group", "nonce", hex.formatHex(nonce), "title", "Crew",
    "ts", ts, "sig", sign(alice, ts, "RECORD", "member", create));
Map<String, Object> second = Map.of("op", "add", "target", addressOf(bob),
    "role", "member", "kind", "group", "prev", prev,
    "ts", ts, "sig", sign(alice, ts, "RECORD", "member", add));
String groupPath = "/groups/" + hex.formatHex(group);
var ops = Map.of("ops", List.of(first, second));
System.out.println(call(request(alice, "POST", groupPath + "/ops", ops, null, null)));

for (JsonNode member : get(alice, groupPath + "/members").get("members")) {
  System.out.println(member.get("address").asText() + " " + member.get("role").asText());
}

// --- Publish a name ---

byte[] item(int type, byte[] value) {
  byte[] head = ByteBuffer.allocate(3).put((byte) type).putShort((short) value.length).array();
  return join(head, value);
}

JsonNode publish(BigInteger user, byte[] items) throws Exception {
  byte[] blob = join(unhex("e2e103"), items);
  var body = Map.of("blob", blob);
  return call(request(user, "PUT", "/identity", body, "identity", sized(blob)));
}

publish(alice, item(1, utf8("Alice")));

byte[] identity = get(alice, "/identity/" + addressOf(alice)).get("blob").binaryValue();
System.out.println(new String(identity, 6, identity.length - 6, StandardCharsets.UTF_8));

// --- Read long lists page by page ---

send(alice, addressOf(bob), "second");
send(alice, addressOf(bob), "third");
String withBob = "/dialogs/" + addressOf(bob) + "/messages";
JsonNode page = get(alice, withBob + "?limit=2");
System.out.println(page.findValuesAsText("text"));
while (!page.get("next").isNull()) {
  page = get(alice, withBob + "?limit=2&after=" + page.get("next").asText());
  System.out.println(page.findValuesAsText("text"));
}

// --- Send again after a failure ---

/** Waits before the next attempt, if one can help. */
void pause(Exception e) throws Exception {
  if (e instanceof Refused refused && refused.status != 429 && refused.status != 503) {
    throw e;
  }
  Thread.sleep(1000 * (e instanceof Refused refused ? refused.wait : 1));
}

JsonNode deliver(HttpRequest request) throws Exception {
  while (true) {
    try {
      return call(request);
    } catch (Refused | IOException e) {
      pause(e);
    }
  }
}

byte[] once = content(chat, 0, unhex(addressOf(bob)), 0, "only once", new byte[0]);
HttpRequest signed =
    request(alice, "POST", withBob, Map.of("text", "only once"), "message", once);
System.out.println(deliver(signed).get("status").asText());
System.out.println(deliver(signed).get("status").asText());

// --- Get live events ---

class Events {
  final BigInteger key;
  String after = "";
  BufferedReader lines;

  Events(BigInteger key) {
    this.key = key;
  }

  Map<String, String> next() throws Exception {
    while (true) {
      try {
        Map<String, String> fields = read();
        after = fields.getOrDefault("id", after);
        if (fields.containsKey("event")) {
          return fields;
        }
      } catch (Refused | IOException e) {
        lines = null;
        pause(e);
      }
    }
  }

  Map<String, String> read() throws Exception {
    if (lines == null) {
      String path = "/events" + (after.isEmpty() ? "" : "?after=" + after);
      InputStream answer = open(request(key, "GET", path, null, null, null));
      lines = new BufferedReader(new InputStreamReader(answer, StandardCharsets.UTF_8));
    }
    var fields = new HashMap<String, String>();
    String line;
    while ((line = lines.readLine()) != null && !line.isEmpty()) {
      String[] field = line.split(": ", 2);
      fields.put(field[0], field[field.length - 1]);
    }
    if (line == null) {
      throw new EOFException();
    }
    return fields;
  }
}

var events = new Events(bob);
events.next(); // The state of the node comes first.
System.out.println(events.next().get("event"));
send(alice, addressOf(bob), "are you there?");
for (String text = ""; !text.equals("are you there?"); ) {
  text = json.readTree(events.next().get("data")).path("text").asText();
  System.out.println(text);
}

// --- Encrypt a message ---

import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.hpke.HPKE;
import org.bouncycastle.crypto.modes.ChaCha20Poly1305;

var hpke = new HPKE(
    HPKE.mode_base, HPKE.kem_X_WING, HPKE.kdf_HKDF_SHA256, HPKE.aead_CHACHA20_POLY1305);
byte[] none = {};
byte[] from = unhex(addressOf(alice));
byte[] to = unhex(addressOf(bob));

byte[] derive(byte[] salt, byte[] secret, String purpose, byte[] parts, int length) {
  var hkdf = new HKDFBytesGenerator(new SHA256Digest());
  byte[] info = join(utf8("parley-e2ee-1 " + purpose + "\0"), parts);
  hkdf.init(new HKDFParameters(secret, salt, info));
  byte[] derived = new byte[length];
  hkdf.generateBytes(derived, 0, length);
  return derived;
}

byte[] cipher(boolean encrypt, byte[] key, byte[] head, byte[] text) throws Exception {
  byte[] once = derive(Arrays.copyOfRange(head, 36, 52), key, "message", join(chat, from), 44);
  byte[] nonce = Arrays.copyOfRange(once, 32, 44);
  var cipher = new ChaCha20Poly1305();
  cipher.init(encrypt, new AEADParameters(new KeyParameter(once, 0, 32), 128, nonce, head));
  byte[] out = new byte[cipher.getOutputSize(text.length)];
  cipher.doFinal(out, cipher.processBytes(text, 0, text.length, out, 0));
  return out;
}

// Bob publishes a public key. A real client derives it from the recovery words.
var bobsKeys = hpke.generatePrivateKey();
publish(bob, item(128, hpke.serializePublicKey(bobsKeys.getPublic())));

// Alice grants him a new key. Its state is zeros here, so he will not write with it.
JsonNode published = waitFor(alice, "/identity/" + addressOf(bob), answer -> true);
byte[] blob = published.get("blob").binaryValue();
if (!isSigned(published, addressOf(bob), "identity", sized(blob))) {
  throw new SecurityException("forged");
}
byte[] made = ByteBuffer.allocate(8).putLong(System.currentTimeMillis()).array();
byte[] chatKey = join(new byte[32], made, new byte[1], random(32));
byte[] seen = {0};
byte[] info = blake3(join(utf8("parley/grant/1\0"), chat, from, to, seen));
var bobsKey = hpke.deserializePublicKey(Arrays.copyOfRange(blob, 6, blob.length));
var box = hpke.setupBaseS(bobsKey, info);
byte[] grant = join(seen, sized(join(box.getEncapsulation(), box.seal(none, chatKey))));
var addressed = Map.of("text", "", "msg_type", 17, "control", grant, "to", List.of(addressOf(bob)));
call(request(alice, "POST", withBob, addressed, "message",
    join(content(chat, 0, to, 17, "", grant), unhex("0101"), to)));

// She sends her text, padded to 64 bytes.
byte[] head = join(unhex("e2e10200"), derive(null, chatKey, "id", chat, 32), random(16));
byte[] inner = Arrays.copyOf(join(new byte[1], sized(utf8("for your eyes only"))), 64);
byte[] control = join(head, cipher(true, chatKey, head, inner));
var body = Map.of("text", "", "control", control);
call(request(alice, "POST", withBob, body, "message", content(chat, 0, to, 0, "", control)));

// Bob opens the grant, and then the text.
byte[] newest(String query, int type) throws Exception {
  Predicate<JsonNode> isComplete = page ->
      page.at("/messages/0/msg_type").asInt() == type && page.at("/messages/0").has("control");
  return waitFor(bob, withAlice + query, isComplete).at("/messages/0/control").binaryValue();
}

byte[] granted = newest("?to=" + addressOf(bob), 17);
var opener = hpke.setupBaseR(Arrays.copyOfRange(granted, 5, 1125), bobsKeys, info);
byte[] bobsCopy = opener.open(none, Arrays.copyOfRange(granted, 1125, granted.length));
byte[] received = newest("?limit=1", 0);
byte[] opened = cipher(false, bobsCopy, Arrays.copyOf(received, 52),
    Arrays.copyOfRange(received, 52, received.length));
System.out.println(new String(opened, 5, ByteBuffer.wrap(opened).getInt(1), StandardCharsets.UTF_8));

// --- Let people in by a link ---

// Alice makes the link: form 2, a secret, and the beginning of the group's id.
byte[] code = join(new byte[] {2}, random(16), Arrays.copyOf(group, 16));
var linkKey = new BigInteger(1, blake3(utf8("parley/link/1\0"), code));
List<String> heads = new ArrayList<>();
get(alice, groupPath + "/members").get("heads").forEach(head -> heads.add(head.asText()));
byte[] terms = {2, 0, 4, 0, 0, 0, 1};                        // term 2, 4 bytes: one use
byte[] invite = join(change(addressOf(linkKey), 1, 2, new byte[16], "", heads), terms);
long invited = System.currentTimeMillis();
Map<String, Object> inviteOp = Map.of("op", "add", "target", addressOf(linkKey),
    "role", "invitation", "kind", "group", "prev", heads, "terms", terms,
    "ts", invited, "sig", sign(alice, invited, "RECORD", "member", invite));
call(request(alice, "POST", groupPath + "/ops", Map.of("ops", List.of(inviteOp)), null, null));
System.out.println(url + "/#join=" + Base64.getUrlEncoder().withoutPadding().encodeToString(code));

// Carol has the code from the link, and so its key.
BigInteger carol = newKey();
String lead = hex.formatHex(code, 17, 33);
JsonNode offer = poll(linkKey, "/invitation?group=" + lead, "group");
if (!offer.get("chat_id").asText().startsWith(lead)) throw new Exception("this is another group");
List<String> linkAdd = List.of(offer.get("op_id").asText());
tokens(addressOf(carol)).add("member." + linkAdd.get(0));    // a token may name anybody's op
byte[] enter = change(addressOf(carol), 1, 0, new byte[16], "", linkAdd);
long entered = System.currentTimeMillis();
Map<String, Object> enterOp = Map.of("chat_id", offer.get("chat_id"), "kind", "group",
    "role", "member", "prev", linkAdd,
    "ts", entered, "sig", sign(linkKey, entered, "RECORD", "member", enter));
var joining = Map.of("invitation", addressOf(linkKey), "ops", List.of(enterOp));
call(request(carol, "POST", "/join", joining, null, null));
System.out.println("Carol joined " + get(carol, groupPath + "/members").get("title").asText());
