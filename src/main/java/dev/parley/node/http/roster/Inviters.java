package dev.parley.node.http.roster;

import dev.parley.node.bus.Invitation;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.protocol.Address;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.json.ApiJson;
import dev.parley.protocol.records.Identity;
import io.vertx.core.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Looks up who created an invite link, so that its holder knows whom to ask for a new one.
record Inviters(ReaderClient reader, Members members) {

  /// Returns a writer for the JSON field `inviter`, which is null for the root key.
  Future<Consumer<JsonWriter>> of(Invitation link) {
    Address maker = link.maker();
    if (maker.equals(members.roster().root())) {
      return Future.succeededFuture(json -> json.name("inviter").nullValue());
    }
    return reader
        .identityOf(new Query.IdentityOf(maker))
        .map(identity -> json -> write(json, maker, identity));
  }

  private static void write(JsonWriter json, Address maker, @Nullable Identity identity) {
    identity(json.name("inviter").object().field("address", maker).name("identity"), identity);
    json.end();
  }

  /// Writes an identity as the next value, or null if the key has published none.
  static void identity(JsonWriter json, @Nullable Identity identity) {
    if (identity == null) {
      json.nullValue();
    } else {
      ApiJson.writeIdentity(json, identity);
    }
  }
}
