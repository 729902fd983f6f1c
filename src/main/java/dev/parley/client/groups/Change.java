package dev.parley.client.groups;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The content of an op, before its parents are chosen and it is signed.
///
/// @param target null for the op's author
/// @param needsOwnTime whether the op ends a role or erases data, so that a node must not date it
public record Change(
    OpType type,
    @Nullable Address target,
    Role role,
    String title,
    Terms terms,
    boolean needsOwnTime) {

  public static Change add(Address target, Role role) {
    return new Change(OpType.ADD, target, role, "", Terms.NONE, false);
  }

  /// Creates the add that makes an admin an ordinary member.
  public static Change demote(Address admin) {
    return new Change(OpType.ADD, admin, Role.MEMBER, "", Terms.NONE, true);
  }

  /// Creates a removal. With [Role#MEMBER] it also removes an admin.
  public static Change remove(Address target, Role role) {
    return new Change(OpType.REMOVE, target, role, "", Terms.NONE, true);
  }

  /// Creates the removal of a link that the user turns off. A link ends by ancestry, so the op's
  /// date hides nothing, and any clock will do.
  public static Change turnOff(Address link) {
    return new Change(OpType.REMOVE, link, Role.INVITATION, "", Terms.NONE, false);
  }

  public static Change title(String title) {
    return new Change(OpType.SET_TITLE, null, Role.MEMBER, title, Terms.NONE, false);
  }

  /// Creates a no-op set_title, which repeats the title and terms of the current title op. It omits
  /// the timer and the history setting: they stay in effect anyway, and repeating them could undo a
  /// concurrent change.
  public static Change sameTitle(MemberOp titled) {
    return title(titled.title())
        .withTerms(
            Stream.of(Term.TIMER, Term.HISTORY, Term.RESPONSES, Term.LISTED, Term.INVITER)
                .reduce(titled.terms(), Terms::without, (_, other) -> other));
  }

  public Change withTitle(String newTitle) {
    return new Change(type, target, role, newTitle, terms, needsOwnTime);
  }

  public Change withTerms(Terms newTerms) {
    return new Change(type, target, role, title, newTerms, needsOwnTime);
  }

  /// Creates the add of a link. One that replaces a key dates its retirement.
  public static Change invite(Address link, Terms terms) {
    return new Change(OpType.ADD, link, Role.INVITATION, "", terms, terms.has(Term.REPLACES));
  }

  public static Change configure(Terms terms) {
    return new Change(OpType.CONFIGURE, null, Role.MEMBER, "", terms, false);
  }

  public static Change purge(Terms terms) {
    return new Change(OpType.PURGE, null, Role.MEMBER, "", terms, true);
  }

  /// Whether this change removes a user, or takes away their admin role.
  boolean demotes(Address user) {
    return user.equals(target) && role == Role.MEMBER;
  }

  public MemberOp toOp(Hash chat, ChatKind kind, Collection<Hash> prev, Signed signed) {
    Address whom = target == null ? signed.author() : target;
    List<Hash> ascending = List.copyOf(new TreeSet<>(prev));
    return MemberOp.of(chat, whom, type, role, kind, Bytes.EMPTY, title, ascending, terms, signed);
  }
}
