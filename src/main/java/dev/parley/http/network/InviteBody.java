package dev.parley.http.network;

import dev.parley.bus.Invitation;
import dev.parley.http.server.HttpCall;
import dev.parley.http.server.HttpError;
import dev.parley.http.server.JsonReader;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Term;
import dev.parley.protocol.Terms;
import java.util.Objects;

/**
 * The body of {@code POST /network/invitations}, within the limits for members' links.
 *
 * @param group null for a link to a person
 */
record InviteBody(Address inviter, Address address, long expires, long uses, Hash group) {

  private static final int MAX_DAYS = 7;
  private static final int MAX_GROUP_USES = 100;

  /** Reads {@code {address, expires, uses, group?}}. */
  static InviteBody read(HttpCall call) {
    Address address = null;
    Long expires = null;
    Long uses = null;
    Hash group = null;
    try (JsonReader in = JsonReader.open(call.body())) {
      for (String field = in.nextField(); field != null; field = in.nextField()) {
        switch (field) {
          case "address" -> address = in.parsed(Address::parse);
          case "expires" -> expires = in.number(0, Long.MAX_VALUE);
          case "uses" -> uses = in.number(1, MAX_GROUP_USES);
          case "group" -> group = in.parsed(Hash::parse);
          default -> throw in.unknown();
        }
      }
      InviteBody body =
          new InviteBody(
              call.credentials().user(),
              in.required(address, "address"),
              in.required(expires, "expires"),
              in.required(uses, "uses"),
              group);
      body.check(call.credentials().receivedMs());
      return body;
    }
  }

  private void check(long nowMs) {
    // The client's clock may be a little ahead.
    long latest = nowMs + MAX_DAYS * Hlc.DAY_MS + Limits.REQUEST_WINDOW_MS;
    if (expires <= nowMs || expires > latest) {
      throw HttpError.invalid("expires", "must be within the next " + MAX_DAYS + " days");
    }
    if (group == null && uses > 1) {
      throw HttpError.invalid("uses", "must be 1 unless the link leads to a group");
    }
  }

  Terms terms() {
    Terms terms =
        Terms.NONE.with(Term.EXPIRES, expires).with(Term.USES, uses).with(Term.INVITER, inviter);
    return group == null ? terms : terms.with(Term.GROUP, group);
  }

  /** Whether an earlier request with this body has made that link. */
  boolean describes(Invitation link) {
    return link.maker().equals(inviter)
        && link.expires() == expires
        && link.uses() == uses
        && Objects.equals(link.group(), group);
  }
}
