package dev.parley.node.gossip;

import static java.util.Objects.requireNonNull;

import dev.parley.libp2p.Loop;
import dev.parley.libp2p.pubsub.Topic;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The outbound side of gossip: publishes the records of this node's clients to the GossipSub mesh.
/// The first record after an idle period is sent immediately; later ones are batched for a few
/// milliseconds.
final class GossipPublisher {

  private static final Logger LOG = LoggerFactory.getLogger(GossipPublisher.class);

  private static final long BATCH_MILLIS = 5;

  /// The target size of a gossip batch, below the 64 KiB RPC limit of many peers. A larger record
  /// is sent alone.
  private static final int BATCH_BYTES = 60_000;

  /// The capacity of the publish queue. Records dropped beyond it reach the peers by anti-entropy
  /// sync.
  private static final int MAX_WAITING = 20_000;

  private final Loop loop;
  private final Map<String, Topic> topics;
  private final GossipCounters counters;
  private final Map<Domain, List<byte[]>> waiting = new EnumMap<>(Domain.class);
  private int waitingRecords;
  private long sentAt;
  private boolean scheduled;

  /// @param topics the topics of all domains, by name
  GossipPublisher(Loop loop, Map<String, Topic> topics, GossipCounters counters) {
    this.loop = loop;
    this.topics = topics;
    this.counters = counters;
    this.sentAt = loop.now() - BATCH_MILLIS;
    for (Domain domain : Domain.values()) {
      waiting.put(domain, new ArrayList<>());
    }
  }

  void committed(List<SignedRecord> records) {
    for (SignedRecord record : records) {
      if (waitingRecords == MAX_WAITING) {
        counters.dropped++;
        continue;
      }
      boolean batched = DomainGossip.of(record.domain()).hasBatches();
      byte[] encoded = batched ? RecordCodec.encode(record) : GossipCodec.encode(record);
      requireNonNull(waiting.get(record.domain())).add(encoded);
      waitingRecords++;
    }
    if (waitingRecords > 0 && !scheduled) {
      schedule();
    }
  }

  private void schedule() {
    long delay = sentAt + BATCH_MILLIS - loop.now();
    if (delay <= 0) {
      send();
      return;
    }
    scheduled = true;
    loop.schedule(
        delay,
        () -> {
          scheduled = false;
          send();
        });
  }

  private void send() {
    sentAt = loop.now();
    waitingRecords = 0;
    for (Domain domain : Domain.SENDING_ORDER) {
      if (DomainGossip.of(domain).hasBatches()) {
        sendBatches(domain);
      } else {
        sendOneByOne(domain);
      }
    }
  }

  private void sendOneByOne(Domain domain) {
    List<byte[]> messages = waiting.put(domain, new ArrayList<>());
    messages.forEach(message -> publish(domain, message, 1));
  }

  private void sendBatches(Domain domain) {
    List<byte[]> records = waiting.put(domain, new ArrayList<>());
    int from = 0;
    int bytes = 0;
    for (int i = 0; i < records.size(); i++) {
      int length = records.get(i).length;
      if (i > from && (bytes + length > BATCH_BYTES || i - from == GossipCodec.MAX_RECORDS)) {
        sendBatch(domain, records.subList(from, i));
        from = i;
        bytes = 0;
      }
      bytes += length;
    }
    if (from < records.size()) {
      sendBatch(domain, records.subList(from, records.size()));
    }
  }

  private void sendBatch(Domain domain, List<byte[]> records) {
    publish(domain, GossipCodec.encodeBatch(domain, records), records.size());
  }

  private void publish(Domain domain, byte[] message, int records) {
    requireNonNull(topics.get(DomainGossip.of(domain).topic()))
        .publish(Buffer.buffer(message))
        .onSuccess(_ -> {
          counters.published++;
          counters.announced += records;
        })
        .onFailure(failure -> {
          counters.dropped += records;
          LOG.debug("{} records were not published: {}", records, failure.getMessage());
        });
  }
}
