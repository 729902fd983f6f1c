package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.parley.ExpectedErrors;
import dev.parley.NeedsLinux;
import dev.parley.Programs;
import dev.parley.SystemMessages;
import dev.parley.TestSize;
import dev.parley.Wait;
import dev.parley.cli.InProcessCli;
import dev.parley.cli.KeyFiles;
import dev.parley.client.ParleyClient;
import dev.parley.client.WriteConcern;
import dev.parley.node.bus.network.NetworkState.Peer;
import dev.parley.system.fixtures.ContinuousWriter;
import dev.parley.system.fixtures.DataDirectoryChecks;
import dev.parley.system.fixtures.JarNode;
import dev.parley.system.fixtures.SmallFileSystem;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A disk that runs full: writes are refused with words, reads go on, nothing answered is lost.
@Order(1)
@Tag("slow")
@ExpectedErrors({"writes are refused", "cannot write: ", "cannot sync the log: "})
class FullDiskIT {

  private static final int TEXT = 8_000;
  private static final int MIB = 1 << 20;
  private static final int INODES = 500;
  private static final String ENGLISH = "C.UTF-8";
  private static final String TURKISH = "tr_TR.UTF-8";

  @TempDir private Path directory;

  private final Vertx vertx = Vertx.vertx();
  private final ContinuousWriter writing =
      new ContinuousWriter(vertx, WriteConcern.COMMITTED, TEXT, new CountDownLatch(1));
  private Path disk;

  @AfterEach
  void stop() throws Exception {
    await(vertx.close());
    if (disk != null) {
      SmallFileSystem.remove(disk);
    }
  }

  private Path smallDisk() throws IOException, InterruptedException {
    return disk("size=64m");
  }

  private Path disk(String options) throws IOException, InterruptedException {
    Path mounted = Files.createDirectory(directory.resolve("disk"));
    assumeTrue(
        SmallFileSystem.tmpfs(mounted, options),
        "needs Linux and the right to mount, as root has it");
    disk = mounted;
    return mounted;
  }

  private static Map<String, String> minFree(int mebibytes) {
    Map<String, String> environment = new HashMap<>(JarNode.UNLIMITED);
    environment.put("PARLEY_STORE_MIN_FREE_DISK_MB", String.valueOf(mebibytes));
    environment.put("PARLEY_STORE_CACHE_MB", "8");
    return environment;
  }

  private static Map<String, String> withoutReserveIn(String locale) throws Exception {
    Map<String, String> environment = minFree(0);
    environment.putAll(SystemMessages.environmentOf(locale));
    return environment;
  }

  /// Leaves about so much of the disk free.
  private static Path fill(Path disk, int freeMebibytes) throws IOException {
    Path ballast = disk.resolve("ballast");
    try (OutputStream out = Files.newOutputStream(ballast)) {
      byte[] block = new byte[MIB];
      while (Files.getFileStore(disk).getUsableSpace() > (freeMebibytes + 1L) * MIB) {
        out.write(block);
      }
    }
    return ballast;
  }

  private void assertRefusedForLackOfSpace() {
    assertThat(writing.refusal().status()).isEqualTo(503);
    assertThat(writing.refusal().code()).isEqualTo("unavailable");
  }

  @Test
  void writes_are_refused_when_space_is_low_and_resume_when_it_is_freed() throws Exception {
    Path data = smallDisk().resolve("data");
    try (JarNode node = JarNode.start(data, minFree(8))) {
      URI url = node.url();
      assertThat(writing.isTaken(url)).isTrue();
      Path ballast = fill(disk, 10);
      await(writing.until(url), Wait.LONG);

      assertRefusedForLackOfSpace();
      assertThat(node.log())
          .contains("writes are refused: the disk is nearly full", "8 MiB needed");
      writing.requireAllOn(url);

      Files.delete(ballast);
      await().until(() -> writing.isTaken(url));
      writing.requireAllOn(url);
      assertThat(node.terminate()).isZero();
    }
    DataDirectoryChecks.assertSound(data);
  }

  @ParameterizedTest
  @ValueSource(strings = {ENGLISH, TURKISH})
  void a_full_disk_refuses_writes_and_loses_nothing(String locale) throws Exception {
    Path data = smallDisk().resolve("data");
    try (JarNode node = JarNode.start(data, withoutReserveIn(locale))) {
      URI url = node.url();
      assertThat(writing.isTaken(url)).isTrue();
      Path ballast = fill(disk, TestSize.of(2, 4));
      await(writing.until(url), Wait.LONG);

      assertRefusedForLackOfSpace();
      assertThat(node.log()).contains("ERROR cannot write: ");
      writing.requireAllOn(url);

      Files.delete(ballast);
      await().until(() -> writing.isTaken(url));
      writing.requireAllOn(url);
      assertThat(node.terminate()).isZero();
    }
    DataDirectoryChecks.assertSound(data);
    try (JarNode node = JarNode.start(data, minFree(0))) {
      writing.requireAllOn(node.url());
      assertThat(node.terminate()).isZero();
    }
  }

