package dev.parley.compat.demos.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class JsonTest {

  private static final ObjectMapper JACKSON =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  private static Json parse(String text) throws InvalidJson {
    return Json.parse(text.getBytes(UTF_8));
  }

  @Test
  void members_come_out_as_they_were_sent() throws Exception {
    Json json = parse(" { \"a\" : [ 1.50, {\"x\":\"\\u00e9é\"} ] , \"b\":-0e5,\"a b\":null } ");

    Map<String, Json> members = json.members("a", "b", "a b", "c").byName();

    assertThat(members).containsOnlyKeys("a", "b", "a b", "c");
    assertThat(members.get("c")).isSameAs(Json.ABSENT);
    assertThat(members.get("a").source()).isEqualTo("[ 1.50, {\"x\":\"\\u00e9é\"} ]");
    assertThat(members.get("b").source()).isEqualTo("-0e5");
    assertThat(members.get("a b").isNull()).isTrue();
  }

  @Test
  void the_last_duplicate_name_wins_even_if_it_is_escaped() throws Exception {
    Json json = parse("{\"type\":\"first\",\"ty\\u0070e\":\"second\"}");

    assertThat(json.members("type").get("type").text()).isEqualTo("second");
  }

  @Test
  void escapes_are_understood() throws Exception {
    assertThat(parse("\"\\\"\\\\\\/\\b\\f\\n\\r\\t\\u0041\\ud83d\\ude00\"").text())
        .isEqualTo("\"\\/\b\f\n\r\tA\ud83d\ude00");
  }

  @ParameterizedTest
  @ValueSource(strings = {"null", "false", "\"\"", "0", "-0", "0.000", "0e99", "1e-400"})
  void values_that_are_falsy_in_javascript_are_false(String text) throws Exception {
    assertThat(parse(text).isTruthy()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "\"0\"", "-1", "0.001", "1e-300", "{}", "[]", "[0]"})
  void values_that_are_truthy_in_javascript_are_true(String text) throws Exception {
    assertThat(parse(text).isTruthy()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "", " ", "not json", "{", "{\"a\"}", "{\"a\":}", "{\"a\":1,}", "[1,]", "[,1]", "01", "1.",
        ".5", "+1", "1e", "-", "tru", "nul", "\"", "\"\\x\"", "\"\\u12g4\"", "\"\n\"", "{} {}",
        "'a'", "{a:1}", "\ufeff{}", "NaN", "[1 2]", "{\"a\":1 \"b\":2}", "]", "\u0000"
      })
  void invalid_json_is_refused(String text) {
    assertThatThrownBy(() -> parse(text)).isInstanceOf(InvalidJson.class);
  }

  @Test
  void invalid_utf8_is_refused() {
    byte[][] wrong = {
      {'"', (byte) 0xc0, (byte) 0x80, '"'},
      {'"', (byte) 0xc1, (byte) 0xbf, '"'},
      {'"', (byte) 0xed, (byte) 0xa0, (byte) 0x80, '"'},
      {'"', (byte) 0xe0, (byte) 0x80, (byte) 0x80, '"'},
      {'"', (byte) 0xf4, (byte) 0x90, (byte) 0x80, (byte) 0x80, '"'},
      {'"', (byte) 0x80, '"'},
      {'"', (byte) 0xf0, (byte) 0x80, (byte) 0x80, (byte) 0x80, '"'},
      {'"', (byte) 0xc3, '"', '"'},
      {'"', (byte) 0xff, '"'},
      {'"', (byte) 0xe2, (byte) 0x82},
      {'[', 0, ']', 0}
    };
    for (byte[] bytes : wrong) {
      assertThatThrownBy(() -> Json.parse(bytes)).isInstanceOf(InvalidJson.class);
    }
  }

  @Test
  void nesting_depth_is_limited() throws Exception {
    int most = Json.MAX_DEPTH;
    assertThat(parse("[".repeat(most) + "]".repeat(most)).isArray()).isTrue();
    assertThatThrownBy(() -> parse("[".repeat(most + 1) + "]".repeat(most + 1)))
        .isInstanceOf(InvalidJson.class);
    assertThatThrownBy(() -> parse("{\"a\":".repeat(1_000_000))).isInstanceOf(InvalidJson.class);
  }

  @Test
  void a_damaged_text_is_refused_or_has_the_members_that_a_tree_parser_finds() throws Exception {
    String seed =
        "{\"type\":\"mes\\u0073age\",\"payload\":{\"a\":[1,-2.5e+3,true,false,null],\"é\":\"\\ud83d\\ude00€😀\"}}";
    Random random = new Random(7);
    for (int round = 0; round < 30_000; round++) {
      byte[] bytes = seed.getBytes(UTF_8);
      for (int change = random.nextInt(3); change >= 0; change--) {
        bytes[random.nextInt(bytes.length)] =
            (byte) "{}[]\",:\\u0e+-. tn1é".charAt(random.nextInt(19));
      }
      Json json;
      try {
        json = Json.parse(bytes);
      } catch (InvalidJson refused) {
        continue;
      }
      for (Map.Entry<String, Json> member : json.members("type", "payload").byName().entrySet()) {
        assertThat(JACKSON.readTree(member.getValue().source()))
            .isEqualTo(JACKSON.readTree(bytes).path(member.getKey()));
      }
    }
  }
}
