package dev.parley.client.archive;

import dev.parley.client.RecordJson;
import dev.parley.client.e2ee.StoredKeys.Chain;
import dev.parley.client.history.FetchNotes;
import dev.parley.client.history.FetchProgress.Period;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hlc;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;

/**
 * The first record of an archive.
 *
 * @param former the addresses that the user had before
 * @param covered the periods of which the device had all messages
 */
record ArchivedAccount(
    SigningKey key, List<Chain> secrets, List<Address> former, long savedMs, List<Period> covered) {

  private static final int MAX_CHAINS = 64;
  private static final int MAX_EPOCHS = 1_000;
  private static final int MAX_FORMER = 256;
  private static final long LAST_EPOCH = 0xffff_ffffL;

  static ArchivedAccount read(JsonObject json) {
    return new ArchivedAccount(
        SigningKey.of(RecordJson.hash(json, "key").toArray()),
        Fields.list(json, "secrets", MAX_CHAINS, ArchivedAccount::readChain),
        Fields.addresses(json, "former", MAX_FORMER),
        Fields.time(json, "saved"),
        Fields.list(json, "covered", FetchNotes.MAX_PERIODS, ArchivedAccount::readPeriod));
  }

  private static Period readPeriod(JsonObject json) {
    return new Period(
        Instant.ofEpochMilli(Fields.time(json, "from")),
        Instant.ofEpochMilli(Fields.time(json, "to")));
  }

  private static Chain readChain(JsonObject json) {
    long epoch = Fields.integer(json.getValue("epoch"), LAST_EPOCH, "epoch");
    long latest = Fields.integer(json.getValue("latest"), LAST_EPOCH, "latest");
    List<Long> announced =
        Fields.items(json, "announced", MAX_EPOCHS)
            .map(time -> Fields.integer(time, Hlc.MAX_PHYSICAL_MS, "announced"))
            .toList();
    Fields.require(epoch > 0 && latest == epoch + announced.size(), "epoch");
    return new Chain(
        epoch,
        RecordJson.hash(json, "secret"),
        announced,
        json.containsKey("replaced") ? Fields.time(json, "replaced") : 0);
  }

  JsonObject toJson() {
    List<Chain> newest = secrets.subList(Math.max(0, secrets.size() - MAX_CHAINS), secrets.size());
    return new JsonObject()
        .put("key", HexFormat.of().formatHex(key.privateKey()))
        .put("secrets", Fields.array(newest, ArchivedAccount::toJson))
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

  private static JsonObject toJson(Chain chain) {
    JsonObject json =
        new JsonObject()
            .put("epoch", chain.epoch())
            .put("secret", chain.secret().toHex())
            .put("latest", chain.epoch() + chain.announced().size())
            .put("announced", new JsonArray(chain.announced()));
    return chain.replacedMs() == 0 ? json : json.put("replaced", chain.replacedMs());
  }

  /** The user's present address for a former one. Other addresses stay. */
  Address present(Address user) {
    return former.contains(user) ? key.address() : user;
  }
}
