package dev.parley.protocol.records;

import com.fasterxml.jackson.core.io.SerializedString;
import dev.parley.base.MalformedException;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.Signature;
import dev.parley.protocol.codec.CborOutput;
import dev.parley.protocol.codec.CborReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/// Encodes and decodes records as CBOR, for gossip, sync and the fingerprint.
public final class RecordCodec {

  private static final Layout MESSAGE =
      new Layout(
          Field.MSG_ID,
          Field.CHAT_ID,
          Field.KIND,
          Field.PEER,
          Field.MSG_TYPE,
          Field.TEXT,
          Field.CONTROL,
          Field.TO,
          Field.ERASES,
          Field.UNTIL);
  private static final Layout MEMBER =
      new Layout(
          Field.CHAT_ID,
          Field.TARGET,
          Field.OP_TYPE,
          Field.ROLE,
          Field.KIND,
          Field.NONCE,
          Field.TITLE,
          Field.PREV,
          Field.TERMS);
  private static final Layout IDENTITY = new Layout(Field.BLOB);
  private static final Layout READ = new Layout(Field.CHAT_ID, Field.POSITION);

  private static final Layout FILE =
      new Layout(Field.CHAT_ID, Field.KIND, Field.PEER, Field.FILE_ID, Field.SIZE);

  private RecordCodec() {}

  /// The canonical encoding.
  public static byte[] encode(SignedRecord record) {
    return switch (record.domain()) {
      case MESSAGES -> encodeMessage((Message) record);
      case MEMBERS -> encodeMember((MemberOp) record);
      case IDENTITY -> encodeIdentity((Identity) record);
      case READS -> encodeReadMark((ReadMark) record);
      case FILES -> encodeFile((FileRecord) record);
    };
  }

  private static byte[] encodeMessage(Message message) {
    Directive directive = message.directive();
    int entries = 11 + (message.peer() == null ? 0 : 1);
    entries += (message.control().isEmpty() ? 0 : 1) + (directive.isErasable() ? 0 : 1);
    entries += directive.until() == 0 ? 0 : 1;
    CborOutput out = new CborOutput(448 + message.contentBytes()).map(entries);
    out.key(Field.MSG_ID.key).bytes(message.key());
    out.key(Field.CHAT_ID.key).bytes(message.chat());
    out.key(Field.KIND.key).uint(message.kind().ordinal());
    if (message.peer() != null) {
      out.key(Field.PEER.key).bytes(message.peer());
    }
    out.key(Field.MSG_TYPE.key).uint(message.type());
    out.key(Field.TEXT.key).text(message.textUtf8());
    if (!message.control().isEmpty()) {
      out.key(Field.CONTROL.key).bytes(message.control());
    }
    if (directive.isAddressed()) {
      out.key(Field.TO.key).array(directive.to(), out::bytes);
    } else if (!directive.erases().isEmpty()) {
      out.key(Field.ERASES.key).array(directive.erases(), out::bytes);
    }
    if (directive.until() != 0) {
      out.key(Field.UNTIL.key).uint(directive.until());
    }
    return signed(out, message.signed());
  }

  private static byte[] encodeMember(MemberOp op) {
    int entries = 11;
    entries += (op.nonce().isEmpty() ? 0 : 1) + (op.title().isEmpty() ? 0 : 1);
    entries += (op.prev().isEmpty() ? 0 : 1) + (op.terms().isEmpty() ? 0 : 1);
    int strings = 3 * op.title().length() + (Hash.LENGTH + 2) * op.prev().size();
    CborOutput out = new CborOutput(352 + strings + op.terms().bytes().length()).map(entries);
    out.key(Field.CHAT_ID.key).bytes(op.chat());
    out.key(Field.TARGET.key).bytes(op.target());
    out.key(Field.OP_TYPE.key).uint(op.type().ordinal());
    out.key(Field.ROLE.key).uint(op.role().ordinal());
    out.key(Field.KIND.key).uint(op.kind().ordinal());
    if (!op.nonce().isEmpty()) {
      out.key(Field.NONCE.key).bytes(op.nonce());
    }
    if (!op.title().isEmpty()) {
      out.key(Field.TITLE.key).text(op.title());
    }
    if (!op.prev().isEmpty()) {
      out.key(Field.PREV.key).array(op.prev(), out::bytes);
    }
    if (!op.terms().isEmpty()) {
      out.key(Field.TERMS.key).bytes(op.terms().bytes());
    }
    return signed(out, op.signed());
  }

  private static byte[] encodeIdentity(Identity identity) {
    CborOutput out = new CborOutput(256 + identity.blob().length()).map(7);
    out.key(Field.BLOB.key).bytes(identity.blob());
    return signed(out, identity.signed());
  }

