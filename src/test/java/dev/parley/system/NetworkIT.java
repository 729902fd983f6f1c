package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.TestSize;
import dev.parley.Wait;
import dev.parley.client.ClientOptions;
import dev.parley.client.MemberPage;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.system.fixtures.ContinuousWriter;
import dev.parley.system.fixtures.JarNetwork;
import dev.parley.system.fixtures.StoreContents;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three nodes, and people who write on any of them.
@Order(1)
@Tag("slow")
class NetworkIT {

  /// Far more than it takes, for machines that are busy with other things.
  private static final Duration SOON = Duration.ofSeconds(90);

  private static final Set<Integer> LAST = Set.of(2);

  @TempDir private Path directory;

  private final Vertx vertx = Vertx.vertx();
  private final SigningKey ann = SigningKey.random();
  private final SigningKey bob = SigningKey.random();
  private final List<ParleyClientImpl> clients = new ArrayList<>();
  private JarNetwork network;

  @AfterEach
  void stop() throws Exception {
    if (network != null) {
      network.close();
    }
    await(vertx.close());
  }

  @Test
  void every_write_reaches_every_node() throws Exception {
    network = new JarNetwork(vertx, directory, 3);
    network.startAll();
    awaitPeers();
    for (int from = 0; from < 3; from++) {
      SigningKey author = SigningKey.random();
      ParleyClientImpl client = as(author, from);
      Recipient.Peer to = new Recipient.Peer(bob.address());
      Receipt message = await(client.send(to, Draft.text("from " + from), WriteConcern.COMMITTED));
      Hash group = await(client.groups().create(ChatKind.GROUP, "of " + from)).chat();
      await(client.groups().add(group, bob.address(), Role.MEMBER));
      await(client.putIdentity(Bytes.of(new byte[] {1, (byte) from}), 0));
      await(client.markRead(to, message.hlc()));

      for (int at = 0; at < 3; at++) {
        ParleyClientImpl there = as(author, at);
        eventually(() -> !await(there.messages(to, MessageFilter.latest(1))).messages().isEmpty());
        eventually(() -> members(there, group).size() == 2);
        eventually(() -> await(there.identity(author.address())).isPresent());
        eventually(() ->
            await(there.conversations(10, null)).conversations().stream()
                .anyMatch(one -> one.readPosition() == message.hlc()));
      }
    }
    assertSameExports();
  }

  @Test
  void a_node_that_was_down_and_one_that_is_new_catch_up() throws Exception {
    network = new JarNetwork(vertx, directory, 3);
    network.embed(0);
    ContinuousWriter before = write(0, TestSize.of(200, 500));
    network.start(1);
    eventually(() -> before.missingOn(network.url(1)).isEmpty());
    network.kill(1);
    ContinuousWriter meanwhile = write(0, TestSize.of(200, 2_000));
    network.start(1);
    network.embed(2);

    network.converged();
    for (int node : List.of(1, 2)) {
      before.requireAllOn(network.url(node));
      meanwhile.requireAllOn(network.url(node));
    }
    assertSameExports();
  }

  @Test
  void a_partition_with_conflicting_changes_heals_to_the_same_bytes() throws Exception {
    network = new JarNetwork(vertx, directory, 3);
    network.hide();
    network.embedAll();
    awaitPeers();
    SigningKey cat = SigningKey.random();
    SigningKey dan = SigningKey.random();
    Hash group = await(as(ann, 0).groups().create(ChatKind.GROUP, "club")).chat();
    await(as(ann, 0).groups().add(group, bob.address(), Role.MEMBER));
    await(as(ann, 0).groups().add(group, cat.address(), Role.MEMBER));
    for (int at = 0; at < 3; at++) {
      ParleyClientImpl there = as(ann, at);
      eventually(() -> members(there, group).size() == 3);
    }

    network.partition(LAST);
    await(as(ann, 0).groups().remove(group, bob.address()));
    await(as(ann, 2).groups().add(group, bob.address(), Role.ADMIN));
    await(as(ann, 2).groups().remove(group, cat.address()));
    await(as(ann, 1).groups().add(group, cat.address(), Role.ADMIN));
    await(as(ann, 1).groups().add(group, dan.address(), Role.MEMBER));
    await(as(ann, 2).groups().setTitle(group, "apart"));
    assertThat(members(as(ann, 2), group)).doesNotContain(dan.address().toString());
    network.heal(LAST);

    List<String> all =
        List.of(
            ann.address() + " admin",
            bob.address() + " admin",
            cat.address() + " admin",
            dan.address() + " member");
    for (int at = 0; at < 3; at++) {
      ParleyClientImpl there = as(ann, at);
      eventually(() -> Set.copyOf(members(there, group)).equals(Set.copyOf(all)));
    }
    network.terminateAll();
    network.show();
    network.embedAll();
    assertSameExports();
  }

