package dev.parley.client.archive;

import dev.parley.client.RecordJson;
import dev.parley.client.store.Coverage;
import dev.parley.client.store.FetchProgress.Period;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;

/**
 * The first record of an archive.
 *
 * @param secret null if the device had none
 * @param former the addresses that the user had before
 * @param covered the periods of which the device had all messages
 */
record ArchivedAccount(
    SigningKey key, Bytes secret, List<Address> former, long savedMs, List<Period> covered) {

  private static final int MAX_FORMER = 256;

  static ArchivedAccount read(JsonObject json) {
    if (json.containsKey("secrets")) {
      throw new ArchiveException(
          ArchiveException.Reason.EARLIER_VERSION,
          "the archive is from an earlier version, and cannot be restored");
    }
    return new ArchivedAccount(
        SigningKey.of(RecordJson.hash(json, "key").toArray()),
        json.containsKey("secret") ? RecordJson.hash(json, "secret") : null,
        Fields.addresses(json, "former", MAX_FORMER),
        Fields.time(json, "saved"),
        Fields.list(json, "covered", Coverage.MAX_PERIODS, ArchivedAccount::readPeriod));
  }

  private static Period readPeriod(JsonObject json) {
    return new Period(
        Instant.ofEpochMilli(Fields.time(json, "from")),
        Instant.ofEpochMilli(Fields.time(json, "to")));
  }

  JsonObject toJson() {
    JsonObject json = JsonObject.of("key", HexFormat.of().formatHex(key.privateKey()));
    return (secret == null ? json : json.put("secret", secret.toHex()))
        .put("former", Fields.array(former, Address::toString))
        .put("saved", savedMs)
        .put(
            "covered",
            Fields.array(
                covered,
                one ->
                    JsonObject.of(
                        "from", one.from().toEpochMilli(), "to", one.to().toEpochMilli())));
  }

  /** The user's present address for a former one. Other addresses stay. */
  Address present(Address user) {
    return former.contains(user) ? key.address() : user;
  }
}
