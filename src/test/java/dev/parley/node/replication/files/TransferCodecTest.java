package dev.parley.node.replication.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import dev.parley.node.bus.files.FileRequest;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.FileRef;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TransferCodecTest {

  private static final HexFormat HEX = HexFormat.of();
  private static final String AUTHOR = "aa".repeat(20);
  private static final String ID = "bb".repeat(32);
  private static final String NAME = AUTHOR + ID;
  private static final FileRef REF =
      new FileRef(Address.of(HEX.parseHex(AUTHOR)), Hash.of(HEX.parseHex(ID)));

  @Test
  void requests_have_the_documented_bytes() {
    Map.<String, TransferRequest>of(
            "00" + NAME + NAME, new TransferRequest.Have(List.of(REF, REF)),
            "01" + NAME, new TransferRequest.Get(REF, FileRequest.LIST),
            "02" + NAME + "00000102", new TransferRequest.Get(REF, 258))
        .forEach((hex, request) -> {
          assertThat(HEX.formatHex(TransferCodec.encode(request))).isEqualTo(hex);
          assertThat(TransferCodec.decodeRequest(HEX.parseHex(hex))).isEqualTo(request);
        });
  }

  @Test
  void held_pieces_have_the_documented_bytes() {
    BitSet some = new BitSet();
    some.set(0, 2);
    some.set(9);
    List<BitSet> held = Arrays.asList(null, new BitSet(), some);

    assertThat(HEX.formatHex(TransferCodec.encodeHeld(held))).isEqualTo("000100000100020302");
    assertThat(TransferCodec.decodeHeld(HEX.parseHex("000100000100020302"), 3)).isEqualTo(held);
  }

  @Test
  void malformed_requests_are_refused() {
    for (String hex :
        List.of(
            "",
            "00",
            "00" + NAME.repeat(TransferCodec.MAX_FILES + 1),
            "01" + NAME + "00",
            "02" + NAME,
            "02" + NAME + "ffffffff",
            "02" + NAME + "00002000",
            "03" + NAME)) {
      assertThatThrownBy(() -> TransferCodec.decodeRequest(HEX.parseHex(hex)), hex)
          .isInstanceOf(MalformedException.class);
    }
  }

  @Test
  void malformed_answers_are_refused() {
    for (String hex : List.of("", "0000", "020000", "010002ff", "010401" + "ff".repeat(1_025))) {
      assertThatThrownBy(() -> TransferCodec.decodeHeld(HEX.parseHex(hex), 1), hex)
          .isInstanceOf(MalformedException.class);
    }
  }
}
