package dev.parley.cli.node;

import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Failure;
import dev.parley.client.ApiException;
import dev.parley.client.ClientOptions;
import dev.parley.client.UnreachableException;
import dev.parley.node.bus.Compaction;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.node.config.UrlFile;
import dev.parley.node.http.operator.DataApi;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// A client of the running node that has a data directory open. Commands read, store and compact
/// through it.
final class RunningNode implements AutoCloseable {

  /// The batch size of a request: half of the default body limit. A larger record is sent alone.
  private static final int BODY_BYTES = 128 * 1024;

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String RECORDS = "/operator/records";
  private static final String COMPACTION = "/operator/compaction";

  private final Path data;
  private final URI url;
  private final BlockingClient link;

  RunningNode(OperatorKeyFile operator) {
    data = operator.directory();
    url =
        UrlFile.read(data)
            .orElseThrow(() ->
                new Failure(
                    inUse()
                        + " that serves no HTTP: stop it, and run this again. If another process of its cluster does, start the store with --url"));
    ClientOptions options = ClientOptions.of(url, operator.require());
    link = BlockingClient.blocking(options.withTimeouts(options.connectTimeout(), TIMEOUT));
  }

  /// Stores records in order, as if they came from a peer.
  List<Outcome> store(List<SignedRecord> records) {
    JsonArray results = new JsonArray();
    JsonArray entries = new JsonArray();
    int bytes = 0;
    for (SignedRecord record : records) {
      String entry = DataApi.encode(record);
      boolean isFull = entries.size() == DataApi.MAX_RECORDS || bytes + entry.length() > BODY_BYTES;
      if (isFull && !entries.isEmpty()) {
        results.addAll(send(entries));
        entries = new JsonArray();
        bytes = 0;
      }
      entries.add(entry);
      bytes += entry.length();
    }
    results.addAll(send(entries));
    List<Outcome> outcomes = new ArrayList<>();
    records.forEach(record -> outcomes.add(outcome(record, results.getString(outcomes.size()))));
    return outcomes;
  }

  private JsonArray send(JsonArray entries) {
    return post(RECORDS, JsonObject.of("records", entries)).getJsonArray("outcomes");
  }

  private static Outcome outcome(SignedRecord record, String result) {
    return switch (result) {
      case "stored" -> Outcome.stored(record.key(), record.hlc());
      case "known" -> Outcome.known(record.key(), record.hlc());
      default -> Outcome.refused(record.key(), Refusal.valueOf(result.toUpperCase(Locale.ROOT)));
    };
  }

  /// A page of the node's arrival log.
  ///
  /// @param cursor the position after this page
  /// @param more whether the next page is available immediately
  record Arrivals(List<SignedRecord> records, String cursor, boolean more) {}

  /// The records after a cursor. A failure has the client's exception as its cause.
  Arrivals arrivals(String cursor) {
    JsonObject json =
        await(link.client().requests().get(RECORDS + "?after=" + cursor, body -> body));
    List<SignedRecord> records =
        json.getJsonArray("records").stream().map(entry -> DataApi.decode((String) entry)).toList();
    return new Arrivals(records, json.getString("cursor"), json.getBoolean("more"));
  }

  Compaction startCompaction() {
    return compaction(post(COMPACTION, new JsonObject()));
  }

  Compaction compaction() {
    return compaction(await(link.client().requests().get(COMPACTION, json -> json)));
  }

  private static Compaction compaction(JsonObject json) {
    return new Compaction(
        json.getBoolean("running"),
        json.getInteger("percent"),
        json.getLong("bytes_before"),
        json.getLong("bytes_after"),
        json.getString("failure"));
  }

  private JsonObject post(String path, JsonObject body) {
    return await(link.client().requests().query(path, body, json -> json));
  }

  private JsonObject await(Future<JsonObject> answer) {
    try {
      return link.await(answer);
    } catch (UnreachableException e) {
      throw new Failure(inUse() + ", and no node responds for it: " + e.getMessage(), e);
    } catch (ApiException e) {
      throw new Failure("the node at " + url + " refuses: " + e.getMessage(), e);
    }
  }

  private String inUse() {
    return data + " is in use by a process";
  }

  @Override
  public void close() {
    link.close();
  }
}
