package dev.parley.sim;

import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/// People who know nothing of the network's troubles, and what they might want to sign next.
final class SimUsers {

  private static final int COUNT = 6;
  private static final int MOST_GROUPS = 5;
  private static final int MOST_TEXT = 400;
  private static final int MOST_LIFE_MILLIS = 60_000;

  private final Random random;
  private final boolean large;
  private final SignedRecords authorship;
  private final List<SimUser> users = new ArrayList<>();
  private final List<Group> groups = new ArrayList<>();
  private final List<Written> written = new ArrayList<>();
  private int said;

  private record Written(SimUser author, Message message) {}

  private record Group(Hash chat, ChatKind kind, SimUser creator) {}

  /// @param large whether some of them write much
  SimUsers(Random random, SignedRecords authorship, boolean large) {
    this.random = random;
    this.large = large;
    this.authorship = authorship;
    for (int i = 0; i < COUNT; i++) {
      users.add(SimUser.of(i, random));
    }
  }

  /// Something that somebody signs at a moment for a node.
  ///
  /// @param heads what the node says are the heads of a group
  SignedRecord next(NodeId node, long ts, Function<Hash, List<Hash>> heads) {
    int choice = random.nextInt(100);
    if (groups.isEmpty() || choice < 4 && groups.size() < MOST_GROUPS) {
      return create(node, ts);
    } else if (choice < 25) {
      return change(node, ts, heads);
    } else if (choice < 32) {
      return identity(node, ts);
    } else if (choice < 50) {
      return read(node, ts);
    }
    return message(node, ts);
  }

  /// Something to say.
  SignedRecord message(NodeId node, long ts) {
    Written next = !written.isEmpty() && random.nextInt(8) == 0 ? delete(node, ts) : text(node, ts);
    written.add(next);
    return next.message();
  }

  private Written text(NodeId node, long ts) {
    SimUser author = anybody();
    String text =
        String.format(Locale.ROOT, "%d %s", said++, "x".repeat(random.nextInt(mostText())));
    Bytes control = random.nextInt(4) == 0 ? bytes(64) : Bytes.EMPTY;
    int type = random.nextInt(3);
    Directive directive = directive(ts);
    Function<Signed, Message> content;
    if (groups.isEmpty() || random.nextInt(3) == 0) {
      SimUser peer = anybody();
      content = by -> Message.dialog(peer.address(), type, text, control, directive, by);
    } else {
      Group group = anyGroup();
      content = by -> Message.group(group.chat(), group.kind(), type, text, control, directive, by);
    }
    return new Written(author, sign(author, node, ts, content));
  }

  private Directive directive(long ts) {
    return switch (random.nextInt(8)) {
      case 0 -> Directive.to(Stream.generate(() -> anybody().address()).limit(3).toList());
      case 1 -> Directive.until(ts + random.nextInt(MOST_LIFE_MILLIS));
      case 2 ->
          Directive.to(List.of(anybody().address()))
              .withUntil(ts + random.nextInt(MOST_LIFE_MILLIS));
      default -> Directive.NONE;
    };
  }

  /// Names one of the latest messages, which may be on its way, and any other, whoever wrote it.
  private Written delete(NodeId node, long ts) {
    Written own = written.get(Math.max(0, written.size() - 1 - random.nextInt(20)));
    Message target = own.message();
    Hash other = written.get(random.nextInt(written.size())).message().key();
    Directive erases = Directive.erases(List.of(target.key(), other));
    Function<Signed, Message> content =
        by ->
            Message.checked(
                target.chat(),
                target.kind(),
                target.peer(),
                13,
                new byte[0],
                Bytes.EMPTY,
                erases,
                by);
    return new Written(own.author(), sign(own.author(), node, ts, content));
  }

