package dev.parley.client.conversation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.parley.client.Recipient;
import dev.parley.client.content.Attachment;
import dev.parley.client.content.AttachmentImpl;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Mention;
import dev.parley.client.content.Poll;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.store.StoredMessage;
import dev.parley.crypto.Consent;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.Signature;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A story of the documentation, as the records that a device would have.
record Story(JsonNode json) {

  /// Later than all records, since those after a retirement are hidden.
  private static final long RETIRED_AT = 4_000_000_000_000L;

  private static final JsonNode FILE = read();

  /// A client needs a private key, so the users get real addresses, in the order of the file's.
  private static final List<String> USERS = List.of("ada", "ben", "cy", "dan", "eve");

  private static final List<SigningKey> KEYS =
      IntStream.rangeClosed(1, USERS.size())
          .mapToObj(number -> SigningKey.of(id(number).toArray()))
          .sorted(Comparator.comparing(SigningKey::address))
          .toList();

  private static final NodeId NODE =
      NodeId.parse("16Uiu2HAmLfizdwU2229Fs9mY9bwp4Wpyy4HTPEwStkH29RtB1YRm");
  private static final Signature UNSIGNED = Signature.parse("01".repeat(Signature.LENGTH));

  private static final Address ROOT = SigningKey.of(id(99).toArray()).address();

  record ReceivedPurge(MemberOp op, long receivedAt) {}

