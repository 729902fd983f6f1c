package dev.parley.http.api;

import dev.parley.http.server.HttpError;
import dev.parley.http.server.JsonReader;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Identity;
import dev.parley.protocol.Ids;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The body of a request for several identities.
 *
 * @param knownTs for each user, the signed time of the identity that the client has; -1 for none
 */
record IdentitiesBody(Map<Address, Long> knownTs) {

  /** Enough for all readers of an encrypted group. */
  static final int MAX_USERS = 256;

  static IdentitiesBody read(byte[] body) {
    Map<Address, Long> knownTs = new LinkedHashMap<>();
    List<Address> addresses = null;
    try (JsonReader in = JsonReader.open(body)) {
      for (String field = in.nextField(); field != null; field = in.nextField()) {
        switch (field) {
          case "addresses" -> addresses = in.strings(MAX_USERS, Address::parse);
          case "known" -> in.objects(MAX_USERS, () -> readKnown(in, knownTs));
          default -> throw in.unknown();
        }
      }
      in.required(addresses, "addresses").forEach(user -> knownTs.put(user, -1L));
    }
    if (knownTs.size() > MAX_USERS) {
      throw HttpError.invalid("known", "and addresses must name at most " + MAX_USERS + " users");
    }
    return new IdentitiesBody(knownTs);
  }

  private static void readKnown(JsonReader in, Map<Address, Long> knownTs) {
    Address address = null;
    Long ts = null;
    for (String field = in.nextField(); field != null; field = in.nextField()) {
      switch (field) {
        case "address" -> address = in.parsed(Address::parse);
        case "ts" -> ts = in.number(0, Long.MAX_VALUE);
        default -> throw in.unknown();
      }
    }
    knownTs.put(in.required(address, "address"), in.required(ts, "ts"));
  }

  List<Hash> keys() {
    return knownTs.keySet().stream().map(Ids::identity).toList();
  }

  boolean isNew(Identity identity) {
    return identity.signed().originTs() > knownTs.get(identity.author());
  }
}
