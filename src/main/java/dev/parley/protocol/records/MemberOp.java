package dev.parley.protocol.records;

import dev.parley.base.MalformedException;
import dev.parley.base.Utf8;
import dev.parley.protocol.Address;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.GroupState;
import java.nio.ByteBuffer;
import java.util.List;

/// One operation on a group or channel. Any well-formed op is stored; [GroupState] decides whether
/// it is authorized.
///
/// @param nonce an input of the chat id in a Create; empty in all other ops
/// @param title of a Create or SetTitle, empty otherwise
/// @param prev the newest ops that the author had seen, in ascending order; empty in a Create
/// @param terms further items, such as the expiry of an invitation
public record MemberOp(
    Hash chat,
    Address target,
    OpType type,
    Role role,
    ChatKind kind,
    Bytes nonce,
    String title,
    List<Hash> prev,
    Terms terms,
    Signed signed,
    Hash digest,
    Hash key)
    implements SignedRecord {

  private static final byte[] NO_NONCE = new byte[Limits.NONCE_BYTES];

  public static MemberOp of(
      Hash chat,
      Address target,
      OpType type,
      Role role,
      ChatKind kind,
      Bytes nonce,
      String title,
      List<Hash> prev,
      Signed signed) {
    return of(chat, target, type, role, kind, nonce, title, prev, Terms.NONE, signed);
  }

  /// Checks the parts and derives digest and id.
  public static MemberOp of(
      Hash chat,
      Address target,
      OpType type,
      Role role,
      ChatKind kind,
      Bytes nonce,
      String title,
      List<Hash> prev,
      Terms terms,
      Signed signed) {
    byte[] titleUtf8 = Utf8.encode(title, "title");
    check(type, kind, nonce, titleUtf8);
    checkPrev(type, prev);
    checkTarget(type, role, target, signed.author());
    checkTerms(type, terms);
    if (type == OpType.CREATE) {
      checkCreator(chat, target, kind, nonce, signed.author());
    }
    Hash digest =
        Hash.of(
            Blake3.hash(content(chat, target, type, role, kind, nonce, titleUtf8, prev, terms)));
    Hash id = Ids.op(signed.author(), signed.originTs(), digest);
    return new MemberOp(
        chat, target, type, role, kind, nonce, title, List.copyOf(prev), terms, signed, digest, id);
  }

  /// The op that creates a group or channel. The chat id derives from it.
  public static MemberOp create(ChatKind kind, Bytes nonce, String title, Signed signed) {
    Address creator = signed.author();
    Hash chat = Ids.groupChat(creator, kind, nonce);
    return of(chat, creator, OpType.CREATE, Role.ADMIN, kind, nonce, title, List.of(), signed);
  }

  private static void check(OpType type, ChatKind kind, Bytes nonce, byte[] title) {
    if (kind == ChatKind.DM) {
      throw new MalformedException("kind", "must be 1 (group), 2 (channel) or 3 (network)");
    }
    if (nonce.length() != (type == OpType.CREATE ? Limits.NONCE_BYTES : 0)) {
      throw new MalformedException("nonce", "must be 16 bytes in a create and absent elsewhere");
    }
    if (title.length > Limits.TITLE_BYTES) {
      throw new MalformedException(
          "title", "must be at most " + Limits.TITLE_BYTES + " bytes of UTF-8");
    }
    if (title.length > 0 && type != OpType.CREATE && type != OpType.SET_TITLE) {
      throw new MalformedException("title", "belongs to create and set_title only");
    }
  }

  private static void checkPrev(OpType type, List<Hash> prev) {
    if (type == OpType.CREATE ? !prev.isEmpty() : prev.isEmpty() || prev.size() > Limits.PREV_OPS) {
      throw new MalformedException(
          "prev", "must have 1 to " + Limits.PREV_OPS + " op ids, and be absent in a create");
    }
    for (int i = 1; i < prev.size(); i++) {
      if (prev.get(i - 1).compareTo(prev.get(i)) >= 0) {
        throw new MalformedException("prev", "must be in ascending order, without repetition");
      }
    }
  }

  private static void checkTarget(OpType type, Role role, Address target, Address author) {
    if (role.isLimited() && type != OpType.ADD && type != OpType.REMOVE) {
      throw new MalformedException("role", "can be " + role + " only in an add or a remove");
    }
    if ((type == OpType.CONFIGURE || type == OpType.PURGE) && !target.equals(author)) {
      throw new MalformedException("target", "must be the author of a " + type);
    }
  }

  private static void checkTerms(OpType type, Terms terms) {
    boolean hasTitle = type == OpType.CREATE || type == OpType.SET_TITLE;
    int max = hasTitle ? Limits.TITLE_TERMS_BYTES : Limits.TERMS_BYTES;
    if (terms.bytes().length() > max) {
      throw new MalformedException("terms", "must be at most " + max + " bytes");
    }
  }

  private static void checkCreator(
      Hash chat, Address target, ChatKind kind, Bytes nonce, Address author) {
    if (!target.equals(author)) {
      throw new MalformedException("target", "must be the author of a create");
    }
    if (!chat.equals(Ids.groupChat(author, kind, nonce))) {
      throw new MalformedException(
          "chat_id", "must derive from the creator, the kind and the nonce");
    }
  }

  private static byte[] content(
      Hash chat,
      Address target,
      OpType type,
      Role role,
      ChatKind kind,
      Bytes nonce,
      byte[] title,
      List<Hash> prev,
      Terms terms) {
    int fixed = Hash.LENGTH + Address.LENGTH + 3 + Limits.NONCE_BYTES + 4 + 1;
    ByteBuffer content =
        ByteBuffer.allocate(
            fixed + title.length + prev.size() * Hash.LENGTH + terms.bytes().length());
    content.put(chat.view()).put(target.view());
    content.put((byte) type.ordinal()).put((byte) role.ordinal()).put((byte) kind.ordinal());
    content.put(nonce.isEmpty() ? NO_NONCE : nonce.view());
    content.putInt(title.length).put(title).put((byte) prev.size());
    prev.forEach(op -> content.put(op.view()));
    content.put(terms.bytes().view());
    return content.array();
  }

  @Override
  public byte[] content() {
    return content(chat, target, type, role, kind, nonce, Utf8.encode(title, "title"), prev, terms);
  }

  @Override
  public boolean isAtLeastAsNewAs(SignedRecord other) {
    return true; // The key is a hash of the content.
  }

  @Override
  public int contentBytes() {
    return terms.bytes().length();
  }

  @Override
  public Domain domain() {
    return Domain.MEMBERS;
  }

  @Override
  public MemberOp withHlc(long hlc) {
    return signed(signed.withHlc(hlc));
  }

  /// A copy with another signature of the same author at the same time, and so with the same id.
  public MemberOp signed(Signed again) {
    return new MemberOp(
        chat, target, type, role, kind, nonce, title, prev, terms, again, digest, key);
  }

  /// Whether the author leaves: a Remove whose target is its author.
  public boolean isLeave() {
    return type == OpType.REMOVE && !role.isLimited() && target.equals(author());
  }
}
