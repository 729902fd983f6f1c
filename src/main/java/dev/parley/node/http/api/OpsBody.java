package dev.parley.node.http.api;

import dev.parley.base.MalformedException;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.codec.JsonReader;
import dev.parley.protocol.json.SubmittedOpJson;
import dev.parley.protocol.records.MemberOp;
import java.util.ArrayList;
import java.util.List;

/// Reads `{ops: […], undo?}`, where each op is a [SubmittedOpJson].
public final class OpsBody {

  public static final int MAX_OPS = 100;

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

  /// Parses a body. The ops are well-formed, but their signatures are not verified yet.
  public static OpsBody read(byte[] body, Hash chat, Address author, NodeId node) {
    OpsBody parser = new OpsBody(chat, author, node);
    try (JsonReader in = JsonReader.open(body, HttpError::invalid)) {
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

  /// Whether the ops deliberately undo changes that the author has seen.
  public boolean undo() {
    return undo;
  }

  private void readOp(JsonReader in) {
    try {
      ops.add(SubmittedOpJson.read(in, chat, author, node));
    } catch (MalformedException malformed) {
      if ("chat_id".equals(malformed.field())) {
        throw HttpError.because(ErrorCode.USER_MISMATCH, "chat_id " + malformed.reason());
      }
      throw HttpError.invalid(in.path(String.valueOf(malformed.field())), malformed.reason());
    }
  }
}
