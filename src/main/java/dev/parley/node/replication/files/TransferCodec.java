package dev.parley.node.replication.files;

import dev.parley.base.MalformedException;
import dev.parley.node.bus.files.FileRequest;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.Pieces;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The messages of the file protocol. The response to a `Get` is just the bytes, or empty.
final class TransferCodec {

  static final String PROTOCOL = "/parley/files/1.0.0";

  /// The maximum number of files in one `Have`.
  static final int MAX_FILES = 64;

  private static final int REF_BYTES = Address.LENGTH + Hash.LENGTH;

  static final int MAX_REQUEST_BYTES = 1 + MAX_FILES * REF_BYTES;

  /// The maximum response size: one piece, which is also the size of the longest piece list.
  static final int MAX_ANSWER_BYTES = Pieces.PIECE_BYTES;

  private static final byte HAVE = 0;
  private static final byte LIST = 1;
  private static final byte PIECE = 2;

  private TransferCodec() {}

  static byte[] encode(TransferRequest request) {
    return switch (request) {
      case TransferRequest.Have(var refs) -> {
        ByteBuffer out = ByteBuffer.allocate(1 + refs.size() * REF_BYTES).put(HAVE);
        refs.forEach(ref -> put(out, ref));
        yield out.array();
      }
      case TransferRequest.Get(var ref, int index) when index == FileRequest.LIST ->
          put(ByteBuffer.allocate(1 + REF_BYTES).put(LIST), ref).array();
      case TransferRequest.Get(var ref, int index) -> {
        ByteBuffer out = ByteBuffer.allocate(1 + REF_BYTES + Integer.BYTES).put(PIECE);
        yield put(out, ref).putInt(index).array();
      }
    };
  }

  private static ByteBuffer put(ByteBuffer out, FileRef ref) {
    return out.put(ref.author().view()).put(ref.id().view());
  }

  static TransferRequest decodeRequest(byte[] encoded) {
    ByteBuffer in = ByteBuffer.wrap(encoded);
    try {
      TransferRequest request =
          switch (in.get()) {
            case HAVE -> new TransferRequest.Have(refs(in));
            case LIST -> new TransferRequest.Get(ref(in), FileRequest.LIST);
            case PIECE -> new TransferRequest.Get(ref(in), index(in));
            default -> throw new MalformedException("a request has an unknown type");
          };
      requireEnd(in);
      return request;
    } catch (BufferUnderflowException _) {
      throw new MalformedException("a request is truncated");
    }
  }

  private static List<FileRef> refs(ByteBuffer in) {
    List<FileRef> refs = new ArrayList<>();
    do {
      refs.add(ref(in));
    } while (in.hasRemaining() && refs.size() < MAX_FILES);
    return refs;
  }

  private static FileRef ref(ByteBuffer in) {
    return new FileRef(Address.of(bytes(in, Address.LENGTH)), Hash.of(bytes(in, Hash.LENGTH)));
  }

  private static int index(ByteBuffer in) {
    int index = in.getInt();
    if (index < 0 || index >= Pieces.MAX_PIECES) {
      throw new MalformedException("no file has a piece of that index");
    }
    return index;
  }

  /// The response to a `Have`.
  ///
  /// @param held for each file the indexes of the stored pieces; null without its list
  static byte[] encodeHeld(List<@Nullable BitSet> held) {
    List<byte[]> bits = held.stream().map(one -> one == null ? null : one.toByteArray()).toList();
    int length = bits.stream().mapToInt(one -> one == null ? 1 : 3 + one.length).sum();
    ByteBuffer out = ByteBuffer.allocate(length);
    for (byte[] one : bits) {
      if (one == null) {
        out.put((byte) 0);
      } else {
        out.put((byte) 1).putShort((short) one.length).put(one);
      }
    }
    return out.array();
  }

  static List<@Nullable BitSet> decodeHeld(byte[] encoded, int files) {
    ByteBuffer in = ByteBuffer.wrap(encoded);
    List<BitSet> held = new ArrayList<>();
    try {
      while (held.size() < files) {
        held.add(held(in));
      }
    } catch (BufferUnderflowException _) {
      throw new MalformedException("a response is truncated");
    }
    requireEnd(in);
    return held;
  }

  private static @Nullable BitSet held(ByteBuffer in) {
    byte hasList = in.get();
    if (hasList == 0) {
      return null;
    }
    int length = Short.toUnsignedInt(in.getShort());
    if (hasList != 1 || length > Pieces.MAX_PIECES / Byte.SIZE) {
      throw new MalformedException("a response describes no file");
    }
    return BitSet.valueOf(bytes(in, length));
  }

  private static byte[] bytes(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  private static void requireEnd(ByteBuffer in) {
    if (in.hasRemaining()) {
      throw new MalformedException("a message is too long");
    }
  }
}