  /// The free space shows nothing of this, so the node notices only when a write fails.
  @ParameterizedTest
  @ValueSource(strings = {ENGLISH, TURKISH})
  void a_disk_without_inodes_refuses_files_until_some_are_freed(String locale) throws Exception {
    Path data = disk("size=256m,nr_inodes=" + INODES).resolve("data");
    try (JarNode node = JarNode.start(data, withoutReserveIn(locale))) {
      InProcessCli shell = new InProcessCli().environment("PARLEY_PASSPHRASE", "try");
      String key = directory.resolve("key.json").toString();
      String own = KeyFiles.create(key, "try");
      Path photo = Files.write(directory.resolve("photo.bin"), new byte[1_000]);
      String[] send = {
        "chat",
        "--key",
        key,
        "--node",
        node.url().toString(),
        "send",
        own,
        "--file",
        photo.toString()
      };
      List<Path> ballast = useUpInodes(disk);

      InProcessCli.Result refused = shell.run(send);

      assertThat(refused.code()).isEqualTo(1);
      assertThat(refused.err()).contains("disk_low");
      assertThat(writing.isTaken(node.url())).isTrue();

      for (Path file : ballast) {
        Files.delete(file);
      }
      InProcessCli.Result sent = shell.run(send);
      assertThat(sent.code()).as(sent.err()).isZero();
    }
  }

  private static List<Path> useUpInodes(Path disk) {
    List<Path> files = new ArrayList<>();
    assertThatIOException()
        .isThrownBy(() -> {
          while (files.size() <= INODES) {
            files.add(Files.createTempFile(disk, "ballast", null));
          }
        });
    return files;
  }

  /// Needs no mounting: a limit on the size of files makes writes fail as a full disk does.
  @Test
  @NeedsLinux
  void failing_disk_writes_are_refused_and_nothing_is_lost() throws Exception {
    Programs.assumeInstalled("prlimit");
    Path data = directory.resolve("data");
    Map<String, String> environment = minFree(0);
    // With small buffers, the store begins a new log before the old one reaches the limit.
    environment.put("PARLEY_STORE_CACHE_MB", "64");
    try (JarNode node = JarNode.start(data, environment)) {
      URI url = node.url();
      assertThat(writing.isTaken(url)).isTrue();
      Programs.run(new ProcessBuilder("prlimit", "--pid=" + node.pid(), "--fsize=" + MIB));
      await(writing.until(url), Wait.LONG);

      assertRefusedForLackOfSpace();
      assertThat(node.log()).contains("ERROR cannot write: ");
      writing.requireAllOn(url);

      node.kill();
    }
    try (JarNode node = JarNode.start(data, minFree(0))) {
      assertThat(writing.isTaken(node.url())).isTrue();
      writing.requireAllOn(node.url());
      assertThat(node.terminate()).isZero();
    }
    DataDirectoryChecks.assertSound(data);
  }

  @Test
  void a_node_that_cannot_store_what_it_fetches_does_not_blame_its_peer() throws Exception {
    try (JarNode peer = JarNode.start(directory.resolve("peer"), Map.of())) {
      assertThat(writing.isTaken(peer.url())).isTrue();
      Map<String, String> environment = minFree(1 << 30);
      environment.put("PARLEY_P2P_BOOTSTRAP", peer.address());
      environment.put("PARLEY_HTTP_SHOW_PEERS", "true");

      try (JarNode node = JarNode.start(directory.resolve("data"), environment)) {
        ParleyClient client = writing.client(node.url());
        await().until(() -> await(client.status()).encode().contains(Peer.NOT_STORED));
      }
    }
  }

  @Test
  void an_impossible_free_space_minimum_refuses_writes_from_the_start() throws Exception {
    Path data = directory.resolve("data");
    try (JarNode node = JarNode.start(data, minFree(1 << 30))) {
      await(writing.until(node.url()), Wait.LONG);

      assertRefusedForLackOfSpace();
      assertThat(writing.count()).isZero();
      writing.requireAllOn(node.url());
    }
  }
}
