package dev.parley.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.http.JsonTrees;
import dev.parley.client.http.RequestFields;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Role;
import dev.parley.protocol.Signature;
import dev.parley.protocol.json.ApiJson;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Terms;
import dev.parley.protocol.signal.Signal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/// An HTTP client with its own signing code, which a test can make sign wrongly.
public final class HttpTestUser {

  static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /// An answer.
  public record Reply(int status, String body, HttpResponse<String> response) {

    public JsonObject json() {
      return new JsonObject(body);
    }

    public String code() {
      return json().getString("code");
    }

    public String field() {
      return json().getJsonArray("errors").getJsonObject(0).getString("field");
    }

    public String header(String name) {
      return response.headers().firstValue(name).orElse(null);
    }
  }

  public final SigningKey key;
  final HttpTestNode node;
  public long ts = System.currentTimeMillis();
  public int version = SigningString.PLAIN;

  /// If set, it is sent as `wait` with each write whose path has none.
  public String wait;

  private Address claimed;

  public HttpTestUser(HttpTestNode node) {
    this(node, SigningKey.random());
  }

  public HttpTestUser(HttpTestNode node, SigningKey key) {
    this.node = node;
    this.key = key;
  }

  public Address address() {
    return claimed == null ? key.address() : claimed;
  }

  /// A forger, who signs with this key and names another user.
  public HttpTestUser claiming(Address other) {
    HttpTestUser forger = new HttpTestUser(node, key);
    forger.claimed = other;
    return forger;
  }

  // Requests.

  public Reply send(Address peer, String text) {
    return send(peer, text, "");
  }

  public Reply send(Address peer, String text, String query) {
    Message message = Message.dialog(peer, 0, text, Bytes.EMPTY, unsigned(++ts));
    String body = new JsonObject().put("text", text).encode();
    return post("/dialogs/" + peer + "/messages" + query, body, headers(message));
  }

  public Reply control(Address peer, int type, byte[] control) {
    Message message = Message.dialog(peer, type, "", Bytes.of(control), unsigned(++ts));
    return post("/dialogs/" + peer + "/control", control(type, control), headers(message));
  }

  public static String control(int type, byte[] control) {
    return new JsonObject()
        .put("msg_type", type)
        .put("control", Base64.getEncoder().encodeToString(control))
        .encode();
  }

  public Reply sendTo(Hash chat, ChatKind kind, String text) {
    Message message = Message.group(chat, kind, 0, text, Bytes.EMPTY, unsigned(++ts));
    String body = new JsonObject().put("text", text).encode();
    return post("/groups/" + chat + "/messages", body, headers(message));
  }

  /// A control message for [#send(Message)].
  public Message message(Address peer, Directive directive) {
    return message(peer, 17, directive);
  }

  public Message message(Address peer, int type, Directive directive) {
    return Message.dialog(peer, type, "", Bytes.of(new byte[] {1}), directive, unsigned(++ts));
  }

  /// A text for [#send(Message)].
  public Message message(Hash chat, ChatKind kind, Directive directive) {
    return Message.group(chat, kind, 0, "hi", Bytes.EMPTY, directive, unsigned(++ts));
  }

  /// A large ephemeral message in a dialog, like the signalling of a call.
  public Message ephemeral(Address peer, Address... to) {
    return Message.dialog(
        peer, 21, "", Bytes.of(new byte[40_000]), ephemeralFor(to), unsigned(++ts));
  }

  /// A large ephemeral message in a group.
  public Message ephemeral(Hash group, Address... to) {
    return Message.group(
        group,
        ChatKind.GROUP,
        21,
        "",
        Bytes.of(new byte[40_000]),
        ephemeralFor(to),
        unsigned(++ts));
  }

  private Directive ephemeralFor(Address... to) {
    return Directive.to(List.of(to)).withUntil(ts + 180_000);
  }

  public Reply send(Message message) {
    return sendIf(message, null);
  }

  /// @param conditions null for none
  public Reply sendIf(Message message, JsonObject conditions) {
    JsonObject body =
        JsonObject.of(
                "msg_type", message.type(), "control", RequestFields.base64(message.control()))
            .mergeIn(JsonTrees.of(ApiJson::writeDirective, message.directive()));
    if (conditions != null) {
      body.put("if", conditions);
    }
    String chat =
        message.peer() == null ? "/groups/" + message.chat() : "/dialogs/" + message.peer();
    return message.text().isEmpty()
        ? post(chat + "/control", body.encode(), headers(message))
        : post(chat + "/messages", body.put("text", message.text()).encode(), headers(message));
  }

  /// The ids in a list of messages.
  public List<Hash> listed(String path) {
    return get(path).json().getJsonArray("messages").stream()
        .map(json -> Hash.parse(((JsonObject) json).getString("msg_id")))
        .toList();
  }

