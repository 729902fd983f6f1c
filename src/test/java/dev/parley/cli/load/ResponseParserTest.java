package dev.parley.cli.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import dev.parley.cli.load.ResponseParser.NotHttp;
import dev.parley.node.http.server.Gzip;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResponseParserTest {

  private final ResponseParser parser = new ResponseParser();
  private final List<String> answers = new ArrayList<>();

  private void feed(String text) {
    parser.feed(
        ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1)),
        (status, code, bytes) -> answers.add((status + " " + code).strip() + ":" + bytes));
  }

  @Test
  void answers_in_one_buffer_are_parsed_separately() {
    feed(
        "HTTP/1.1 202 Accepted\r\nContent-Length: 2\r\n\r\n{}"
            + "HTTP/1.1 429 Too Many\r\ncontent-length: 0\r\nRetry-After: 1\r\n\r\n"
            + "HTTP/1.1 204 No Content\r\n\r\n");
    assertThat(answers).containsExactly("202:2", "429:0", "204:0");
  }

  @Test
  void an_answer_may_come_byte_by_byte() {
    String answer = "HTTP/1.1 200 OK\r\nX: y\r\nContent-Length: 12\r\n\r\n0123456789ab";
    answer.chars().forEach(c -> feed(String.valueOf((char) c)));
    assertThat(answers).containsExactly("200:12");
  }

  @Test
  void a_compressed_answer_is_counted_as_it_was_sent_and_must_be_valid() {
    String body = new String(Gzip.compressQuickly(new byte[5_000]), StandardCharsets.ISO_8859_1);
    String head =
        "HTTP/1.1 200 OK\r\ncontent-encoding: gzip\r\ncontent-length: "
            + body.length()
            + "\r\n\r\n";
    (head + body).chars().forEach(c -> feed(String.valueOf((char) c)));
    assertThat(answers).containsExactly("200:" + body.length());

    assertThatThrownBy(() -> feed(head + body.substring(0, body.length() - 1) + "x"))
        .hasMessageContaining("not valid gzip");
  }

  @Test
  void an_answer_with_zstd_must_be_valid_too() {
    String body = new String(Zstd.compress(new byte[5_000]), StandardCharsets.ISO_8859_1);
    String head =
        "HTTP/1.1 200 OK\r\ncontent-encoding: zstd\r\ncontent-length: "
            + body.length()
            + "\r\n\r\n";
    feed(head + body);

    assertThat(answers).containsExactly("200:" + body.length());
    assertThatThrownBy(() -> feed(head + "x" + body.substring(1)))
        .hasMessageContaining("not valid zstd");
  }

  @Test
  void an_interim_answer_is_not_the_answer() {
    feed("HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\nx");
    assertThat(answers).containsExactly("200:1");
  }

  @Test
  void invalid_http_is_refused() {
    assertThatThrownBy(() -> feed("SSH-2.0-OpenSSH\r\n\r\n")).isInstanceOf(NotHttp.class);
  }

  @Test
  void an_endless_head_is_refused() {
    assertThatThrownBy(() -> feed("HTTP/1.1 200 OK\r\nX: " + "y".repeat(20_000)))
        .isInstanceOf(NotHttp.class);
  }

  @Test
  void an_answer_without_a_length_is_refused() {
    assertThatThrownBy(() -> feed("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"))
        .isInstanceOf(NotHttp.class);
  }

  @Test
  void an_error_has_its_code_and_may_end_the_connection() {
    feed("HTTP/1.1 503 Busy\r\nConnection: close\r\nContent-Length: 15\r\n\r\n{\"code\":");
    assertThat(parser.isFinished()).isFalse();
    feed("\"busy\"}");
    assertThat(answers).containsExactly("503 busy:15");
    assertThat(parser.isFinished()).isTrue();
  }
}