  private static byte[] encodeReadMark(ReadMark mark) {
    CborOutput out = new CborOutput(288).map(8);
    out.key(Field.CHAT_ID.key).bytes(mark.chat());
    out.key(Field.POSITION.key).uint(mark.position());
    return signed(out, mark.signed());
  }

  private static byte[] encodeFile(FileRecord file) {
    CborOutput out = new CborOutput(384).map(file.peer() == null ? 10 : 11);
    out.key(Field.CHAT_ID.key).bytes(file.chat());
    out.key(Field.KIND.key).uint(file.kind().ordinal());
    if (file.peer() != null) {
      out.key(Field.PEER.key).bytes(file.peer());
    }
    out.key(Field.FILE_ID.key).bytes(file.fileId());
    out.key(Field.SIZE.key).uint(file.size());
    return signed(out, file.signed());
  }

  /// Writes the six fields with which every record ends.
  private static byte[] signed(CborOutput out, Signed signed) {
    out.key(Field.AUTHOR.key).bytes(signed.author());
    out.key(Field.TS.key).uint(signed.originTs());
    out.key(Field.ORIGIN.key).bytes(signed.origin());
    out.key(Field.SV.key).uint(signed.version());
    out.key(Field.SIG.key).bytes(signed.requireSignature());
    return out.key(Field.HLC.key).uint(signed.hlc()).toArray();
  }

  /// Reads a record; throws if the encoding isn't canonical.
  public static SignedRecord decode(Domain domain, byte[] encoded) {
    CborReader in = new CborReader(encoded);
    SignedRecord record = read(domain, in);
    in.end();
    if (!Arrays.equals(encoded, encode(record))) {
      throw new MalformedException("cbor", "is not in canonical form");
    }
    return record;
  }

  /// Reads a record from gossip: fields may have any order, unknown ones are skipped.
  public static SignedRecord read(Domain domain, CborReader in) {
    return switch (domain) {
      case MESSAGES -> readMessage(new Values(in, MESSAGE));
      case MEMBERS -> readMember(new Values(in, MEMBER));
      case IDENTITY -> readIdentity(new Values(in, IDENTITY));
      case READS -> readReadMark(new Values(in, READ));
      case FILES -> readFile(new Values(in, FILE));
    };
  }

  private static Message readMessage(Values values) {
    Message message =
        Message.checked(
            Hash.of(values.array(Field.CHAT_ID)),
            ChatKind.of(values.small(Field.KIND)),
            values.has(Field.PEER) ? Address.of(values.array(Field.PEER)) : null,
            values.small(Field.MSG_TYPE),
            values.array(Field.TEXT),
            values.optional(Field.CONTROL),
            new Directive(
                values.list(Field.TO, Address::of),
                values.list(Field.ERASES, Hash::of),
                values.has(Field.UNTIL) ? values.uint(Field.UNTIL) : 0),
            values.signed());
    if (!Arrays.equals(values.array(Field.MSG_ID), message.key().view())) {
      throw new MalformedException("msg_id", "does not belong to the message");
    }
    return message;
  }

  private static MemberOp readMember(Values values) {
    return MemberOp.of(
        Hash.of(values.array(Field.CHAT_ID)),
        Address.of(values.array(Field.TARGET)),
        OpType.of(values.small(Field.OP_TYPE)),
        Role.of(values.small(Field.ROLE)),
        ChatKind.of(values.small(Field.KIND)),
        values.optional(Field.NONCE),
        new String(values.optional(Field.TITLE).view(), StandardCharsets.UTF_8),
        values.list(Field.PREV, Hash::of),
        values.has(Field.TERMS) ? new Terms(values.optional(Field.TERMS)) : Terms.NONE,
        values.signed());
  }

  private static Identity readIdentity(Values values) {
    return Identity.of(Bytes.of(values.array(Field.BLOB)), values.signed());
  }

  private static ReadMark readReadMark(Values values) {
    return ReadMark.of(
        Hash.of(values.array(Field.CHAT_ID)), values.uint(Field.POSITION), values.signed());
  }

  private static FileRecord readFile(Values values) {
    return FileRecord.of(
        Hash.of(values.array(Field.CHAT_ID)),
        ChatKind.of(values.small(Field.KIND)),
        values.has(Field.PEER) ? Address.of(values.array(Field.PEER)) : null,
        Hash.of(values.array(Field.FILE_ID)),
        values.uint(Field.SIZE),
        values.signed());
  }

  private enum Type {
    /// A number up to 255.
    SMALL,
    UINT,
    BYTES,
    TEXT,
    /// An array of ids or addresses.
    LIST
  }