  /// Creates a group or channel, and adds members.
  public Hash found(ChatKind kind, Terms terms, HttpTestUser... members) {
    Bytes nonce = Bytes.of(ByteBuffer.allocate(16).putLong(++ts).array());
    Hash chat = Ids.groupChat(address(), kind, nonce);
    MemberOp create =
        MemberOp.of(
            chat,
            address(),
            OpType.CREATE,
            Role.ADMIN,
            kind,
            nonce,
            "",
            List.of(),
            terms,
            unsigned(ts));
    node.newestOps.put(chat, create.key());
    assertThat(ops(chat, json(create)).status()).isEqualTo(202);
    for (HttpTestUser member : members) {
      assertThat(ops(chat, add(chat, kind, member.address(), Role.MEMBER)).status()).isEqualTo(202);
    }
    return chat;
  }

  public Reply announce(Address peer, Hash fileId, long size) {
    return announce("/dialogs/" + peer, FileRecord.dialog(peer, fileId, size, unsigned(++ts)));
  }

  public Reply announce(Hash chat, ChatKind kind, Hash fileId, long size) {
    return announce("/groups/" + chat, FileRecord.group(chat, kind, fileId, size, unsigned(++ts)));
  }

  private Reply announce(String chatPath, FileRecord file) {
    JsonObject body = JsonObject.of("file_id", file.fileId().toHex(), "size", file.size());
    return post(chatPath + "/files", body.encode(), headers(file));
  }

  public Reply mark(Address peer, long position) {
    ReadMark mark = ReadMark.of(Ids.dmChat(address(), peer), position, unsigned(++ts));
    String body = new JsonObject().put("position", Long.toString(position)).encode();
    return post("/dialogs/" + peer + "/messages/read", body, headers(mark));
  }

  public Reply markGroup(Hash chat, long position) {
    ReadMark mark = ReadMark.of(chat, position, unsigned(++ts));
    String body = new JsonObject().put("position", Long.toString(position)).encode();
    return post("/groups/" + chat + "/messages/read", body, headers(mark));
  }

  public Reply signal(Address peer) {
    return post("/dialogs/" + peer + "/signal", "{}", headers(Signal.dialog(peer, unsigned(++ts))));
  }

  public Reply signalGroup(Hash chat) {
    return post("/groups/" + chat + "/signal", "{}", headers(Signal.group(chat, unsigned(++ts))));
  }

  public Reply publish(byte[] blob) {
    Identity identity = Identity.of(Bytes.of(blob), unsigned(++ts));
    String body = new JsonObject().put("blob", Base64.getEncoder().encodeToString(blob)).encode();
    return call("PUT", "/identity", body, headers(identity));
  }

  public Reply leave(Hash chat, ChatKind kind) {
    MemberOp op = op(chat, OpType.REMOVE, address(), Role.MEMBER, kind, Bytes.EMPTY, "", ++ts);
    return leave(op);
  }

  public Reply leave(MemberOp op) {
    String prev = op.prev().stream().map(Hash::toHex).collect(Collectors.joining(","));
    String path = "/groups/" + op.chat() + "/membership?prev=" + prev;
    return call("DELETE", path, null, headers(op));
  }

  public Reply identities(List<Address> users) {
    JsonArray addresses = new JsonArray(users.stream().map(Address::toString).toList());
    String body = new JsonObject().put("addresses", addresses).encode();
    return post("/identities", body, requestHeaders("POST", "/identities", body, ++ts));
  }

  public Reply get(String path) {
    return call("GET", path, null, requestHeaders("GET", path, "", ++ts));
  }

  /// A request that stores no record, with a body or null.
  public Reply signed(String method, String path, String body) {
    String full = method.equals("GET") ? path : withWait(path);
    return call(method, full, body, requestHeaders(method, full, body == null ? "" : body, ++ts));
  }

  /// Uploads a piece or a list.
  public Reply put(String path, byte[] bytes) {
    return put(path, bytes, bytes);
  }

  /// The same with a signature of other bytes.
  public Reply put(String path, byte[] bytes, byte[] signed) {
    HttpRequest.Builder request = binary("PUT", path, signed);
    request.header("Content-Type", "application/octet-stream");
    return exchange(
        node.client(), request.PUT(HttpRequest.BodyPublishers.ofByteArray(bytes)).build());
  }

  /// Downloads a piece or a list, and offers to take it compressed.
  public HttpResponse<byte[]> download(String path) {
    HttpRequest request =
        binary("GET", path, new byte[0]).header("Accept-Encoding", "gzip").build();
    return node.client().sendAsync(request, HttpResponse.BodyHandlers.ofByteArray()).join();
  }

