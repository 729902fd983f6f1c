package dev.parley.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.ExpectedErrors;
import dev.parley.OptionsEditor;
import dev.parley.client.ApiException;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.client.http.RequestSigner;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.network.StorageUsage;
import dev.parley.crypto.ListedGroupOps;
import dev.parley.crypto.SigningKey;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.Submission;
import dev.parley.node.bus.Submission.Source;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The quota, the message days and a full disk, in a private network of real nodes.
@Tag("slow")
@ExpectedErrors("the disk is nearly full")
class NetworkStorageTest {

  @TempDir Path directory;

  private final Vertx vertx = Vertx.vertx();
  private TestNetwork network;
  private NetworkClient admin;

  @BeforeEach
  void found() {
    network = TestNetwork.found(vertx, directory);
    admin = NetworkClient.of(network.client(network.first(), network.root()));
  }

  @AfterEach
  void close() {
    network.close();
    await(vertx.close());
  }

  @Test
  void a_member_above_the_quota_sends_only_short_texts_and_the_admin_sees_why() {
    configure(Term.QUOTA, 100_000);
    SigningKey key = network.addPerson(Role.MEMBER);
    ParleyClientImpl member = network.client(network.first(), key);
    send(member, "a".repeat(60_000));

    assertThatThrownBy(() -> send(member, "b".repeat(60_000)))
        .rootCause()
        .isInstanceOfSatisfying(
            ApiException.class, e -> assertThat(e.code()).isEqualTo("quota_exceeded"));
    send(member, "c".repeat(88));
    assertThat(await(NetworkClient.of(member).get()).stored()).isEqualTo(61_112);
    assertThat(await(admin.storage(1)).authors())
        .containsExactly(new StorageUsage.Author(key.address(), 61_112, "member"));
    assertThatThrownBy(() -> await(NetworkClient.of(member).storage(1)))
        .rootCause()
        .isInstanceOfSatisfying(
            ApiException.class, e -> assertThat(e.code()).isEqualTo("not_admin"));
  }

  @Test
  void the_open_link_of_a_listed_group_is_a_stranger_only_when_it_floods() {
    NetworkClient founder =
        NetworkClient.of(network.client(network.first(), network.addPerson(Role.MEMBER)));
    Hash group = await(founder.createListed(ChatKind.GROUP, "Juniors", false, false)).chat();
    await(
        NetworkClient.of(network.client(network.first(), network.addPerson(Role.MEMBER)))
            .joinListed(group));

    StorageUsage usage = await(admin.storage(50));
    assertThat(usage.strangers()).isZero();
    assertThat(usage.authors()).noneMatch(author -> author.standing().equals("stranger"));

    RequestSigner link =
        new RequestSigner(
            ListedGroupOps.linkKey(group), SigningString.PLAIN, network.first().peerId());
    long ts = System.currentTimeMillis();
    for (int i = 0; i < 20; i++) {
      Message junk =
          link.record(
              ts - i,
              signed ->
                  Message.dialog(signed.author(), 0, "x".repeat(60_000), Bytes.EMPTY, signed));
      Submission submission =
          new Submission(List.of(junk.withHlc(Hlc.of(ts, i))), Source.REPLICA, false);
      await(vertx.eventBus().request(Addresses.of(network.first().peerId()).writer(), submission));
    }
    assertThat(await(admin.storage(50)).strangers()).isGreaterThan(1_200_000);
  }

  @Test
  void a_node_that_was_off_learns_of_a_longer_time_and_gets_the_old_messages() {
    network.addNode("second");
    network.stop("second");
    configure(Term.MESSAGE_DAYS, 0);
    long ts = System.currentTimeMillis() - 900 * Hlc.DAY_MS;
    Message old =
        new RequestSigner(network.root(), SigningString.PLAIN, network.first().peerId())
            .record(ts, signed -> Message.dialog(signed.author(), 0, "old", Bytes.EMPTY, signed));
    Submission submission =
        new Submission(List.of(old.withHlc(Hlc.of(ts, 0))), Source.REPLICA, false);
    await(vertx.eventBus().request(Addresses.of(network.first().peerId()).writer(), submission));

    Parley second = network.start("second");

    await().until(() -> await(reader(second).record(Domain.MESSAGES, old.key())) != null);
    ParleyClientImpl client = network.client(second, network.root());
    await().until(() -> await(client.status()).getLong("message_days") == 0);
  }

  @Test
  void removals_reach_a_node_with_a_full_disk_and_leave_it() {
    Address missed = network.addPerson(Role.MEMBER).address();
    Address later = network.addPerson(Role.MEMBER).address();
    Parley joined = network.addNode("second");
    await().until(() -> rosterStatus(joined, later) == RosterStatus.MEMBER);
    network.stop("second");
    await(network.client(network.first(), network.root()).groups().create(ChatKind.GROUP, "more"));
    await(admin.remove(missed));

    Parley full =
        network.start(
            "second",
            options ->
                options.withStore(
                    OptionsEditor.with(options.store(), "minFreeDiskBytes", 1L << 60)));
    await().until(() -> rosterStatus(full, missed) == RosterStatus.FORMER);

    await(NetworkClient.of(network.client(full, network.root())).remove(later));
    await().until(() -> rosterStatus(network.first(), later) == RosterStatus.FORMER);
  }

  private void configure(Term term, long value) {
    Terms terms = Terms.NONE.with(term, value);
    network.byRoot(OpType.CONFIGURE, network.root().address(), Role.MEMBER, terms);
  }

  private void send(ParleyClientImpl from, String text) {
    Recipient to = new Recipient.Peer(network.root().address());
    await(from.send(to, Draft.text(text), WriteConcern.COMMITTED));
  }

  private RosterStatus rosterStatus(Parley node, Address key) {
    return await(reader(node).rosterStatuses(List.of(key))).getFirst();
  }

  private ReaderClient reader(Parley node) {
    return new ReaderClient(vertx, Addresses.of(node.peerId()), 1);
  }
}
