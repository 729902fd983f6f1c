package dev.parley.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.Malformed;
import dev.parley.client.IdentityBlob.Item;
import dev.parley.protocol.Bytes;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdentityBlobTest {

  private static final String KEY =
      "28aadd512df66c284d8233be2c268c5c5f0c3758652c4bea3fb8e533ec8b561c";

  private static Bytes hex(String digits) {
    return Bytes.of(HexFormat.of().parseHex(digits));
  }

  private static IdentityBlob parsed(String digits) {
    return IdentityBlob.parse(hex(digits)).orElseThrow();
  }

  @Test
  void a_blob_has_a_key_and_a_name() {
    Bytes blob = hex("e2e10100000007" + KEY + "0103426f62");
    IdentityBlob bob = IdentityBlob.parse(blob).orElseThrow();

    assertThat(bob.epoch()).isEqualTo(7);
    assertThat(bob.key()).isEqualTo(hex(KEY));
    assertThat(bob.hasKey()).isTrue();
    assertThat(bob.name()).contains("Bob");
    assertThat(bob.encode()).isEqualTo(blob);
  }

  @Test
  void a_name_needs_no_key() {
    IdentityBlob ada = IdentityBlob.EMPTY.withName(" Ada ");

    assertThat(ada.encode()).isEqualTo(hex("e2e10100000000" + "00".repeat(32) + "0103416461"));
    assertThat(ada.hasKey()).isFalse();
    assertThat(ada.name()).contains("Ada");
    assertThat(ada.withName("").name()).isEmpty();
  }

  @Test
  void unknown_items_stay_when_name_and_key_change() {
    IdentityBlob before = parsed("e2e101ffffffff" + KEY + "6402cafe" + "0103426f62" + "c801aa");
    IdentityBlob after = before.withName("Bobby").withKey(1, hex("11".repeat(32)));

    assertThat(before.epoch()).isEqualTo(4_294_967_295L);
    assertThat(after.items())
        .containsExactlyInAnyOrder(
            new Item(100, hex("cafe")), new Item(200, hex("aa")), new Item(1, hex("426f626279")));
    assertThat(IdentityBlob.parse(after.encode())).contains(after);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "00",
        "e2e101",
        "e2e10300000001" + KEY,
        "e2e10100000001aadd512df66c284d8233be2c268c5c5f0c3758652c4bea3fb8e533ec8b561c",
        "61206e616d65206f6620736f6d65206f746865722070726f6772616d2c206c6f6e676572"
      })
  void a_blob_of_another_format_has_no_name(String blob) {
    assertThat(IdentityBlob.parse(hex(blob))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"01", "0104", "0104426f62", "01ff426f62"})
  void an_item_that_is_cut_short_is_ignored(String end) {
    IdentityBlob blob = parsed("e2e10100000001" + KEY + "6401aa" + end);
    assertThat(blob.items()).containsExactly(new Item(100, hex("aa")));
    assertThat(blob.name()).isEmpty();
  }

  @Test
  void a_name_has_at_most_64_bytes() {
    assertThat(IdentityBlob.EMPTY.withName("é".repeat(32)).name()).contains("é".repeat(32));
    assertThatThrownBy(() -> IdentityBlob.EMPTY.withName("é".repeat(32) + "a"))
        .isInstanceOf(Malformed.class)
        .hasMessage("name must be at most 64 bytes of UTF-8");
  }

  @Test
  void a_blob_has_the_short_form_as_long_as_its_items_fit() {
    IdentityBlob named = IdentityBlob.EMPTY.withName("a".repeat(64));
    IdentityBlob full = named.withItem(3, hex("010203")).withItem(128, hex("ff".repeat(16)));
    IdentityBlob longer = named.withItem(3, hex("01020304"));

    assertThat(full.encode().toHex()).startsWith("e2e101").hasSize(2 * 128);
    assertThat(longer.encode().toHex()).startsWith("e2e102").endsWith("03000401020304");
    assertThat(IdentityBlob.parse(longer.encode())).contains(longer);
    assertThatThrownBy(() -> named.withItem(3, Bytes.of(new byte[8_192])))
        .hasMessage("identity must have at most 8192 bytes");
  }

  @Test
  void parts_that_do_not_fit_their_fields_are_refused() {
    Bytes key = hex(KEY);
    assertThatThrownBy(() -> new IdentityBlob(1L << 32, key, List.of()))
        .isInstanceOf(Malformed.class);
    assertThatThrownBy(() -> new IdentityBlob(1, hex("00"), List.of()))
        .isInstanceOf(Malformed.class);
    assertThatThrownBy(() -> new Item(256, key)).isInstanceOf(Malformed.class);
  }
}
