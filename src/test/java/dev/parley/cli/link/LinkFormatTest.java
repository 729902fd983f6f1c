package dev.parley.cli.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.network.Link;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LinkFormatTest {

  @Test
  void a_link_that_was_used_again_after_a_restore_shows_its_limit_apart() {
    Address key = Address.of(new byte[20]);
    Hash id = Hash.of(new byte[32]);
    Link link =
        new Link(
            key,
            id,
            id,
            key,
            key,
            0,
            Link.NO_LIMIT,
            1,
            2,
            false,
            false,
            false,
            null,
            null,
            Link.State.USED_UP,
            List.of());

    assertThat(LinkFormat.lines(link, null, Map.of()).getFirst())
        .contains("used 2 times despite its limit of 1,");
  }
}
