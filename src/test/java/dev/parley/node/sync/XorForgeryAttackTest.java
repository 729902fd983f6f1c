package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.parley.TestSize;
import dev.parley.node.RecordSigner;
import dev.parley.node.peers.PeerNetwork;
import dev.parley.node.peers.PeerNetwork.Peer;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.ChosenIds;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.sync.Fingerprint;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Messages whose elements cancel out in a leaf of the trees of version 1: whoever lacks all of them
 * has the same root as who has them.
 */
@Tag("slow")
class XorForgeryAttackTest {

  private static final int DIMENSIONS = 256;

  /** So many in one bucket are certain to have a subset that cancels out. */
  private static final int CHOSEN = DIMENSIONS + 1;

  /** Of one id in 65 536 the first two bytes are zero. */
  private static final long TRIALS = CHOSEN * 80_000L;

  private static final File AGES = new File("src/test/resources/vectors/xor-forgery.json");
  private static final long MINUTE = 60_000;

  private static final String TEXT = "spam";

  private static long[] times;

  @TempDir Path directory;

  private PeerNetwork network;
  private Peer holder;
  private Peer victim;
  private List<Message> forged;

  /**
   * When the spam of mallory has an id in bucket 0. An attacker finds these times by brute force.
   * That takes 17 million hashes, so they are in a file, and only the large run finds all again.
   */
  @BeforeAll
  static void search(@TempDir Path elsewhere) throws IOException {
    try (PeerNetwork same = new PeerNetwork(elsewhere, 1)) {
      Peer node = same.start();
      RecordSigner mallory = node.author(666);
      Hash digest = mallory.message(node.author(2).address(), TEXT, 0).digest();
      long last = same.nowMs();
      times =
          new ObjectMapper()
              .readTree(AGES)
              .get("ages")
              .valueStream()
              .mapToLong(age -> last - age.asLong())
              .toArray();
      LongStream found = ChosenIds.timesInBucket0(mallory.address(), digest, last - TRIALS, last);
      assertThat(times).hasSize(CHOSEN).startsWith(found.limit(TestSize.of(4, CHOSEN)).toArray());
    }
  }

  @BeforeEach
  void start() {
    network = new PeerNetwork(directory, 1);
    holder = network.start();
    victim = network.start();
    RecordSigner mallory = holder.author(666);
    Address bob = holder.author(2).address();
    forged =
        cancelling(
            LongStream.of(times)
                .mapToObj(ts -> RecordSigner.stamped(mallory.message(bob, TEXT, ts)))
                .toList());
    holder.hold(forged);
    network.run(MINUTE);
  }

  @AfterEach
  void close() {
    network.close();
  }

  @Test
  void version_1_mistakes_different_replicas_for_equal() {
    holder.host().unhandle(SyncProtocol.RANGES);
    victim.host().unhandle(SyncProtocol.RANGES);
    network.connect(victim.host(), holder.host());
    network.run(10 * MINUTE);
    assertThat(forged).hasSizeGreaterThan(10);
    assertThat(holder.export(Domain.MESSAGES)).hasSameSizeAs(forged);
    assertThat(victim.export(Domain.MESSAGES)).isEmpty();
    assertThat(victim.peers().sync().lastSessionWith(holder.host().peerId())).isEqualTo("equal");
  }

  @Test
  void version_2_finds_and_transfers_the_hidden_records() {
    network.connect(victim.host(), holder.host());
    network.run(MINUTE);
    assertThat(victim.export(Domain.MESSAGES))
        .hasSameSizeAs(forged)
        .isEqualTo(holder.export(Domain.MESSAGES));
  }

  /** Gauss over GF(2), each row with the set of messages that it is the sum of. */
  private static List<Message> cancelling(List<Message> messages) {
    List<BitSet> rows = new ArrayList<>();
    List<BitSet> sums = new ArrayList<>();
    for (int i = 0; i < messages.size(); i++) {
      BitSet row = BitSet.valueOf(element(messages.get(i)));
      BitSet sum = new BitSet();
      sum.set(i);
      for (int j = 0; j < rows.size(); j++) {
        if (row.get(rows.get(j).nextSetBit(0))) {
          row.xor(rows.get(j));
          sum.xor(sums.get(j));
        }
      }
      if (row.isEmpty()) {
        return sum.stream().mapToObj(messages::get).toList();
      }
      rows.add(row);
      sums.add(sum);
    }
    throw new AssertionError(messages.size() + " elements are too few");
  }

  private static byte[] element(Message message) {
    return Fingerprint.element(Fingerprint.item(message.key().view(), 0, Fingerprint.of(message)));
  }
}
