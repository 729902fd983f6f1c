package dev.parley.client.files;

import dev.parley.base.MalformedException;
import dev.parley.client.ApiException;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.http.JsonFields;
import dev.parley.client.http.SignedRequests;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.BitSet;
import java.util.concurrent.Callable;

/// The HTTP requests for one file. Responses are verified against the file id.
record FileRequests(ParleyClientImpl client, Recipient chat, Address author, Hash id) {

  /// The upload state at a node: whether it has the piece list, and which pieces are missing.
  record State(boolean hasList, BitSet missing) {

    static State empty(int pieces) {
      BitSet all = new BitSet(pieces);
      all.set(0, pieces);
      return new State(false, all);
    }
  }

  static boolean isRefusal(Throwable failure, String code) {
    return failure instanceof ApiException refusal && refusal.code().equals(code);
  }

  /// Runs work that blocks, and reports a failure of the disk as unchecked.
  static <T> Future<T> compute(ParleyClientImpl client, Callable<T> work) {
    return client.compute(unchecked(work));
  }

  static <T> Callable<T> unchecked(Callable<T> work) {
    return () -> {
      try {
        return work.call();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    };
  }

  /// Writes the file record. That is safe to repeat, so a lost response is reported as an ordinary
  /// failure.
  Future<Void> announce(long size) {
    return client
        .putFile(chat, id, size)
        .recover(failure ->
            Future.failedFuture(
                failure instanceof UnconfirmedException ? failure.getCause() : failure))
        .mapEmpty();
  }

  Future<Void> withdraw() {
    return announce(0);
  }

  Future<State> state(int pieces) {
    return requests().get(path(), json -> state(json, pieces));
  }

  private static State state(JsonObject json, int pieces) {
    BitSet missing = new BitSet(pieces);
    for (JsonArray range : JsonFields.list(json, "missing", JsonArray.class)) {
      if (range.size() != 2 || range.stream().anyMatch(bound -> !(bound instanceof Number))) {
        throw new MalformedException("missing", "must be pairs of numbers");
      }
      int from = range.getInteger(0);
      int to = range.getInteger(1);
      if (from < 0 || from > to || to > pieces) {
        throw new MalformedException("missing", "names pieces that the file does not have");
      }
      missing.set(from, to);
    }
    return new State(JsonFields.flag(json, "has_list"), missing);
  }

  Future<Void> putList(PieceList list) {
    return requests().putBytes(path() + "/list", list.bytes());
  }

  Future<Void> putPiece(int index, byte[] piece) {
    return requests().putBytes(path() + "/pieces/" + index, piece);
  }

  Future<PieceList> list() {
    return requests()
        .getBytes(path() + "/list", list -> new PieceList(list).fileId().equals(id))
        .map(PieceList::new);
  }

  /// Fetches a piece, and verifies it against the piece list. Decryption alone would not
  /// authenticate it, since every reader has the key.
  Future<byte[]> piece(PieceList list, int index) {
    return requests().getBytes(path() + "/pieces/" + index, piece -> list.has(index, piece));
  }

  SignedRequests requests() {
    return client.requests();
  }

  private String path() {
    return "/files/" + author + "/" + id;
  }
}