  /// The fields of all records. The key of a field is its name in lower case.
  private enum Field {
    MSG_ID(Type.BYTES),
    CHAT_ID(Type.BYTES),
    KIND(Type.SMALL),
    PEER(Type.BYTES),
    MSG_TYPE(Type.SMALL),
    TEXT(Type.TEXT, Limits.TEXT_BYTES),
    CONTROL(Type.BYTES, Limits.CONTROL_BYTES),
    TO(Type.LIST, Limits.DIRECTIVE_ENTRIES),
    ERASES(Type.LIST, Limits.DIRECTIVE_ENTRIES),
    UNTIL(Type.UINT),
    TARGET(Type.BYTES),
    OP_TYPE(Type.SMALL),
    ROLE(Type.SMALL),
    NONCE(Type.BYTES),
    TITLE(Type.TEXT, Limits.TITLE_BYTES),
    PREV(Type.LIST, Limits.PREV_OPS),
    TERMS(Type.BYTES, Limits.TITLE_TERMS_BYTES),
    BLOB(Type.BYTES, Limits.BLOB_BYTES),
    POSITION(Type.UINT),
    FILE_ID(Type.BYTES),
    SIZE(Type.UINT),
    AUTHOR(Type.BYTES),
    TS(Type.UINT),
    ORIGIN(Type.BYTES),
    SV(Type.SMALL),
    SIG(Type.BYTES),
    HLC(Type.UINT);

    private static final int COUNT = values().length;
    private static final int SHORT_BYTES = 128;

    private final SerializedString key = new SerializedString(name().toLowerCase(Locale.ROOT));
    private final Type type;

    /// The maximum number of bytes of a string, or entries of a list.
    private final int max;

    /// Declares a field with the default length limit. The record validates the exact length.
    Field(Type type) {
      this(type, SHORT_BYTES);
    }

    Field(Type type, int max) {
      this.type = type;
      this.max = max;
    }
  }

  /// The fields of one kind of record, in canonical order.
  private static final class Layout {

    private final Field[] fields;
    private final byte[][] keys;

    Layout(Field... own) {
      List<Field> all = new ArrayList<>(List.of(own));
      all.addAll(EnumSet.range(Field.AUTHOR, Field.HLC));
      fields = all.toArray(new Field[0]);
      keys = new byte[fields.length][];
      for (int i = 0; i < fields.length; i++) {
        keys[i] = fields[i].key.asUnquotedUTF8();
      }
    }
  }

  private static final class Values {

    private final Object[] values = new Object[Field.COUNT];

    Values(CborReader in, Layout layout) {
      int entries = in.map();
      int hint = 0;
      for (int i = 0; i < entries; i++) {
        int index = in.key(layout.keys, hint);
        if (index < 0) {
          in.skip();
          continue;
        }
        Field field = layout.fields[index];
        if (has(field)) {
          throw new MalformedException(field.key.getValue(), "is there twice");
        }
        hint = index + 1;
        values[field.ordinal()] =
            switch (field.type) {
              case SMALL -> (long) in.uint(255);
              case UINT -> in.uint();
              case BYTES -> in.bytes(field.max);
              case TEXT -> in.textUtf8(field.max);
              case LIST -> readList(in, field);
            };
      }
    }

    private static byte[][] readList(CborReader in, Field field) {
      int count = in.array();
      if (count == 0 || count > field.max) {
        throw new MalformedException(
            field.key.getValue(), "must have 1 to " + field.max + " entries");
      }
      byte[][] entries = new byte[count][];
      for (int i = 0; i < count; i++) {
        entries[i] = in.bytes(Hash.LENGTH);
      }
      return entries;
    }

    boolean has(Field field) {
      return values[field.ordinal()] != null;
    }

    byte[] array(Field field) {
      return (byte[]) required(field);
    }

    Bytes optional(Field field) {
      return has(field) ? Bytes.of(array(field)) : Bytes.EMPTY;
    }

    <T> List<T> list(Field field, Function<byte[], T> read) {
      return has(field) ? Arrays.stream((byte[][]) required(field)).map(read).toList() : List.of();
    }

    long uint(Field field) {
      return (Long) required(field);
    }

    int small(Field field) {
      return (int) uint(field);
    }

    Signed signed() {
      return new Signed(
          Address.of(array(Field.AUTHOR)),
          uint(Field.TS),
          NodeId.of(array(Field.ORIGIN)),
          small(Field.SV),
          Signature.of(array(Field.SIG)),
          uint(Field.HLC));
    }

    private Object required(Field field) {
      if (!has(field)) {
        throw new MalformedException(field.key.getValue(), "is missing");
      }
      return values[field.ordinal()];
    }
  }
}
