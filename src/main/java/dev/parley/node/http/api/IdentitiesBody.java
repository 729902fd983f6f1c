package dev.parley.node.http.api;

import static dev.parley.node.http.server.IdentitiesSize.MAX_USERS;

import dev.parley.node.bus.Conditions;
import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.codec.JsonReader;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.Identity.Version;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The body of a request for several identities.
///
/// @param versions for each user, the version of the identity that the client has; null for none
record IdentitiesBody(Map<Address, @Nullable Version> versions) {

  static IdentitiesBody read(byte[] body) {
    Map<Address, Version> versions = new LinkedHashMap<>();
    List<Address> addresses = null;
    try (JsonReader in = JsonReader.open(body, HttpError::invalid)) {
      for (String field = in.nextField(); field != null; field = in.nextField()) {
        switch (field) {
          case "addresses" -> addresses = in.strings(MAX_USERS, Address::parse);
          case "known" ->
              in.objects(
                  MAX_USERS,
                  () -> {
                    Conditions.Known known = readKnown(in);
                    versions.put(known.user(), known.version());
                  });
          default -> throw in.unknown();
        }
      }
      in.required(addresses, "addresses").forEach(user -> versions.put(user, null));
    }
    if (versions.size() > MAX_USERS) {
      throw HttpError.invalid("known", "and addresses must name at most " + MAX_USERS + " users");
    }
    return new IdentitiesBody(versions);
  }

  static Conditions.Known readKnown(JsonReader in) {
    Address address = null;
    Long ts = null;
    Hash digest = null;
    for (String field = in.nextField(); field != null; field = in.nextField()) {
      switch (field) {
        case "address" -> address = in.parsed(Address::parse);
        case "ts" -> ts = in.number(0, Long.MAX_VALUE);
        case "digest" -> digest = in.parsed(Hash::parse);
        default -> throw in.unknown();
      }
    }
    return new Conditions.Known(
        in.required(address, "address"),
        new Version(in.required(ts, "ts"), in.required(digest, "digest")));
  }

  List<Hash> keys() {
    return versions.keySet().stream().map(Ids::identity).toList();
  }

  boolean isNew(Identity identity) {
    Version version = versions.get(identity.author());
    return version == null || identity.version().compareTo(version) > 0;
  }
}
