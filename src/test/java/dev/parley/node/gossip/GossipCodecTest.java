package dev.parley.node.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.Fuzz;
import dev.parley.base.MalformedException;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.DecoderFuzzTest;
import dev.parley.protocol.Hash;
import dev.parley.protocol.RawCbor;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RandomRecords;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class GossipCodecTest {

  private static final Bytes ID = Bytes.of(new byte[GossipMessage.Query.ID_LENGTH]);

  private final RandomRecords records = new RandomRecords(1);

  @ParameterizedTest
  @EnumSource(Domain.class)
  void a_record_arrives_as_it_was_sent(Domain domain) {
    SignedRecord record = records.of(domain);
    assertRecords(GossipCodec.decode(GossipCodec.encode(record)), domain, List.of(record));
  }

  @ParameterizedTest
  @EnumSource(names = {"MESSAGES", "MEMBERS"})
  void a_batch_arrives_in_its_order(Domain domain) {
    List<SignedRecord> sent = List.of(records.of(domain), records.of(domain), records.of(domain));
    List<byte[]> encoded = sent.stream().map(RecordCodec::encode).toList();
    assertRecords(GossipCodec.decode(GossipCodec.encodeBatch(domain, encoded)), domain, sent);
  }

  @Test
  void a_query_arrives_as_it_was_sent() {
    List<Hash> keys = List.of(records.message().key(), records.readMark().key());
    GossipMessage.Query query = new GossipMessage.Query(ID, Domain.READS, keys);
    assertThat(GossipCodec.decode(GossipCodec.encode(query))).isEqualTo(query);
  }

  @Test
  void a_response_arrives_as_it_was_sent() {
    SignedRecord record = records.identity();
    byte[] sent =
        GossipCodec.encodeResponse(ID, Domain.IDENTITY, List.of(RecordCodec.encode(record)));
    GossipMessage.QueryResponse response = (GossipMessage.QueryResponse) GossipCodec.decode(sent);
    assertThat(response.id()).isEqualTo(ID);
    assertRecords(
        new GossipMessage.Records(response.domain(), response.records()),
        Domain.IDENTITY,
        List.of(record));
  }

  @Test
  void unknown_variants_are_skipped() {
    for (String variant : List.of("Ack", "ReadProgressAck", "InboxFanout", "SomethingNew")) {
      byte[] sent =
          new RawCbor(64).map(1).text(variant).map(1).text("a").array(1).uint(1).toArray();
      assertThat(GossipCodec.decode(sent)).isEqualTo(new GossipMessage.Ignored(variant));
    }
  }

  @Test
  void messages_have_the_bytes_that_the_specification_gives() {
    SignedRecord mark = records.readMark();
    byte[] record = RecordCodec.encode(mark);
    assertThat(GossipCodec.encode(mark)).isEqualTo(variant("ReadProgress").raw(record).toArray());

    RawCbor batch = variant("PutMessageBatch").array(GossipCodec.MAX_RECORDS);
    List<byte[]> full = Collections.nCopies(GossipCodec.MAX_RECORDS, record);
    full.forEach(batch::raw);
    assertThat(GossipCodec.encodeBatch(Domain.MESSAGES, full)).isEqualTo(batch.toArray());

    RawCbor query = variant("Query").map(3).text("id").bytes(ID).text("domain").uint(3);
    assertThat(GossipCodec.encode(new GossipMessage.Query(ID, Domain.READS, List.of(mark.key()))))
        .isEqualTo(query.text("keys").array(1).bytes(mark.key()).toArray());

    RawCbor response = variant("QueryResponse").map(3).text("id").bytes(ID).text("domain").uint(3);
    assertThat(GossipCodec.encodeResponse(ID, Domain.READS, List.of(record)))
        .isEqualTo(response.text("records").array(1).bytes(record).toArray());
  }

  @Test
  void a_query_may_have_unknown_fields_and_any_order() {
    Hash key = records.hash();
    RawCbor query = variant("Query").map(5).text("keys").array(1).bytes(key);
    query.text("later").array(2).map(1).uint(7).array(0).map(0).text("domain").uint(3);
    query.text("more").text("a text").text("id").bytes(ID);
    assertThat(GossipCodec.decode(query.toArray()))
        .isEqualTo(new GossipMessage.Query(ID, Domain.READS, List.of(key)));
  }

  @Test
  void a_query_with_a_repeated_field_is_refused() {
    RawCbor query = variant("Query").map(4).text("id").bytes(ID).text("id").bytes(ID);
    query.text("domain").uint(3).text("keys").array(1).bytes(records.hash());
    assertThatThrownBy(() -> GossipCodec.decode(query.toArray())).hasMessageContaining("twice");
  }

  private static RawCbor variant(String name) {
    return new RawCbor(64).map(1).text(name);
  }

  @Test
  void more_than_one_variant_is_refused() {
    byte[] two = new RawCbor(64).map(2).text("Ack").nil().text("Ack").nil().toArray();
    assertThatThrownBy(() -> GossipCodec.decode(two)).isInstanceOf(MalformedException.class);
  }

  @Test
  void an_empty_batch_is_refused() {
    byte[] empty = GossipCodec.encodeBatch(Domain.MESSAGES, List.of());
    assertThatThrownBy(() -> GossipCodec.decode(empty)).isInstanceOf(MalformedException.class);
  }

  @Test
  void a_query_for_more_than_an_answer_holds_is_refused() {
    Hash key = records.message().key();
    List<Hash> many = Collections.nCopies(GossipCodec.MAX_KEYS + 1, key);
    byte[] sent = GossipCodec.encode(new GossipMessage.Query(ID, Domain.MESSAGES, many));
    assertThatThrownBy(() -> GossipCodec.decode(sent)).isInstanceOf(MalformedException.class);
  }

  @Test
  void a_record_in_a_response_that_is_not_canonical_is_refused() {
    byte[] encoded = RecordCodec.encode(records.readMark());
    byte[] longer = Arrays.copyOf(encoded, encoded.length + 1);
    byte[] sent = GossipCodec.encodeResponse(ID, Domain.READS, List.of(longer));
    assertThatThrownBy(() -> GossipCodec.decode(sent)).isInstanceOf(MalformedException.class);
  }

  private static void assertRecords(
      GossipMessage message, Domain domain, List<SignedRecord> expected) {
    GossipMessage.Records records = (GossipMessage.Records) message;
    assertThat(records.domain()).isEqualTo(domain);
    assertThat(records.records())
        .map(RecordCodec::encode)
        .containsExactlyElementsOf(expected.stream().map(RecordCodec::encode).toList());
  }

  @Test
  void mutated_messages_are_read_or_refused() {
    Random random = new Random(Fuzz.SEED);
    List<byte[]> samples = samples();
    Fuzz.repeat(
        150_000,
        () -> {
          byte[] one = samples.get(random.nextInt(samples.size()));
          byte[] other = samples.get(random.nextInt(samples.size()));
          try {
            assertThat(GossipCodec.decode(DecoderFuzzTest.mutate(one, other, random))).isNotNull();
          } catch (MalformedException refused) {
            assertThat(refused.getMessage()).isNotBlank();
          }
        });
  }

  private List<byte[]> samples() {
    List<byte[]> samples = new ArrayList<>();
    for (Domain domain : Domain.values()) {
      samples.add(GossipCodec.encode(records.of(domain)));
    }
    List<byte[]> batch =
        List.of(RecordCodec.encode(records.message()), RecordCodec.encode(records.message()));
    samples.add(GossipCodec.encodeBatch(Domain.MESSAGES, batch));
    samples.add(GossipCodec.encodeResponse(ID, Domain.MESSAGES, batch));
    List<Hash> keys = List.of(records.message().key());
    samples.add(GossipCodec.encode(new GossipMessage.Query(ID, Domain.MEMBERS, keys)));
    return samples;
  }
}
