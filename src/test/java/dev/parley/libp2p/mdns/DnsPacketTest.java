package dev.parley.libp2p.mdns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.Malformed;
import io.netty.handler.codec.dns.DnsRecordType;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class DnsPacketTest {

  private static final String QUESTION =
      "000000000001000000000000" + "045f703270045f756470056c6f63616c00" + "000c0001";

  @Test
  void a_query_is_encoded_in_the_standard_form() {
    DnsPacket packet =
        new DnsPacket(
            false, List.of(DnsPacket.question("_p2p._udp.local", DnsRecordType.PTR)), List.of());

    assertThat(HexFormat.of().formatHex(packet.encoded())).isEqualTo(QUESTION);
    assertThat(DnsPacket.decode(packet.encoded())).isEqualTo(packet);
  }

  @Test
  void compressed_names_are_read_in_any_letter_case() {
    DnsPacket packet =
        decode(
            "000084000000000200000000"
                + "045f503270045f554450056c6f63616c00" // 12: _P2p._UDP.local
                + "000c0001"
                + "00000078"
                + "0004"
                + "0178c00c" // x, then a pointer to 12
                + "c027" // the name that begins in the record before
                + "00108001"
                + "00000078"
                + "0003"
                + "026869"); // cache flush, "hi"

    assertThat(packet.records())
        .map(DnsPacket::nameOf)
        .containsExactly("_p2p._udp.local", "x._p2p._udp.local");
    assertThat(DnsPacket.textsOf(packet.records().get(1))).containsExactly("hi");
  }

  @Test
  void texts_of_other_types_and_classes_are_skipped() {
    DnsPacket packet =
        decode(
            "000084000000000200000000"
                + "0161"
                + "00"
                + "0001"
                + "0001"
                + "00000078"
                + "0004"
                + "01020304"
                + "0161"
                + "00"
                + "0010"
                + "0003"
                + "00000078"
                + "0003"
                + "026869");

    assertThat(packet.records()).hasSize(2).flatMap(DnsPacket::textsOf).isEmpty();
  }

  @Test
  void a_text_that_reaches_beyond_its_record_is_refused() {
    DnsPacket packet =
        decode(
            "000084000000000100000000"
                + "0161"
                + "00"
                + "0010"
                + "0001"
                + "00000078"
                + "0003"
                + "096869");

    assertThatThrownBy(() -> DnsPacket.textsOf(packet.records().get(0)))
        .isInstanceOf(Malformed.class);
  }

  @Test
  void a_name_that_points_at_itself_is_refused() {
    refused("000000000001000000000000" + "c00c" + "000c0001");
  }

  @Test
  void a_loop_of_names_is_refused() {
    refused("000000000001000000000000" + "0161c00c" + "000c0001");
  }

  @Test
  void a_compressed_name_that_grows_beyond_its_limit_is_refused() {
    // Each record's name is a label of 60 letters in front of the name before.
    StringBuilder packet = new StringBuilder("000084000000000600000000");
    for (int i = 0; i < 6; i++) {
      packet.append("3c").append("61".repeat(60));
      packet.append(i == 0 ? "00" : "%04x".formatted(0xc000 | (i == 1 ? 12 : 84 + (i - 2) * 73)));
      packet.append("00010001").append("00000078").append("0000");
    }

    refused(packet.toString());
  }

  @Test
  void more_entries_than_fit_are_refused_before_they_are_read() {
    refused("0000" + "0000" + "ffff" + "ffff" + "ffff" + "ffff");
  }

  @Test
  void a_record_that_reaches_beyond_the_packet_is_refused() {
    refused("000084000000000100000000" + "0161" + "00" + "0010" + "0001" + "00000078" + "ffff");
  }

  @Test
  void an_update_is_not_treated_as_a_query() {
    refused(QUESTION.replaceFirst("00000000", "00002800"));
  }

  private static DnsPacket decode(String hex) {
    return DnsPacket.decode(HexFormat.of().parseHex(hex));
  }

  private static void refused(String hex) {
    assertThatThrownBy(() -> decode(hex)).isInstanceOf(Malformed.class);
  }
}
