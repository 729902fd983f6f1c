package dev.parley.node.http.api;

import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Candidate;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.HttpCall;
import dev.parley.node.http.server.WriteLimit;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.codec.JsonReader;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Pieces;
import dev.parley.protocol.records.Signed;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The endpoints that announce a file in a chat, or withdraw it.
public final class FileRecordsApi {
  record Body(Hash fileId, long size) {}

  /// The window in which another record for the same file is a free retry. A later one is charged,
  /// since it extends the file's retention.
  private static final long RETRY_MS = Hlc.DAY_MS / 4;

  private final ReaderClient reader;
  private final RecordSubmitter submitter;
  private final GroupKindCache groupKinds;
  private final WriteLimit limit;

  public FileRecordsApi(
      ReaderClient reader, RecordSubmitter submitter, GroupKindCache groupKinds, WriteLimit limit) {
    this.reader = reader;
    this.submitter = submitter;
    this.groupKinds = groupKinds;
    this.limit = limit;
  }

  public void addTo(Handlers handlers) {
    handlers.onRecord(Endpoint.FILE_TO_DIALOG, this::toDialog);
    handlers.onRecord(Endpoint.FILE_TO_GROUP, this::toGroup);
  }

  private Stream<Candidate> toDialog(HttpCall request, Signed signed) {
    Address peer = request.addressParameter("peer");
    Body body = read(request.body());
    FileRecord file = FileRecord.dialog(peer, body.fileId(), body.size(), signed);
    return Stream.of(Candidate.of(file, call -> submit(call, file)));
  }

  private Stream<Candidate> toGroup(HttpCall request, Signed signed) {
    Hash chat = request.chatParameter();
    Body body = read(request.body());
    return groupKinds.candidates(
        chat,
        GroupKindCache.WITH_MESSAGES,
        kind -> FileRecord.group(chat, kind, body.fileId(), body.size(), signed),
        this::submit);
  }

  private void submit(AuthenticatedCall call, FileRecord file) {
    if (limit.isOff() || file.isWithdrawal()) {
      submit(call, file, 0);
      return;
    }
    call.then(
        reader.fileOf(new Query.FileOf(file.ref(), file.author())),
        live -> submit(call, file, isRetry(file, live) ? 0 : file.size()));
  }

  private static boolean isRetry(FileRecord file, @Nullable LiveFile live) {
    return live != null
        && live.size() == file.size()
        && file.signed().originTs() - Hlc.physicalMs(live.hlc()) < RETRY_MS;
  }

  private void submit(AuthenticatedCall call, FileRecord file, long unpaidBytes) {
    Runnable refund = limit.chargeFile(call, unpaidBytes);
    submitter.submit(
        call,
        file,
        (json, outcome) -> {
          if (outcome.status() == Outcome.Status.KNOWN) {
            refund.run();
          }
          json.field("msg_id", file.key()).field("chat_id", file.chat());
          json.field("ts", file.signed().originTs());
          json.name("hlc").decimal(outcome.hlc());
        });
  }

  static Body read(byte[] body) {
    Hash fileId = null;
    Long size = null;
    try (JsonReader in = JsonReader.open(body, HttpError::invalid)) {
      for (String field = in.nextField(); field != null; field = in.nextField()) {
        switch (field) {
          case "file_id" -> fileId = in.parsed(Hash::parse);
          case "size" -> size = in.number(0, Pieces.MAX_SIZE);
          default -> throw in.unknown();
        }
      }
      return new Body(in.required(fileId, "file_id"), in.required(size, "size"));
    }
  }
}