  private static JsonNode read() {
    try {
      return new ObjectMapper()
          .readTree(Path.of("src/main/resources/docs/protocol/stories.json").toFile());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static List<Story> all() {
    return map(FILE.get("stories"), Story::new);
  }

  static Address user(String name) {
    return name.equals("all") ? Mention.ALL : KEYS.get(USERS.indexOf(name)).address();
  }

  static String name(Address user) {
    return USERS.stream().filter(name -> user(name).equals(user)).findFirst().orElse("all");
  }

  static Hash id(int number) {
    return Hash.of(ByteBuffer.allocate(Hash.LENGTH).putInt(Hash.LENGTH - 4, number).array());
  }

  /// A first attempt has the id that its repeat derives for it.
  private Hash messageId(int number) {
    for (JsonNode message : json.get("messages")) {
      if (message.has("repeats") && message.get("repeats").get(0).asInt() == number) {
        return firstAttemptOf(message).id(user(message.get("author").asText()));
      }
    }
    return id(number);
  }

  private static Repeats.Attempt firstAttemptOf(JsonNode repeat) {
    JsonNode first = repeat.get("repeats");
    return new Repeats.Attempt(id(first.get(0).asInt()), first.get(1).asLong());
  }

  int number(Hash id) {
    return map(json.get("messages"), message -> message.get("id").asInt()).stream()
        .filter(number -> messageId(number).equals(id))
        .findFirst()
        .orElse(ByteBuffer.wrap(id.view()).getInt(Hash.LENGTH - 4));
  }

  static <T> List<T> map(JsonNode array, Function<JsonNode, T> convert) {
    List<T> all = new ArrayList<>();
    array.forEach(one -> all.add(convert.apply(one)));
    return all;
  }

  long now() {
    return json.get("now").asLong();
  }

  boolean isDialog() {
    return json.get("chat").asText().equals("dialog");
  }

  Address reader() {
    return user(json.get("reader").asText());
  }

  SigningKey readerKey() {
    return KEYS.get(USERS.indexOf(name(reader())));
  }

  List<Address> blocked() {
    return map(json.path("blocked"), name -> user(name.asText()));
  }

  Recipient chat() {
    return isDialog()
        ? new Recipient.Peer(otherThan(reader()))
        : new Recipient.Group(ops().getFirst().chat());
  }

  private static Address otherThan(Address user) {
    return user(user.equals(user("ada")) ? "ben" : "ada");
  }

  /// The ops with which every group begins, and then the story's own.
  List<MemberOp> ops() {
    Map<String, Hash> ids = new HashMap<>();
    List<MemberOp> ops = new ArrayList<>();
    if (!isDialog()) {
      ops.addAll(map(FILE.get("ops"), op -> op(op, ids)));
      ops.addAll(map(json.path("ops"), op -> op(op, ids)));
    }
    return ops;
  }

  /// A roster with the story's successions and retirements, in which purges are by admins.
  List<MemberOp> roster() {
    if (Stream.of("successors", "retired", "purges", "strangers", "network_admins")
        .noneMatch(json::has)) {
      return List.of();
    }
    List<String> admins = map(json.path("network_admins"), JsonNode::asText);
    admins.addAll(map(json.path("purges"), purge -> purge.get("by").asText()));
    List<String> members = new ArrayList<>(USERS);
    members.removeAll(map(json.path("strangers"), JsonNode::asText));
    List<MemberOp> ops = new ArrayList<>();
    ops.add(
        MemberOp.create(
            ChatKind.NETWORK, Bytes.of(new byte[Limits.NONCE_BYTES]), "", signed(ROOT, 1)));
    for (String name : members) {
      Role role = admins.contains(name) ? Role.ADMIN : Role.MEMBER;
      ops.add(after(ops, OpType.ADD, user(name), role, Terms.NONE, signed(ROOT, 1)));
    }
    for (Map.Entry<String, JsonNode> retired : json.path("retired").properties()) {
      Address key = user(retired.getKey());
      Terms lockOut = Terms.NONE.with(Term.SUCCESSOR, ROOT);
      Signed signed = signed(key, retired.getValue().asLong());
      ops.add(after(ops, OpType.REMOVE, key, Role.MEMBER, lockOut, signed));
    }
    for (Map.Entry<String, JsonNode> step : json.path("successors").properties()) {
      Address old = user(step.getKey());
      SigningKey next = KEYS.get(USERS.indexOf(step.getValue().asText()));
      Address link = Address.of(Arrays.copyOf(ops.getLast().key().view(), Address.LENGTH));
      Terms replaces = Terms.NONE.with(Term.REPLACES, old);
      ops.add(after(ops, OpType.REMOVE, old, Role.MEMBER, Terms.NONE, signed(ROOT, RETIRED_AT)));
      ops.add(after(ops, OpType.ADD, link, Role.INVITATION, replaces, signed(ROOT, RETIRED_AT)));
      Terms consent = Consent.joinTerms(ops.getFirst().chat(), old, next);
      ops.add(
          after(ops, OpType.ADD, next.address(), Role.MEMBER, consent, signed(link, RETIRED_AT)));
    }
    return ops;
  }

  List<ReceivedPurge> purges() {
    return map(json.path("purges"), this::purge);
  }

  private ReceivedPurge purge(JsonNode purge) {
    Address by = user(purge.get("by").asText());
    long ts = purge.get("ts").asLong();
    Terms terms =
        Terms.NONE
            .with(Term.RECORDS, Story.<Hash>map(purge.path("records"), one -> id(one.asInt())))
            .with(
                Term.AUTHORS, Story.<Address>map(purge.path("authors"), one -> user(one.asText())))
            .with(Term.CHATS, purge.has("chat") ? chat().chat(reader()) : Bytes.EMPTY);
    return new ReceivedPurge(
        after(roster(), OpType.PURGE, by, Role.MEMBER, terms, signed(by, ts)),
        purge.path("received").asLong(ts));
  }

  private static MemberOp after(
      List<MemberOp> roster, OpType type, Address target, Role role, Terms terms, Signed signed) {
    MemberOp last = roster.getLast();
    return MemberOp.of(
        last.chat(),
        target,
        type,
        role,
        ChatKind.NETWORK,
        Bytes.EMPTY,
        "",
        List.of(last.key()),
        terms,
        signed);
  }

  private static Signed signed(Address author, long ts) {
    return new Signed(author, ts, NODE, SigningString.PLAIN, UNSIGNED, Hlc.of(ts, 0));
  }

  private MemberOp op(JsonNode op, Map<String, Hash> ids) {
    String chat = json.get("chat").asText();
    ChatKind kind = chat.equals("channel") ? ChatKind.CHANNEL : ChatKind.GROUP;
    OpType type = OpType.valueOf(upper(op.get("op").asText()));
    Bytes nonce = Bytes.of(new byte[Limits.NONCE_BYTES]);
    long ts = op.get("ts").asLong();
    Terms terms = Terms.NONE;
    if (type == OpType.CREATE && !chat.equals("group")) {
      terms = terms.with(kind == ChatKind.CHANNEL ? Term.RESPONSES : Term.LISTED);
    }
    if (op.has("description")) {
      terms =
          terms.with(
              Term.DESCRIPTION,
              term(op.get("description"), text -> text.asText().getBytes(StandardCharsets.UTF_8)));
    }
    if (op.has("pins")) {
      terms = terms.with(Term.PINS, term(op.get("pins"), Story::pins));
    }
    MemberOp made =
        MemberOp.of(
            Ids.groupChat(user("ada"), kind, nonce),
            user(op.get("target").asText()),
            type,
            Role.valueOf(upper(op.path("role").asText("member"))),
            kind,
            type == OpType.CREATE ? nonce : Bytes.EMPTY,
            "",
            map(op.get("prev"), name -> ids.get(name.asText())),
            op.has("timer") ? terms.with(Term.TIMER, op.get("timer").asLong()) : terms,
            signed(user(op.get("author").asText()), ts));
    ids.put(op.get("name").asText(), made.key());
    return made;
  }

  /// The value of a term, which a story may also give as bytes.
  private static Bytes term(JsonNode value, Function<JsonNode, byte[]> encode) {
    return Bytes.of(
        value.has("hex")
            ? HexFormat.of().parseHex(value.get("hex").asText().repeat(value.get("times").asInt()))
            : encode.apply(value));
  }

  private static byte[] pins(JsonNode pins) {
    ByteBuffer value = ByteBuffer.allocate(pins.size() * (Hash.LENGTH + Long.BYTES));
    pins.forEach(pin -> value.put(id(pin.get(0).asInt()).view()).putLong(pin.get(1).asLong()));
    return value.array();
  }

  List<StoredMessage> messages() {
    return map(json.get("messages"), this::message);
  }

  private StoredMessage message(JsonNode message) {
    long ts = message.get("ts").asLong();
    Address author = user(message.get("author").asText());
    Draft draft = draft(message);
    Message record =
        Message.stored(
            messageId(message.get("id").asInt()),
            chat().chat(reader()),
            isDialog() ? ChatKind.DM : ops().getFirst().kind(),
            isDialog() ? otherThan(author) : null,
            draft.type(),
            draft.text().getBytes(StandardCharsets.UTF_8),
            draft.control(),
            message.has("erases") ? Directive.erases(content(message).targets()) : Directive.NONE,
            new Signed(
                author,
                ts,
                NODE,
                SigningString.PLAIN,
                UNSIGNED,
                Hlc.of(message.path("stamp").asLong(ts), 0)));
    return StoredMessage.of(
        new ReadMessage(record, record, protection(message)), message.path("received").asLong(ts));
  }

  private Draft draft(JsonNode message) {
    Draft draft = content(message).toDraft();
    if (message.has("item")) {
      String item = FILE.get(message.get("item").asText()).asText();
      Bytes control = Bytes.of(HexFormat.of().parseHex(draft.control().toHex() + item));
      draft = Draft.of(draft.text(), draft.type(), control);
    }
    return message.has("repeats") ? Repeats.naming(firstAttemptOf(message), draft) : draft;
  }

  private static Protection protection(JsonNode message) {
    if (message.has("unreadable")) {
      return new Protection.Unreadable(Protection.Reason.NO_KEY);
    }
    return message.has("plain") ? new Protection.None() : new Protection.Encrypted(false);
  }

  private Content content(JsonNode message) {
    String text = message.path("text").asText();
    Hash target = messageId(message.path("target").asInt());
    Duration timer = Duration.ofSeconds(message.path("timer").asLong());
    Markup markup =
        Markup.of(
            message.has("markdown"),
            map(
                message.path("mentions"),
                one ->
                    new Mention(
                        one.get(0).asInt(), one.get(1).asInt(), user(one.get(2).asText()))));
    JsonNode previous = message.get("previous");
    return switch (Content.Type.of(message.get("type").asInt())) {
      case REACTION -> Content.Reaction.of(target, text);
      case VOTE -> response(target, message);
      case EDIT -> Content.Edit.of(target, text, markup);
      case DELETE ->
          new Content.Delete(
              map(message.get("targets"), one -> messageId(one.asInt())), message.has("copy"));
      case RESTORE ->
          new Content.Restore(map(message.get("targets"), one -> messageId(one.asInt())));
      case TIMER -> new Content.Timer(timer);
      default ->
          (message.has("poll")
                  ? Content.Text.of(poll(text, message.get("poll").asText()))
                  : Content.Text.of(text))
              .withReplyTo(message.has("reply_to") ? id(message.get("reply_to").asInt()) : null)
              .withFiles(message.has("file") ? files() : List.of())
              .withMarkup(markup)
              .withForwarded(message.has("forwarded"))
              .withTimer(timer)
              .withPrevious(
                  previous == null
                      ? null
                      : new Content.Previous(
                          id(previous.get(0).asInt()), previous.get(1).asLong()));
    };
  }

  private Content response(Hash target, JsonNode message) {
    Hash hash = pollHash(message.path("seen").asInt(message.get("target").asInt()));
    if (message.has("options")) {
      return Content.Vote.of(target, map(message.get("options"), JsonNode::asInt), hash);
    }
    Bytes subKey = Bytes.of(HexFormat.of().parseHex(message.get("sub_key").asText()));
    Bytes payload = Bytes.of(HexFormat.of().parseHex(message.get("payload").asText()));
    return Content.Response.of(target, message.get("kind").asInt(), subKey, hash, payload);
  }

  /// Zeros if the message is no poll.
  private Hash pollHash(int number) {
    for (JsonNode message : json.get("messages")) {
      if (message.get("id").asInt() == number && message.has("poll")) {
        return poll(message.get("text").asText(), message.get("poll").asText()).hash();
      }
    }
    return id(0);
  }

  private static Poll poll(String text, String kind) {
    List<String> lines = text.lines().toList();
    List<String> options = lines.stream().skip(1).map(line -> line.split(" ", 2)[1]).toList();
    return Poll.of(lines.getFirst(), options).withSeveral(kind.equals("several"));
  }

  private static List<Attachment> files() {
    return AttachmentImpl.in(Bytes.of(HexFormat.of().parseHex(FILE.get("file").asText())));
  }

  private static String upper(String name) {
    return name.toUpperCase(Locale.ROOT);
  }

  @Override
  public String toString() {
    return json.get("name").asText();
  }
}