  @Test
  void an_old_directory_and_an_empty_node_become_one_network() throws Exception {
    network = new JarNetwork(vertx, directory, 3);
    network.embed(0);
    ContinuousWriter first = write(0, 300);
    network.terminate(0);
    network.embed(1);
    ContinuousWriter second = write(1, 300);
    network.embed(0);
    network.embed(2);

    network.converged();
    for (int node = 0; node < 3; node++) {
      first.requireAllOn(network.url(node));
      second.requireAllOn(network.url(node));
    }
    assertSameExports();
  }

  @Test
  void wrong_clocks_delay_records_but_do_not_split_the_network() throws Exception {
    network = new JarNetwork(vertx, directory, 3);
    network.embed(0);
    network.embed(1, Duration.ofSeconds(20));
    network.embed(2, Duration.ofHours(-1));
    Recipient.Peer to = new Recipient.Peer(bob.address());
    // Half a minute is what a node allows its clients; an hour is too much for them.
    await(as(ann, 1).send(to, Draft.text("from the future"), WriteConcern.COMMITTED));
    await(as(ann, 0).send(to, Draft.text("from the present"), WriteConcern.COMMITTED));
    ParleyClientImpl late = as(ann, 2, Duration.ofHours(-1));
    await(late.send(to, Draft.text("from the past"), WriteConcern.COMMITTED));

    eventually(() -> texts(as(ann, 0), to) == 3);
    eventually(() -> texts(as(ann, 1), to) == 3);
    assertThat(texts(late, to)).isEqualTo(1);
    network.terminate(2);
    network.embed(2);
    eventually(() -> texts(as(ann, 2), to) == 3);
    assertSameExports();
  }

  private void awaitPeers() throws Exception {
    for (int node = 0; node < 3; node++) {
      ParleyClientImpl client = as(ann, node);
      eventually(() -> await(client.status()).getInteger("peers") == 2);
    }
  }

  private ParleyClientImpl as(SigningKey key, int node) throws Exception {
    return as(key, node, Duration.ZERO);
  }

  private ParleyClientImpl as(SigningKey key, int node, Duration ahead) throws Exception {
    InstantSource clock = () -> InstantSource.system().instant().plus(ahead);
    ParleyClientImpl client =
        ParleyClientImpl.create(vertx, ClientOptions.of(network.url(node), key).withClock(clock));
    clients.add(client);
    return client;
  }

  /// Writes about so many messages to a node, all of them committed.
  private ContinuousWriter write(int node, int count) throws Exception {
    CountDownLatch enough = new CountDownLatch(count);
    ContinuousWriter writing = new ContinuousWriter(vertx, WriteConcern.COMMITTED, 200, enough);
    await(writing.until(network.url(node), count), Wait.LONG);
    return writing;
  }

  private static List<String> members(ParleyClientImpl client, Hash group) throws Exception {
    MemberPage page = await(client.groups().members(group, 100, null).otherwise((MemberPage) null));
    return page == null ? List.of() : page.members().stream().map(NetworkIT::nameAndRole).toList();
  }

  private static String nameAndRole(Member member) {
    return member.address() + " " + member.role();
  }

  private static int texts(ParleyClientImpl client, Recipient with) throws Exception {
    return await(client.messages(with, MessageFilter.latest(10))).messages().size();
  }

  private static void eventually(Callable<Boolean> condition) {
    await().atMost(SOON).pollInterval(Duration.ofMillis(500)).until(condition);
  }

  /// While they run, then byte for byte.
  private void assertSameExports() throws Exception {
    network.converged();
    network.terminateAll();
    assertThat(StoreContents.of(network.data(1))).isEqualTo(StoreContents.of(network.data(0)));
    assertThat(StoreContents.of(network.data(2))).isEqualTo(StoreContents.of(network.data(0)));
    assertThat(StoreContents.of(network.data(0))).doesNotStartWith("0 ");
  }
}
