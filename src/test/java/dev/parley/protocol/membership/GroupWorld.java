package dev.parley.protocol.membership;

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
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.RandomRecords;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/// A random history of one group: honest users at nodes that are parted now and then and whose
/// clocks differ, and hostile ones who sign anything, with any past and date, and hold it back.
public final class GroupWorld {

  private static final NodeId NODE = new RandomRecords(0).peerId();
  private static final Signature SIGNATURE = new RandomRecords(0).signature();
  private static final int ADMINS = 45;

  private final Random random;
  private final Bytes nonce;
  private final ChatKind kind;
  private final Terms createTerms;

  /// The keys that are mostly links and nodes; empty in a history without these roles.
  private final List<Address> limited = new ArrayList<>();

  private final List<Address> users = new ArrayList<>();
  private final List<Address> hostile = new ArrayList<>();
  private final List<Node> nodes = new ArrayList<>();
  private final List<MemberOp> ops = new ArrayList<>();
  private final long start;
  private long now;
  private long lastTs;

  private static final class Node {
    final Set<MemberOp> known = new HashSet<>();
    final long skew;
    long clock;

    Node(long skew) {
      this.skew = skew;
    }
  }

  /// @param start the time at which it begins, in milliseconds
  /// @param steps how often something happens
  public GroupWorld(long seed, long start, int steps) {
    this(seed, start, steps, false);
  }

  /// A history with links too: of a closed group, a listed group, or a roster with nodes.
  public static GroupWorld withLinks(long seed, long start, int steps) {
    return new GroupWorld(seed, start, steps, true);
  }

  private GroupWorld(long seed, long start, int steps, boolean hasLinks) {
    random = new Random(seed);
    createTerms = hasLinks && seed % 4 == 2 ? Terms.NONE.with(Term.LISTED) : Terms.NONE;
    kind = hasLinks && seed % 2 != 0 ? ChatKind.NETWORK : ChatKind.GROUP;
    nonce = Bytes.of(ByteBuffer.allocate(Limits.NONCE_BYTES).putLong(seed).array());
    this.start = start;
    now = start;
    for (int i = 3 + random.nextInt(5); i > 0; i--) {
      users.add(user(users.size()));
    }
    while (hasLinks && limited.size() < 4) {
      limited.add(user(100 + limited.size()));
    }
    limited.stream().filter(_ -> chance(40)).forEach(hostile::add);
    users.stream().skip(1).filter(_ -> chance(35)).forEach(hostile::add);
    for (int i = 2 + random.nextInt(3); i > 0; i--) {
      nodes.add(new Node(random.nextInt(60) - 30));
    }
    create("tea");
    List<MemberOp> withheld = new ArrayList<>();
    boolean parted = false;
    for (int i = 0; i < steps; i++) {
      now += random.nextInt(40);
      parted ^= chance(8);
      if (chance(1)) {
        create("tea, again");
      }
      if (chance(45)) {
        exchange(parted);
      } else if (!hostile.isEmpty() && chance(30)) {
        MemberOp op = anything(pick(hostile));
        if (chance(40)) {
          pick(nodes).known.add(op);
        } else if (chance(20)) {
          withheld.add(op);
        }
      } else if (hasLinks && chance(65)) {
        actOnLinks(pick(nodes));
      } else {
        act(pick(nodes));
      }
    }
    ops.removeAll(withheld);
  }

  /// A user who is the same in every history.
  public static Address user(int number) {
    byte[] value = new byte[Address.LENGTH];
    value[0] = (byte) (number + 1);
    return Address.of(value);
  }

  public Hash chat() {
    return Ids.groupChat(user(0), kind, nonce);
  }

  public List<Address> users() {
    return users;
  }

  public Address creator() {
    return users.getFirst();
  }

  /// All that was signed and not withheld for good, in the order of signing.
  public List<MemberOp> ops() {
    return new ArrayList<>(ops);
  }

  public List<MemberOp> shuffled() {
    List<MemberOp> shuffled = ops();
    Collections.shuffle(shuffled, random);
    return shuffled;
  }

  public <T> T pick(List<T> list) {
    return list.get(random.nextInt(list.size()));
  }

  /// Some ops by `authors` that build on each other and on the history in any way.
  public List<MemberOp> barrage(List<Address> authors) {
    List<MemberOp> barrage = new ArrayList<>();
    for (int i = 1 + random.nextInt(8); i > 0; i--) {
      barrage.add(anything(pick(authors)));
    }
    ops.removeAll(barrage);
    return barrage;
  }

  /// An op by `author` that names `prev`.
  public MemberOp sign(
      Address author, OpType type, Address target, Role role, String title, Set<Hash> prev) {
    return sign(author, type, target, role, title, prev, now);
  }

  private MemberOp sign(
      Address author,
      OpType type,
      Address target,
      Role role,
      String title,
      Set<Hash> prev,
      long ms) {
    lastTs = Math.max(lastTs + 1, ms);
    Signed signed = new Signed(author, lastTs, NODE, SigningString.PLAIN, SIGNATURE, Hlc.of(ms, 0));
    return type == OpType.CREATE
        ? MemberOp.of(
            chat(), author, type, role, kind, nonce, title, List.of(), createTerms, signed)
        : MemberOp.of(
            chat(),
            target,
            type,
            role,
            kind,
            Bytes.EMPTY,
            title,
            prev.stream().sorted().limit(Limits.PREV_OPS).toList(),
            type == OpType.ADD && role == Role.INVITATION ? anyTerms() : Terms.NONE,
            signed);
  }

