package dev.parley.client.e2ee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.parley.crypto.Mnemonic;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.StringJoiner;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The examples of recovery words that the web client is tested with too.
class WordsVectorsTest {

  private static Iterable<JsonNode> elements(String name) throws IOException {
    try (InputStream in = WordsVectorsTest.class.getResourceAsStream("/vectors/words.json")) {
      return new ObjectMapper().readTree(in).get(name);
    }
  }

  static Iterable<JsonNode> phrases() throws IOException {
    return elements("phrases");
  }

  static Iterable<JsonNode> typos() throws IOException {
    return elements("typos");
  }

  @ParameterizedTest
  @MethodSource("phrases")
  void both_keys_derive_from_twelve_words(JsonNode expected) {
    Mnemonic words = Mnemonic.parse(expected.get("typed").asText());
    UserSecret secret = UserSecret.of(words);
    HexFormat hex = HexFormat.of();

    assertThat(words.words()).isEqualTo(expected.get("words").asText());
    assertThat(words.key(0).address()).hasToString(expected.get("address").asText());
    assertThat(hex.formatHex(secret.bytes())).isEqualTo(expected.get("secret").asText());
  }

  @ParameterizedTest
  @MethodSource("typos")
  void a_misspelled_word_is_named_with_the_closest_words(JsonNode typo) {
    StringJoiner advice = new StringJoiner(" or ", "; did you mean ", "?").setEmptyValue("");
    typo.get("suggestions").forEach(word -> advice.add(word.asText()));

    assertThatThrownBy(() -> Mnemonic.parse("test ".repeat(11) + typo.get("typed").asText()))
        .hasMessage("word 12 of the mnemonic is not in the list" + advice);
  }
}