  private HttpRequest.Builder binary(String method, String path, byte[] body) {
    byte[] text = SigningString.ofRequest(method, path, address(), ++ts, node.id.toString(), body);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(node.url(path))).timeout(Duration.ofSeconds(30));
    headers(ts, key.sign(version, text)).forEach(request::header);
    return request;
  }

  public Reply ops(Hash chat, JsonObject... ops) {
    String body = new JsonObject().put("ops", new JsonArray(java.util.List.of(ops))).encode();
    return ops(chat, body, "");
  }

  public Reply ops(Hash chat, String body, String query) {
    String path = withWait("/groups/" + chat + "/ops" + query);
    return post(path, body, requestHeaders("POST", path, body, ++ts));
  }

  public Reply post(String path, String body, Map<String, String> headers) {
    return call("POST", path, body, headers);
  }

  public Reply call(String method, String path, String body, Map<String, String> headers) {
    URI url = URI.create(node.url(method.equals("GET") ? path : withWait(path)));
    HttpRequest.Builder request = HttpRequest.newBuilder(url).timeout(Duration.ofSeconds(30));
    headers.forEach(request::header);
    if (body == null) {
      request.method(method, HttpRequest.BodyPublishers.noBody());
    } else {
      if (!headers.containsKey("Content-Type")) {
        boolean isBinary = path.startsWith("/files/");
        request.header("Content-Type", isBinary ? "application/octet-stream" : "application/json");
      }
      request.method(method, HttpRequest.BodyPublishers.ofString(body));
    }
    return exchange(node.client(), request.build());
  }

  private String withWait(String path) {
    boolean stays = wait == null || path.contains("wait=");
    return stays ? path : path + (path.contains("?") ? "&wait=" : "?wait=") + wait;
  }

  public static Reply exchange(HttpRequest request) {
    return exchange(HTTP, request);
  }

  private static Reply exchange(HttpClient client, HttpRequest request) {
    try {
      HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
      DescribedAnswers.check(response);
      return new Reply(response.statusCode(), response.body(), response);
    } catch (java.io.IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  // Signing.

  /// Makes the next signatures fresh again.
  public HttpTestUser now() {
    ts = Math.max(ts, System.currentTimeMillis());
    return this;
  }

  public Map<String, String> headers(SignedRecord record) {
    Signature signature = key.sign(version, SigningString.ofRecord(record));
    return headers(record.signed().originTs(), signature);
  }

  public Map<String, String> headers(Signal signal) {
    return headers(signal.signed().originTs(), key.sign(version, signal.signingString()));
  }

  public Map<String, String> requestHeaders(String method, String path, String body, long time) {
    byte[] text =
        SigningString.ofRequest(
            method,
            path,
            address(),
            time,
            node.id.toString(),
            body.getBytes(StandardCharsets.UTF_8));
    return headers(time, key.sign(version, text));
  }

  Map<String, String> headers(long time, Signature signature) {
    Map<String, String> headers = new LinkedHashMap<>();
    headers.put("X-User", address().toString());
    headers.put("X-Ts", Long.toString(time));
    headers.put("X-Node", node.id.toString());
    headers.put("X-Sig", signature.toHex());
    headers.put("X-Sig-Version", Integer.toString(version));
    return headers;
  }

  /// A record's claims before there is a signature.
  public Signed unsigned(long time) {
    return new Signed(address(), time, node.id, version, null, 0);
  }

  public JsonObject create(Hash chat, Bytes nonce, ChatKind kind, String title) {
    return json(op(chat, OpType.CREATE, address(), Role.ADMIN, kind, nonce, title, ++ts));
  }

  public JsonObject add(Hash chat, ChatKind kind, Address target, Role role) {
    return json(op(chat, OpType.ADD, target, role, kind, Bytes.EMPTY, "", ++ts));
  }

  JsonObject remove(Hash chat, ChatKind kind, Address target) {
    return json(op(chat, OpType.REMOVE, target, Role.MEMBER, kind, Bytes.EMPTY, "", ++ts));
  }

  public JsonObject title(Hash chat, ChatKind kind, String title) {
    return json(op(chat, OpType.SET_TITLE, address(), Role.MEMBER, kind, Bytes.EMPTY, title, ++ts));
  }

  /// An op that names the newest one that anybody has made for this group in the test.
  public MemberOp op(
      Hash chat,
      OpType type,
      Address target,
      Role role,
      ChatKind kind,
      Bytes nonce,
      String title,
      long time) {
    List<Hash> prev =
        type == OpType.CREATE ? List.of() : List.of(node.newestOps.getOrDefault(chat, chat));
    MemberOp op = MemberOp.of(chat, target, type, role, kind, nonce, title, prev, unsigned(time));
    node.newestOps.put(chat, op.key());
    return op;
  }

  public JsonObject json(MemberOp op) {
    return json(op, text -> key.sign(version, text));
  }

  public JsonObject json(MemberOp op, Function<byte[], Signature> signer) {
    JsonObject json = new JsonObject();
    json.put("op", op.type().toString()).put("target", op.target().toString());
    json.put("role", op.role().toString()).put("kind", op.kind().toString());
    if (!op.nonce().isEmpty()) {
      json.put("nonce", op.nonce().toHex());
    }
    if (!op.title().isEmpty()) {
      json.put("title", op.title());
    }
    if (!op.prev().isEmpty()) {
      json.put("prev", new JsonArray(op.prev().stream().map(Hash::toHex).toList()));
    }
    if (!op.terms().isEmpty()) {
      json.put("terms", Base64.getEncoder().encodeToString(op.terms().bytes().toArray()));
    }
    json.put("ts", op.signed().originTs()).put("sig_version", version);
    return json.put("sig", signer.apply(SigningString.ofRecord(op)).toHex());
  }
}
