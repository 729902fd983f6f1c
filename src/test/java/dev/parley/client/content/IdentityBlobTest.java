package dev.parley.client.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import dev.parley.client.content.IdentityBlob.Item;
import dev.parley.protocol.Bytes;
import java.util.HexFormat;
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
  void a_name_needs_no_key() {
    IdentityBlob ada = IdentityBlob.EMPTY.withName(" Ada ");

    assertThat(ada.encode()).isEqualTo(hex("e2e103010003416461"));
    assertThat(ada.key()).isEmpty();
    assertThat(ada.name()).contains("Ada");
    assertThat(ada.withName("").name()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "00",
        "e2e101",
        "e2e10400000001" + KEY,
        "e2e10100000001aadd512df66c284d8233be2c268c5c5f0c3758652c4bea3fb8e533ec8b561c",
        "61206e616d65206f6620736f6d65206f746865722070726f6772616d2c206c6f6e676572"
      })
  void a_blob_of_another_format_has_no_name(String blob) {
    assertThat(IdentityBlob.parse(hex(blob))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"01", "0100", "010004426f62", "01ffff426f62"})
  void an_item_that_is_cut_short_is_ignored(String end) {
    IdentityBlob blob = parsed("e2e103" + "640001aa" + end);
    assertThat(blob.items()).containsExactly(new Item(100, hex("aa")));
    assertThat(blob.name()).isEmpty();
  }

  @Test
  void a_name_has_at_most_64_bytes() {
    assertThat(IdentityBlob.EMPTY.withName("é".repeat(32)).name()).contains("é".repeat(32));
    assertThatThrownBy(() -> IdentityBlob.EMPTY.withName("é".repeat(32) + "a"))
        .isInstanceOf(MalformedException.class)
        .hasMessage("name must be at most 64 bytes of UTF-8");
  }

  @Test
  void unknown_items_stay_when_name_and_key_change() {
    Bytes key = Bytes.of(new byte[IdentityBlob.KEY_BYTES]);

    IdentityBlob after =
        parsed("e2e103" + "640002cafe" + "010003426f62" + "c80001aa")
            .withName("Bobby")
            .withKey(key);

    assertThat(after.items())
        .containsExactly(
            new Item(100, hex("cafe")),
            new Item(200, hex("aa")),
            new Item(1, hex("426f626279")),
            new Item(128, key));
    assertThat(IdentityBlob.parse(after.encode())).contains(after);
    assertThatThrownBy(() -> after.withItem(3, Bytes.of(new byte[8_192])))
        .hasMessage("identity must have at most 8192 bytes");
  }

  @Test
  void passkeys_survive_a_rename_but_not_a_new_key() {
    byte[] other = new byte[IdentityBlob.KEY_BYTES];
    other[0] = 1;
    Bytes first = Bytes.of(new byte[IdentityBlob.KEY_BYTES]);
    IdentityBlob blob = IdentityBlob.EMPTY.withKey(first).withItem(129, Bytes.of(new byte[300]));

    assertThat(blob.withName("Ada").withKey(first).withNameDigest().item(129)).isPresent();
    assertThat(blob.withKey(Bytes.of(other)).item(129)).isEmpty();
  }
}
