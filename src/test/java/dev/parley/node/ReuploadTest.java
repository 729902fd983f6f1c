package dev.parley.node;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Wait;
import dev.parley.client.ApiException;
import dev.parley.client.LiveEvent;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.network.NetworkClient;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.node.backup.Backup;
import dev.parley.node.backup.BackupDirectory;
import dev.parley.node.backup.BackupJob;
import dev.parley.node.backup.BackupProgress;
import dev.parley.node.backup.Restore;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Committed;
import dev.parley.node.config.BackupOptions;
import dev.parley.node.http.HandedBack;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@ExtendWith(VertxExtension.class)
class ReuploadTest {

  @TempDir Path directory;

  @Test
  void devices_bring_back_what_a_restore_has_undone_and_a_second_node_gets_it(Vertx vertx)
      throws IOException {
    try (TestNetwork network = TestNetwork.found(vertx, directory)) {
      SigningKey adaKey = network.addPerson(Role.ADMIN);
      SigningKey xaverKey = network.addPerson(Role.MEMBER);
      ParleyClientImpl ada = network.client(network.first(), adaKey);
      String oldCursor = firstEvent(ada, null).cursor();
      Backup backup = backUp(network.data("first"));

      Hash group = await(ada.groups().create(ChatKind.GROUP, "Race")).chat();
      Recipient chat = new Recipient.Group(group);
      JoinLink link = await(LinkClient.of(ada).forGroup(group, LinkOptions.GROUP)).link();
      SigningKey benKey = network.join(network.first(), link);
      await(ada.groups().add(group, xaverKey.address(), Role.MEMBER));
      await(
          network
              .client(network.first(), benKey)
              .send(chat, Draft.text("at 7"), WriteConcern.ACCEPTED));
      await(ada.groups().remove(group, xaverKey.address()));
      await(NetworkClient.of(ada).removeAlone(xaverKey.address()));
      List<MemberOp> ops = new ArrayList<>(await(ada.groups().ops(network.id())));
      ops.addAll(await(ada.groups().ops(group)));
      List<Message> messages = await(ada.recordPage(chat, MessageFilter.latest(10))).records();

      network.stop("first");
      Restore.run(backup, null, network.data("restored"), BackupProgress.NONE);
      Parley restored = network.start("restored");
      Set<Hash> gossiped = ConcurrentHashMap.newKeySet();
      vertx
          .eventBus()
          .<Committed>consumer(
              Addresses.of(restored.peerId()).stamped(),
              all -> all.body().records().forEach(record -> gossiped.add(record.key())));
      ada = network.client(restored, adaKey);
      ParleyClientImpl ben = network.client(restored, benKey);
      ParleyClientImpl xaver = network.client(restored, xaverKey);
      assertThat(await(xaver.conversations(1, null))).isNotNull();

      List<SignedRecord> lost = missing(ada, "ops", ops);
      assertThat(lost).hasSize(8);
      assertThat(reupload(ada, lost)).containsOnly("accepted");
      assertThat(reupload(ben, missing(ben, "messages", messages))).containsExactly("accepted");

      assertThat(missing(ada, "ops", ops)).isEmpty();
      assertThat(missing(ben, "messages", messages)).isEmpty();
      assertThat(missing(ada, "messages", messages)).as("for the admin of their group").isEmpty();
      assertThat(reupload(ada, ops)).containsOnly("known");
      assertThat(firstEvent(ada, oldCursor)).isInstanceOf(LiveEvent.Resync.class);
      assertThat(((ApiException) failure(xaver.conversations(1, null))).code())
          .isEqualTo("not_invited");
      await()
          .until(
              () -> gossiped.size() > lost.size() && gossiped.contains(messages.getFirst().key()));

      JoinLink forNode = await(LinkClient.of(ada).forNode(LinkOptions.NODE)).link();
      Parley second = network.start("second", options -> options.withJoinLink(forNode));
      network.converged();
      ParleyClientImpl there = network.client(second, benKey);
      assertThat(await(there.groups().ops(group))).hasSize(5).isSubsetOf(ops);
      assertThat(await(there.recordPage(chat, MessageFilter.latest(10))).records())
          .extracting(Message::signed)
          .containsExactly(messages.getFirst().signed());
    }
  }

  private Backup backUp(Path data) throws IOException {
    BackupDirectory target =
        new BackupDirectory(Files.createDirectory(directory.resolve("backups")));
    return new BackupJob(data, data.resolve("node.key"), target, 0, InstantSource.system())
        .run(BackupOptions.KEEP_AS_BEFORE, BackupProgress.NONE)
        .backup();
  }

  private static LiveEvent firstEvent(ParleyClientImpl client, String after) {
    BlockingQueue<LiveEvent> events = new LinkedBlockingQueue<>();
    client.events(after).handler(events::add);
    return Wait.next(events);
  }

  private static List<SignedRecord> missing(
      ParleyClientImpl client, String kind, List<? extends SignedRecord> kept) {
    JsonArray ids = new JsonArray(kept.stream().map(record -> record.key().toHex()).toList());
    JsonArray lacking =
        await(
            client
                .requests()
                .query(
                    "/records/missing",
                    JsonObject.of(kind, ids),
                    answer -> answer.getJsonArray(kind)));
    return kept.stream()
        .filter(record -> lacking.contains(record.key().toHex()))
        .map(SignedRecord.class::cast)
        .toList();
  }

  private static List<String> reupload(
      ParleyClientImpl client, List<? extends SignedRecord> records) {
    return await(
        client.requests().query("/records", HandedBack.request(records), HandedBack::results));
  }
}
