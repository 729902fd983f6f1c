package dev.parley.node.http.roster;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.Consent;
import dev.parley.crypto.SigningKey;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.Submission;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.operator.OperatorOptions;
import dev.parley.node.push.PushOptions;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/// A private node whose roster has the root key, the node and one admin.
final class PrivateHttpNode implements AutoCloseable {

  static final String NAME = "Riverside Rowing";

  /// A group or the roster.
  record Chat(Hash id, ChatKind kind) {}

  /// The key of a link, and its add in a chat.
  record Link(HttpTestUser key, Chat chat, Hash add) {

    /// The op by which a newcomer joins.
    JsonObject join(HttpTestUser newcomer, Role role) {
      return join(newcomer, role, Terms.NONE);
    }

    JsonObject join(HttpTestUser newcomer, Role role, Terms terms) {
      MemberOp op = op(key, chat, OpType.ADD, newcomer.address(), role, terms, List.of(add));
      JsonObject json = key.json(op).put("chat_id", chat.id().toHex());
      List.of("op", "target").forEach(json::remove);
      return json;
    }
  }

  final HttpTestNode node;
  final Chat roster;
  final HttpTestUser root;
  final HttpTestUser admin;
  final HttpTestUser operator;

  /// An operator whom the settings name, and who is not in the roster at first.
  final HttpTestUser namedOperator;

  PrivateHttpNode(Path directory) {
    this(directory, HttpTestNode.options());
  }

  PrivateHttpNode(Path directory, HttpOptions options) {
    this(directory, options, InstantSource.system());
  }

  PrivateHttpNode(Path directory, HttpOptions options, InstantSource time) {
    this(directory, options, PushOptions.DEFAULT, time);
  }

  PrivateHttpNode(Path directory, PushOptions push) {
    this(directory, HttpTestNode.options(), push, InstantSource.system());
  }

  private PrivateHttpNode(
      Path directory, HttpOptions options, PushOptions push, InstantSource time) {
    SigningKey rootKey = SigningKey.random();
    SigningKey operatorKey = SigningKey.random();
    SigningKey namedKey = SigningKey.random();
    Bytes nonce = nonce();
    roster = new Chat(Ids.groupChat(rootKey.address(), ChatKind.NETWORK, nonce), ChatKind.NETWORK);
    node =
        HttpTestNode.withPush(
            StoreOptions.at(directory).withNetwork(roster.id()),
            options.withAccess(Access.PRIVATE),
            push,
            new OperatorOptions(List.of(namedKey.address()), null, operatorKey.address(), null),
            time);
    root = new HttpTestUser(node, rootKey);
    operator = new HttpTestUser(node, operatorKey);
    namedOperator = new HttpTestUser(node, namedKey);
    admin = new HttpTestUser(node);
    MemberOp create = MemberOp.create(ChatKind.NETWORK, nonce, NAME, root.unsigned(++root.ts));
    MemberOp addNode =
        op(
            root,
            roster,
            OpType.ADD,
            node.key.address(),
            Role.NODE,
            Terms.NONE,
            List.of(create.key()));
    MemberOp addAdmin =
        op(
            root,
            roster,
            OpType.ADD,
            admin.address(),
            Role.ADMIN,
            Terms.NONE,
            List.of(addNode.key()));
    node.store(List.of(signed(root, create), signed(root, addNode), signed(root, addAdmin)));
  }

  private static Bytes nonce() {
    byte[] nonce = new byte[16];
    new SecureRandom().nextBytes(nonce);
    return Bytes.of(nonce);
  }

  static MemberOp op(
      HttpTestUser author,
      Chat chat,
      OpType type,
      Address target,
      Role role,
      Terms terms,
      Collection<Hash> prev) {
    List<Hash> sorted = List.copyOf(new TreeSet<>(prev));
    Signed signed = author.unsigned(++author.now().ts);
    return MemberOp.of(
        chat.id(), target, type, role, chat.kind(), Bytes.EMPTY, "", sorted, terms, signed);
  }

  static MemberOp signed(HttpTestUser author, MemberOp op) {
    Signed claims = op.signed();
    return op.signed(
        new Signed(
            claims.author(),
            claims.originTs(),
            claims.origin(),
            claims.version(),
            author.key.sign(claims.version(), SigningString.ofRecord(op)),
            0));
  }

  HttpTestUser stranger() {
    return new HttpTestUser(node);
  }

  HttpTestUser member() {
    HttpTestUser user = stranger();
    change(admin, roster, OpType.ADD, user.address(), Role.MEMBER, Terms.NONE);
    return user;
  }

  /// Removes a member, and waits until the entrance knows.
  void remove(HttpTestUser member) {
    change(admin, roster, OpType.REMOVE, member.address(), Role.MEMBER, Terms.NONE);
    await().until(() -> member.now().get("/conversations").status() == 403);
  }

  /// A leave of the roster that names the heads, the author's adds and a successor.
  MemberOp leave(HttpTestUser old, HttpTestUser successor) {
    return leave(old, Consent.leaveTerms(roster.id(), old.address(), successor.key));
  }

  MemberOp leave(HttpTestUser old, Terms terms) {
    JsonObject page = old.now().get("/groups/" + roster.id() + "/invitations").json();
    List<Hash> prev = new ArrayList<>(hashes(page.getJsonArray("heads")));
    prev.addAll(hashes(page.getJsonArray("own_adds")));
    return op(old, roster, OpType.REMOVE, old.address(), Role.MEMBER, terms, prev);
  }

