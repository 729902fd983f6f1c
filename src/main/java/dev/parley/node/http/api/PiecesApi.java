package dev.parley.node.http.api;

import static dev.parley.node.bus.files.FileRequest.LIST;

import dev.parley.base.MalformedException;
import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.files.FileState;
import dev.parley.node.bus.files.FilesClient;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.Pieces;
import io.vertx.core.Future;
import java.util.BitSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/// The endpoints under `/files`, by which clients upload and download the bytes of files.
public final class PiecesApi {

  private static final Pattern INDEX = Pattern.compile("0|[1-9]\\d{0,3}");

  /// The maximum number of pieces that a file status request awaits from other nodes, sequentially.
  private static final int MAX_GATHERED = 32;

  /// The file and piece that a request path addresses.
  ///
  /// @param index the piece's index, or `LIST` if the path has none
  private record Target(FileRef ref, int index) {}

  private final ReaderClient reader;
  private final FilesClient files;
  private final boolean isBalanced;

  /// @param isBalanced whether a load balancer may have sent other parts of an upload to other
  ///   nodes
  public PiecesApi(ReaderClient reader, FilesClient files, boolean isBalanced) {
    this.isBalanced = isBalanced;
    this.reader = reader;
    this.files = files;
  }

  public void addTo(Handlers handlers) {
    handlers.onRequest(Endpoint.FILE_STATE, this::state);
    handlers.onRequest(Endpoint.READ_LIST, this::read);
    handlers.onRequest(Endpoint.READ_PIECE, this::read);
    handlers.onRequest(Endpoint.PUT_LIST, this::write);
    handlers.onRequest(Endpoint.PUT_PIECE, this::write);
  }

  private void state(AuthenticatedCall call) {
    withFile(
        call,
        target(call),
        file -> {
          boolean isUploader = file.ref().author().equals(call.user());
          call.then(
              gather(file, isBalanced && isUploader ? MAX_GATHERED : 0),
              state -> call.answer(200, json(file, state)));
        });
  }

  /// Waits for the pieces that other nodes have, so that the uploader does not send them again.
  private Future<FileState> gather(LiveFile file, int waits) {
    return files
        .state(file)
        .compose(state -> {
          int first = state.hasList() ? state.missing().nextSetBit(0) : LIST;
          if (waits == 0 || state.missing().isEmpty()) {
            return Future.succeededFuture(state);
          }
          return files
              .await(file, first)
              .compose(bytes -> gather(file, bytes == null ? 0 : waits - 1));
        });
  }

  private void read(AuthenticatedCall call) {
    Target target = target(call);
    withFile(
        call,
        target,
        file ->
            call.then(
                files.await(file, target.index()),
                bytes -> {
                  if (bytes == null) {
                    throw HttpError.because(
                        ErrorCode.PIECE_MISSING, "this node is still fetching it: ask again later");
                  }
                  call.answer(bytes);
                }));
  }

  private void write(AuthenticatedCall call) {
    Target target = target(call);
    if (!target.ref().author().equals(call.user())) {
      throw HttpError.because(ErrorCode.NO_FILE, "only its author may upload a file");
    }
    Bytes bytes = Bytes.of(call.body());
    withFile(
        call,
        target,
        file ->
            call.then(
                upload(file, target.index(), bytes, call.bodyHash()), _ -> call.answerNothing()));
  }

  /// Stores an uploaded piece. Behind a load balancer, it waits for the piece list, which another
  /// node may have received.
  private Future<Boolean> upload(LiveFile file, int index, Bytes bytes, Hash hash) {
    return files
        .upload(file, index, bytes, hash)
        .recover(failure ->
            isBalanced && Refusal.of(failure) == Refusal.LIST_MISSING
                ? files.await(file, LIST).compose(_ -> files.upload(file, index, bytes, hash))
                : Future.failedFuture(failure));
  }

  /// Looks up a file for the caller. An unauthorized file gets the same response as a missing one.
  private void withFile(AuthenticatedCall call, Target target, Consumer<LiveFile> next) {
    call.then(
        reader.fileOf(new Query.FileOf(target.ref(), call.user())),
        file -> {
          if (file == null) {
            throw HttpError.by(Refusal.NO_FILE);
          }
          int pieces = Pieces.count(file.size());
          if (target.index() >= pieces) {
            throw HttpError.invalid("index", "must be less than " + pieces + " in this file");
          }
          next.accept(file);
        });
  }

  private static Target target(AuthenticatedCall call) {
    call.validateQuery();
    String[] parts = call.requireParameter().split("/", 3);
    Address author = parse("author", parts[0], Address::parse);
    FileRef ref = new FileRef(author, parse("file_id", parts[1], Hash::parse));
    if (call.endpoint() != Endpoint.READ_PIECE && call.endpoint() != Endpoint.PUT_PIECE) {
      if (parts.length > 2) {
        throw HttpError.invalid("file_id", "must be 64 hex digits");
      }
      return new Target(ref, LIST);
    }
    if (!INDEX.matcher(parts[2]).matches()) {
      throw HttpError.invalid("index", "must be a number from 0 to " + (Pieces.MAX_PIECES - 1));
    }
    return new Target(ref, Integer.parseInt(parts[2]));
  }

  private static <T> T parse(String field, String text, Function<String, T> parser) {
    try {
      return parser.apply(text);
    } catch (MalformedException malformed) {
      throw HttpError.invalid(field, malformed.reason());
    }
  }

  private static JsonWriter json(LiveFile file, FileState state) {
    JsonWriter json = new JsonWriter(128).object().field("size", file.size());
    json.field("pieces", state.pieces()).field("has_list", state.hasList());
    json.name("missing").array();
    BitSet missing = state.missing();
    int from = missing.nextSetBit(0);
    while (from >= 0) {
      int to = missing.nextClearBit(from);
      json.array().number(from).number(to).endArray();
      from = missing.nextSetBit(to);
    }
    return json.endArray().end();
  }
}