  /// Picks a chat for a file, and returns what makes its records of any size.
  BiFunction<Long, Signed, FileRecord> fileTo(Hash file) {
    if (groups.isEmpty() || random.nextInt(3) > 0) {
      SimUser peer = anybody();
      return (size, by) -> FileRecord.dialog(peer.address(), file, size, by);
    }
    Group group = anyGroup();
    return (size, by) -> FileRecord.group(group.chat(), group.kind(), file, size, by);
  }

  private SignedRecord identity(NodeId node, long ts) {
    Bytes blob = bytes(Limits.SMALL_BLOB_BYTES);
    return sign(anybody(), node, ts, by -> Identity.of(blob, by));
  }

  private int mostText() {
    return large && random.nextBoolean() ? Limits.TEXT_BYTES - 20 : MOST_TEXT;
  }

  private SignedRecord create(NodeId node, long ts) {
    SimUser creator = anybody();
    Bytes nonce = Bytes.of(drawn(Limits.NONCE_BYTES));
    ChatKind kind = random.nextInt(3) == 0 ? ChatKind.CHANNEL : ChatKind.GROUP;
    Group group = new Group(Ids.groupChat(creator.address(), kind, nonce), kind, creator);
    groups.add(group);
    String title = "group " + groups.size();
    Terms terms = random.nextBoolean() ? Terms.NONE : Terms.NONE.with(Term.RESPONSES);
    return sign(
        creator,
        node,
        ts,
        by ->
            MemberOp.of(
                group.chat(),
                by.author(),
                OpType.CREATE,
                Role.ADMIN,
                kind,
                nonce,
                title,
                List.of(),
                terms,
                by));
  }

  /// Mostly by the creator, who is an admin until somebody removes it.
  private SignedRecord change(NodeId node, long ts, Function<Hash, List<Hash>> heads) {
    Group group = anyGroup();
    List<Hash> prev = heads.apply(group.chat());
    if (prev.isEmpty()) {
      return message(node, ts);
    }
    SimUser author = random.nextInt(3) == 0 ? anybody() : group.creator();
    SimUser target = random.nextInt(8) == 0 ? author : anybody();
    int choice = random.nextInt(10);
    OpType type = choice < 5 ? OpType.ADD : choice < 9 ? OpType.REMOVE : OpType.SET_TITLE;
    Role role = type == OpType.ADD && random.nextInt(3) == 0 ? Role.ADMIN : Role.MEMBER;
    String title = type == OpType.SET_TITLE ? "title " + said++ : "";
    return sign(
        author,
        node,
        ts,
        by ->
            MemberOp.of(
                group.chat(),
                target.address(),
                type,
                role,
                group.kind(),
                Bytes.EMPTY,
                title,
                prev,
                by));
  }

  private SignedRecord read(NodeId node, long ts) {
    SimUser reader = anybody();
    Hash chat =
        random.nextBoolean()
            ? anyGroup().chat()
            : Ids.dmChat(reader.address(), anybody().address());
    long position = Math.max(0, ts - random.nextInt(60_000)) << 16;
    return sign(reader, node, ts, signed -> ReadMark.of(chat, position, signed));
  }

  private <R extends SignedRecord> R sign(
      SimUser author, NodeId node, long ts, Function<Signed, R> content) {
    return authorship.note(author.sign(node, ts, content));
  }

  /// Lets a further user write from now on.
  SimUser add(SimUser user) {
    users.add(user);
    return user;
  }

  /// Lets them write and sign ops in somebody else's group.
  void know(MemberOp op) {
    if (op.kind() != ChatKind.NETWORK) {
      groups.add(new Group(op.chat(), op.kind(), anybody()));
    }
  }

  List<SimUser> first(int count) {
    return List.copyOf(users.subList(0, count));
  }

  SimUser anybody() {
    return users.get(random.nextInt(users.size()));
  }

  private Group anyGroup() {
    return groups.get(random.nextInt(groups.size()));
  }

  private Bytes bytes(int most) {
    return Bytes.of(drawn(1 + random.nextInt(most)));
  }

  private byte[] drawn(int length) {
    byte[] drawn = new byte[length];
    random.nextBytes(drawn);
    return drawn;
  }
}
