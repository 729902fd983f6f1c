package dev.parley.node.http.api;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.crypto.Signatures;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.WriterClient;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Guard;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.authentication.UserRateLimits;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.codec.JsonReader;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.json.ReuploadJson;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Context;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The endpoint `POST /records`, by which a device re-uploads ops and messages that the node has
/// lost. This class checks the signatures. The writer decides what the caller may re-upload.
public final class ReuploadApi {

  private static final int MAX_RECORDS = 100;
  private static final String MALFORMED = "malformed";

  /// An unparsed record from the request body.
  private record Entry(Domain domain, Hash id, byte[] json) {}

  /// An entry with its verified record, or else with the code of its refusal.
  private record Checked(Hash id, @Nullable SignedRecord record, @Nullable String code) {

    Checked refusedUnless(Predicate<SignedRecord> isAllowed) {
      return record == null || isAllowed.test(record)
          ? this
          : new Checked(id, null, ErrorCode.USER_MISMATCH.toString());
    }
  }

  private final Context context;
  private final Signatures signatures;
  private final UserRateLimits rateLimits;
  private final WriterClient writer;
  private final ReplayWaiter replays;

  public ReuploadApi(
      Context context,
      Signatures signatures,
      UserRateLimits rateLimits,
      WriterClient writer,
      ReplayWaiter replays) {
    this.context = context;
    this.signatures = signatures;
    this.rateLimits = rateLimits;
    this.writer = writer;
    this.replays = replays;
  }

  public void addTo(Handlers handlers) {
    handlers.onRequest(Endpoint.REUPLOAD, this::reupload);
  }

  private void reupload(AuthenticatedCall call) {
    call.validateQuery();
    List<Entry> entries = read(call.body());
    rateLimits.chargeBatch(call, entries.size());
    Address caller = call.user();
    // Verify the signatures on a worker, one request at a time per event loop.
    call.then(
        context.executeBlocking(() -> entries.stream().map(one -> check(one, caller)).toList()),
        checked ->
            call.then(
                Guard.of(call).mayReupload(call, recordsOf(checked)),
                isAllowed ->
                    submit(
                        call, checked.stream().map(one -> one.refusedUnless(isAllowed)).toList())));
  }

  private void submit(AuthenticatedCall call, List<Checked> checked) {
    call.then(
        replays.submit(() -> writer.reupload(call.user(), recordsOf(checked))),
        outcomes -> answer(call, checked, outcomes.iterator()));
  }

  private static List<SignedRecord> recordsOf(List<Checked> checked) {
    return checked.stream().map(Checked::record).filter(Objects::nonNull).toList();
  }

  /// Splits the body into ops and then messages. Only their ids are parsed here, so that a
  /// malformed record fails alone.
  private static List<Entry> read(byte[] body) {
    List<Entry> entries = new ArrayList<>();
    List<Entry> messages = new ArrayList<>();
    try (JsonReader in = JsonReader.open(body, HttpError::invalid)) {
      for (String field = in.nextField(); field != null; field = in.nextField()) {
        switch (field) {
          case "ops" ->
              in.objects(MAX_RECORDS, () -> entries.add(read(in, body, Domain.MEMBERS, "op_id")));
          case "messages" ->
              in.objects(
                  MAX_RECORDS, () -> messages.add(read(in, body, Domain.MESSAGES, "msg_id")));
          default -> throw in.unknown();
        }
      }
    }
    entries.addAll(messages);
    if (entries.size() > MAX_RECORDS) {
      throw HttpError.invalid("body", "must have at most " + MAX_RECORDS + " records");
    }
    return entries;
  }

  private static Entry read(JsonReader in, byte[] body, Domain domain, String idField) {
    int start = in.offset();
    Hash id = null;
    for (String field = in.nextField(); field != null; field = in.nextField()) {
      if (field.equals(idField)) {
        id = in.parsed(Hash::parse);
      } else {
        in.skip();
      }
    }
    return new Entry(
        domain, in.required(id, idField), Arrays.copyOfRange(body, start, in.offset() + 1));
  }

  private Checked check(Entry entry, Address caller) {
    SignedRecord record;
    try {
      record = ReuploadJson.read(entry.domain(), entry.json());
    } catch (MalformedException malformed) {
      return new Checked(entry.id(), null, MALFORMED);
    }
    if (record instanceof Message message
        && !message.author().equals(caller)
        && message.directive().erases().isEmpty()) {
      return new Checked(entry.id(), null, ErrorCode.USER_MISMATCH.toString());
    }
    return signatures.verify(record)
        ? new Checked(entry.id(), record, null)
        : new Checked(entry.id(), null, MALFORMED);
  }

  private static void answer(
      AuthenticatedCall call, List<Checked> checked, Iterator<Outcome> outcomes) {
    JsonWriter json = new JsonWriter(64 + 128 * checked.size()).object().name("results").array();
    for (Checked one : checked) {
      json.object().field("id", one.id());
      Outcome outcome = one.record() == null ? null : outcomes.next();
      if (outcome == null || outcome.refusal() != null) {
        json.field("status", "rejected");
        json.field(
            "code",
            requireNonNull(
                outcome == null ? one.code() : codeOf(requireNonNull(outcome.refusal()))));
      } else {
        json.field("status", outcome.status() == Outcome.Status.STORED ? "accepted" : "known");
        call.exchange().wrote(requireNonNull(one.record()));
      }
      json.end();
    }
    call.answer(200, json.endArray().end());
  }

  private static String codeOf(Refusal refusal) {
    return refusal == Refusal.INVALID ? MALFORMED : HttpError.by(refusal).code().toString();
  }
}
