package dev.parley.node.roster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.crypto.JoinLink;
import dev.parley.crypto.JoinLinks;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.node.CannotStartException;
import dev.parley.protocol.Access;
import dev.parley.protocol.Hash;
import java.net.URI;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The table of the kinds of node.
class AccessPolicyTest {

  private static final AccessPolicy HIDDEN = new AccessPolicy(null, null);
  private static final AccessPolicy REACHABLE = new AccessPolicy("http.host is 0.0.0.0", null);
  private static final AccessPolicy DIALS =
      new AccessPolicy(null, Multiaddr.parse("/ip4/192.0.2.1/tcp/1"));

  private static String decide(
      AccessPolicy exposure, MembershipOptions options, Access remembered) {
    try {
      return exposure.decide(options, remembered).name();
    } catch (CannotStartException _) {
      return "stop";
    }
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # remembered, wanted; then the result if hidden, if reachable, and if it dials others
          LOCAL,   ,        LOCAL,   PRIVATE, stop
          LOCAL,   LOCAL,   LOCAL,   stop,    stop
          LOCAL,   PRIVATE, PRIVATE, PRIVATE, stop
          LOCAL,   OPEN,    OPEN,    OPEN,    OPEN
          OPEN,    ,        OPEN,    OPEN,    OPEN
          OPEN,    LOCAL,   LOCAL,   stop,    stop
          OPEN,    PRIVATE, PRIVATE, PRIVATE, stop
          OPEN,    OPEN,    OPEN,    OPEN,    OPEN
          PRIVATE, ,        PRIVATE, PRIVATE, PRIVATE
          PRIVATE, LOCAL,   PRIVATE, PRIVATE, PRIVATE
          PRIVATE, PRIVATE, PRIVATE, PRIVATE, PRIVATE
          PRIVATE, OPEN,    PRIVATE, PRIVATE, PRIVATE
          """)
  void the_kind_follows_from_the_directory_the_wish_and_the_exposure(
      Access remembered, Access wanted, String hidden, String reachable, String dials) {
    MembershipOptions options = MembershipOptions.DEFAULT.withAccess(wanted);

    assertThat(decide(HIDDEN, options, remembered)).isEqualTo(hidden);
    assertThat(decide(REACHABLE, options, remembered)).isEqualTo(reachable);
    assertThat(decide(DIALS, options, remembered)).isEqualTo(dials);
  }

  @Test
  void a_bootstrap_address_on_another_machine_names_both_ways() {
    assertThatThrownBy(() -> DIALS.decide(MembershipOptions.DEFAULT, Access.LOCAL))
        .hasMessageContainingAll("192.0.2.1", "--join LINK", "--open");
  }

  @Test
  void a_node_with_a_link_is_private_and_cannot_be_open() {
    Hash network = Hash.of(new byte[Hash.LENGTH]);
    URI url = URI.create("https://example.org");
    MembershipOptions options =
        MembershipOptions.DEFAULT.withJoin(
            JoinLinks.random(url, JoinLink.Form.NETWORK, network, new Random(1)));

    assertThat(decide(DIALS, options, Access.OPEN)).isEqualTo("PRIVATE");
    assertThat(decide(HIDDEN, options.withAccess(Access.OPEN), Access.LOCAL)).isEqualTo("stop");
  }
}