  private Terms anyTerms() {
    Terms terms = chance(25) ? Terms.NONE.with(Term.FOR_NODES) : Terms.NONE;
    return chance(40) ? terms.with(Term.INVITER, pick(users)) : terms;
  }

  private Address anyKey() {
    return !limited.isEmpty() && chance(40) ? pick(limited) : pick(users);
  }

  /// An admin makes or revokes a link or a node, or one of these signs what its role allows.
  private void actOnLinks(Node node) {
    GroupState state = GroupState.of(node.known);
    List<Address> admins = users.stream().filter(user -> state.membership(user).isAdmin()).toList();
    List<LimitedAdd> adds = List.copyOf(state.limited().values());
    if (!adds.isEmpty() && chance(55)) {
      LimitedAdd add = pick(adds);
      Role role =
          add.role() == Role.NODE ? Role.INVITATION : add.forNodes() ? Role.NODE : Role.MEMBER;
      MemberOp op =
          chance(10)
              ? sign(add.key(), OpType.REMOVE, add.key(), add.role(), "", Set.of(add.id()))
              : sign(
                  add.key(),
                  OpType.ADD,
                  role == Role.MEMBER ? pick(users) : pick(limited),
                  role,
                  "",
                  Set.of(add.id()));
      ops.add(op);
      node.known.add(op);
    } else if (!admins.isEmpty()) {
      Role role = chance(70) ? Role.INVITATION : Role.NODE;
      act(
          node,
          state,
          pick(admins),
          chance(70) ? OpType.ADD : OpType.REMOVE,
          chance(85) ? pick(limited) : pick(users),
          role);
    }
  }

  private void create(String title) {
    MemberOp op = sign(creator(), OpType.CREATE, creator(), Role.ADMIN, title, Set.of());
    ops.add(op);
    pick(nodes).known.add(op);
  }

  private void exchange(boolean parted) {
    Node from = pick(nodes);
    Node to = pick(nodes);
    if (!parted || (from == nodes.getFirst()) == (to == nodes.getFirst())) {
      to.known.addAll(from.known);
      to.clock = Math.max(to.clock, from.clock);
    }
  }

  private MemberOp anything(Address author) {
    Set<Hash> prev = new HashSet<>();
    for (int i = 1 + random.nextInt(3); i > 0; i--) {
      int newest = Math.max(0, ops.size() - 1 - random.nextInt(4));
      prev.add((chance(50) ? pick(ops) : ops.get(newest)).key());
    }
    List<MemberOp> own =
        ops.stream().filter(op -> op.role().isLimited() && op.target().equals(author)).toList();
    if (!own.isEmpty() && chance(70)) {
      prev = Set.of(pick(own).key());
    }
    Address target = chance(25) ? author : anyKey();
    OpType type =
        pick(List.of(OpType.ADD, OpType.ADD, OpType.REMOVE, OpType.REMOVE, OpType.SET_TITLE));
    String title = type == OpType.SET_TITLE ? "hostile " + ops.size() : "";
    long ms = start + random.nextInt((int) (now - start) + 1);
    Role role = chance(50) ? Role.ADMIN : Role.MEMBER;
    if (!limited.isEmpty() && type != OpType.SET_TITLE && chance(40)) {
      role = chance(60) ? Role.INVITATION : Role.NODE;
    }
    MemberOp op = sign(author, type, target, role, title, prev, ms);
    ops.add(op);
    return op;
  }

  /// An honest user does something that has an effect in the eyes of his node.
  private void act(Node node) {
    GroupState state = GroupState.of(node.known);
    List<Address> able = users.stream().filter(user -> state.membership(user).isMember()).toList();
    if (able.isEmpty()) {
      return;
    }
    Address user = pick(able);
    boolean admin = state.membership(user).isAdmin();
    Address other = pick(users);
    if (chance(admin ? 3 : 15)) {
      act(node, state, user, OpType.REMOVE, user, Role.MEMBER);
    } else if (admin && chance(2)) {
      act(node, state, user, OpType.ADD, user, Role.MEMBER);
    } else if (admin && !other.equals(user)) {
      Membership its = state.membership(other);
      if (its.isMember() && chance(60)) {
        OpType type = its.isAdmin() && chance(25) ? OpType.ADD : OpType.REMOVE;
        act(node, state, user, type, other, Role.MEMBER);
      } else if (chance(12)) {
        act(node, state, user, OpType.SET_TITLE, user, Role.MEMBER);
      } else {
        act(node, state, user, OpType.ADD, other, chance(ADMINS) ? Role.ADMIN : Role.MEMBER);
      }
    }
  }

  private void act(
      Node node, GroupState state, Address user, OpType type, Address target, Role role) {
    Set<Hash> prev = new TreeSet<>(state.heads());
    if (!limited.isEmpty() && chance(70)) {
      state.limitedOps().stream().sorted().filter(_ -> chance(85)).limit(8).forEach(prev::add);
    }
    // Some nodes tell their clients of old heads.
    if (chance(3)) {
      prev = new TreeSet<>(Set.of(pick(List.copyOf(node.known)).key()));
    }
    node.clock = Math.max(node.clock + 1, now + node.skew);
    String title = type == OpType.SET_TITLE && chance(90) ? "title " + ops.size() : "";
    MemberOp op = sign(user, type, target, role, title, prev, node.clock);
    ops.add(op);
    node.known.add(op);
  }

  private boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }
}