  /// Stores signed ops without any check, as if another node had taken them a moment from now.
  void receive(List<MemberOp> ops) {
    long hlc = Hlc.of(System.currentTimeMillis() + 1, 0);
    node.store(
        ops.stream().<SignedRecord>map(op -> op.withHlc(hlc)).toList(), Submission.Source.REPLICA);
  }

  Reply send(HttpTestUser author, MemberOp op) {
    return author.now().ops(op.chat(), author.json(op));
  }

  /// Retires a key by its own leave, and returns the key that it has named.
  HttpTestUser lockOut(HttpTestUser old) {
    HttpTestUser successor = stranger();
    Reply reply = send(old, leave(old, successor));
    assertThat(reply.status()).as(reply.body()).isEqualTo(202);
    awaitRefusal(old);
    return successor;
  }

  /// Locks a key out, and returns its successor, which has joined by the admin's link.
  HttpTestUser changeKey(HttpTestUser old) {
    HttpTestUser successor = lockOut(old);
    replace(old, successor);
    return successor;
  }

  /// The admin makes a link that replaces a key, and the successor joins by it.
  void replace(HttpTestUser old, HttpTestUser successor) {
    Reply reply = succeed(successor, old, linkReplacing(old));
    assertThat(reply.status()).as(reply.body()).isEqualTo(202);
  }

  Link linkReplacing(HttpTestUser old) {
    return link(Terms.NONE.with(Term.REPLACES, old.address()));
  }

  static void awaitRefusal(HttpTestUser user) {
    await().until(() -> user.now().get("/conversations").status() == 403);
  }

  /// Joins with the consent to succeed a key.
  Reply succeed(HttpTestUser successor, HttpTestUser old, Link link) {
    return join(successor, link, Consent.joinTerms(roster.id(), old.address(), successor.key));
  }

  static Reply join(HttpTestUser newcomer, Link link, Terms terms) {
    JsonObject body =
        JsonObject.of(
            "invitation", link.key().address().toString(),
            "ops", JsonArray.of(link.join(newcomer, Role.MEMBER, terms)));
    return newcomer.now().signed("POST", "/join", body.encode());
  }

  static Chat group(HttpTestUser creator) {
    Bytes nonce = nonce();
    Hash id = Ids.groupChat(creator.address(), ChatKind.GROUP, nonce);
    Reply created = creator.now().ops(id, creator.create(id, nonce, ChatKind.GROUP, "Rowing club"));
    assertThat(created.status()).as(created.body()).isEqualTo(202);
    return new Chat(id, ChatKind.GROUP);
  }

  static List<Hash> heads(HttpTestUser member, Chat chat) {
    return hashes(
        member.now().get("/groups/" + chat.id() + "/members?limit=1").json().getJsonArray("heads"));
  }

  static List<Hash> hashes(JsonArray hex) {
    return hex.stream().map(one -> Hash.parse((String) one)).toList();
  }

  /// Sends an op that names the heads, and also what the node says that it lacks.
  static Hash change(
      HttpTestUser author, Chat chat, OpType type, Address target, Role role, Terms terms) {
    List<Hash> prev = new ArrayList<>(heads(author, chat));
    MemberOp op = op(author, chat, type, target, role, terms, prev);
    Reply reply = author.ops(chat.id(), author.json(op));
    if (reply.json().containsKey("unseen")) {
      prev.addAll(hashes(reply.json().getJsonArray("unseen")));
      op = op(author, chat, type, target, role, terms, prev);
      reply = author.ops(chat.id(), author.json(op));
    }
    assertThat(reply.status()).as(reply.body()).isEqualTo(202);
    return op.key();
  }

  /// An admin of the chat adds the key of a link.
  static Link link(HttpTestUser maker, Chat chat, HttpTestUser key, Terms terms) {
    return new Link(
        key, chat, change(maker, chat, OpType.ADD, key.address(), Role.INVITATION, terms));
  }

  /// A link to the network alone.
  Link link(Terms terms) {
    return link(admin, roster, stranger(), terms);
  }

  static String joinBody(HttpTestUser newcomer, Link... links) {
    JsonArray ops = new JsonArray();
    Stream.of(links).forEach(link -> ops.add(link.join(newcomer, Role.MEMBER)));
    return new JsonObject()
        .put("invitation", links[0].key().address().toString())
        .put("ops", ops)
        .encode();
  }

  static Reply join(HttpTestUser newcomer, Link... links) {
    return newcomer.now().signed("POST", "/join", joinBody(newcomer, links));
  }

  /// The addresses in a chat.
  static List<String> members(HttpTestUser member, Chat chat) {
    return member
        .now()
        .get("/groups/" + chat.id() + "/members?limit=500")
        .json()
        .getJsonArray("members")
        .stream()
        .map(one -> ((JsonObject) one).getString("address"))
        .toList();
  }

  /// How many bytes the store has of a user.
  long storedBy(HttpTestUser user) {
    return await(new ReaderClient(node.vertx(), Addresses.of(node.id), 1).storedBy(user.address()));
  }

  @Override
  public void close() {
    node.close();
  }
}
