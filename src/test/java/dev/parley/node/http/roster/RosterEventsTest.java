package dev.parley.node.http.roster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.TestStream;
import dev.parley.node.store.RecordFactory;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RosterEventsTest {

  @Test
  void all_people_are_told_of_newcomers_and_of_the_identities_of_people_and_nodes(
      @TempDir Path directory) {
    try (PrivateHttpNode network = new PrivateHttpNode(directory)) {
      HttpTestUser ada = network.member();
      try (TestStream live = TestStream.open(ada, null)) {
        String before = live.next().id();
        HttpTestUser ben = network.member();
        for (HttpTestUser author :
            List.of(network.stranger(), ben, new HttpTestUser(network.node, network.node.key))) {
          Signed signed = RecordFactory.signed(author.address(), System.currentTimeMillis());
          network.node.store(List.of(Identity.of(Bytes.of(new byte[] {1}), signed)));
        }
        ben.now().send(ada.address(), "hi");

        List<String> expected =
            List.of(
                "member " + ben.address(),
                "identity " + ben.address(),
                "identity " + network.node.key.address(),
                "message null");
        assertThat(next(live, 4)).isEqualTo(expected);
        try (TestStream resumed = TestStream.open(ada, before)) {
          assertThat(next(resumed, 4)).isEqualTo(expected);
        }
      }
    }
  }

  @Test
  void only_admins_are_told_of_the_identity_of_a_waiting_key(@TempDir Path directory) {
    try (PrivateHttpNode network = new PrivateHttpNode(directory)) {
      HttpTestUser ben = network.member();
      HttpTestUser waiting = network.stranger();
      PrivateHttpNode.join(waiting, network.link(Terms.NONE.with(Term.APPROVAL)));
      try (TestStream ofMember = TestStream.open(ben, null);
          TestStream ofAdmin = TestStream.open(network.admin, null)) {
        String before = ofMember.next().id();
        ofAdmin.next();

        waiting.now().publish(new byte[] {1});
        network.admin.now().send(ben.address(), "hi");

        assertThat(next(ofAdmin, 1)).containsExactly("identity " + waiting.address());
        assertThat(next(ofMember, 1)).containsExactly("message null");
        try (TestStream resumed = TestStream.open(ben, before)) {
          assertThat(next(resumed, 1)).containsExactly("message null");
        }
      }
    }
  }

  private static List<String> next(TestStream stream, int count) {
    return Stream.generate(stream::next)
        .limit(count)
        .map(event ->
            event.kind()
                + " "
                + event.data().getString("target", event.data().getString("address")))
        .toList();
  }
}
