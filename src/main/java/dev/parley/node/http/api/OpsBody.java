package dev.parley.node.http.api;

import dev.parley.base.MalformedException;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.JsonReader;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.Signature;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Terms;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Reads {@code {ops: [{op, target, role?, kind, nonce?, title?, prev?, terms?, ts, sig,
 * sig_version?}…], undo?}}.
 */
public final class OpsBody {

  public static final int MAX_OPS = 100;

  public static final List<ChatKind> GROUP_KINDS =
      List.of(ChatKind.GROUP, ChatKind.CHANNEL, ChatKind.NETWORK);

  private final Hash chat;
  private final Address author;
  private final NodeId node;
  private final List<MemberOp> ops = new ArrayList<>();
  private boolean undo;

  private OpsBody(Hash chat, Address author, NodeId node) {
    this.chat = chat;
    this.author = author;
    this.node = node;
  }

  /** Parses a body. The ops are well-formed, but their signatures are not verified yet. */
  public static OpsBody read(byte[] body, Hash chat, Address author, NodeId node) {
    OpsBody parser = new OpsBody(chat, author, node);
    try (JsonReader in = JsonReader.open(body)) {
      for (String field = in.nextField(); field != null; field = in.nextField()) {
        switch (field) {
          case "ops" -> in.objects(MAX_OPS, () -> parser.readOp(in));
          case "undo" -> parser.undo = in.bool();
          default -> throw in.unknown();
        }
      }
    }
    if (parser.ops.isEmpty()) {
      throw HttpError.invalid("ops", "must have at least one entry");
    }
    return parser;
  }

  public List<MemberOp> ops() {
    return ops;
  }

  /** Whether the ops deliberately undo changes that the author has seen. */
  public boolean undo() {
    return undo;
  }

  private void readOp(JsonReader in) {
    OpType type = null;
    Address target = null;
    Role role = Role.MEMBER;
    ChatKind kind = null;
    Bytes nonce = Bytes.EMPTY;
    String title = "";
    List<Hash> prev = List.of();
    Terms terms = Terms.NONE;
    Long ts = null;
    Signature signature = null;
    int version = SigningString.PLAIN;
    for (String field = in.nextField(); field != null; field = in.nextField()) {
      switch (field) {
        case "op" -> type = in.oneOf(List.of(OpType.values()));
        case "target" -> target = in.parsed(Address::parse);
        case "role" -> role = in.oneOf(List.of(Role.values()));
        case "kind" -> kind = in.oneOf(GROUP_KINDS);
        case "nonce" -> nonce = nonce(in);
        case "title" -> title = in.string();
        case "prev" -> prev = in.strings(Limits.PREV_OPS, Hash::parse);
        case "terms" -> terms = terms(in);
        case "ts" -> ts = in.number(0, Long.MAX_VALUE);
        case "sig" -> signature = in.parsed(Signature::parse);
        case "sig_version" -> version = (int) in.number(1, 2);
        default -> throw in.unknown();
      }
    }
    in.required(type, "op");
    in.required(target, "target");
    in.required(kind, "kind");
    if ((type == OpType.CREATE || type == OpType.SET_TITLE) && !target.equals(author)) {
      throw HttpError.invalid(in.path("target"), "must be yourself in a " + type);
    }
    long time = in.required(ts, "ts");
    Signed signed = new Signed(author, time, node, version, in.required(signature, "sig"), 0);
    try {
      ops.add(MemberOp.of(chat, target, type, role, kind, nonce, title, prev, terms, signed));
    } catch (MalformedException malformed) {
      if ("chat_id".equals(malformed.field())) {
        throw HttpError.because(ErrorCode.USER_MISMATCH, "chat_id " + malformed.reason());
      }
      throw HttpError.invalid(in.path(String.valueOf(malformed.field())), malformed.reason());
    }
  }

  public static Terms terms(JsonReader in) {
    try {
      return new Terms(in.base64(Limits.TITLE_TERMS_BYTES));
    } catch (MalformedException malformed) {
      throw in.invalid(malformed.reason());
    }
  }

  public static Bytes nonce(JsonReader in) {
    String hex = in.string();
    if (hex.length() == 2 * Limits.NONCE_BYTES) {
      try {
        return Bytes.of(HexFormat.of().parseHex(hex));
      } catch (IllegalArgumentException notHex) {
        // Falls through to the validation error.
      }
    }
    throw in.invalid("must be " + 2 * Limits.NONCE_BYTES + " hex digits");
  }
}
