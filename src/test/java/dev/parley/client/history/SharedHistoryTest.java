package dev.parley.client.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.MessageFilter;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.crypto.SigningKey;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several processes write to one history, as a script does while a chat is open. */
class SharedHistoryTest {

  private static final long TIME = 1_700_000_000_000L;
  private static final int MESSAGES = 150;

  @TempDir private Path directory;

  private final Chatter ann = Chatter.create();
  private final Chatter bob = Chatter.create();

  /** The other process: adds messages one by one. */
  static final class Writer {
    public static void main(String[] args) {
      Chatter ann = new Chatter(SigningKey.of(HexFormat.of().parseHex(args[1])));
      Chatter bob = new Chatter(SigningKey.of(HexFormat.of().parseHex(args[2])));
      write(LocalHistory.in(Path.of(args[0]), ann.key()), ann, bob, "there");
    }
  }

  /** Half of the messages are the same everywhere. */
  private static void write(LocalHistory history, Chatter ann, Chatter bob, String name) {
    for (int i = 0; i < MESSAGES; i++) {
      ReadMessage own = ann.from(bob, name + i, TIME + i);
      history.add(List.of(own, ann.from(bob, "both" + i, TIME + i)));
    }
  }

  @Test
  @Tag("slow")
  void two_processes_and_two_threads_lose_nothing_and_store_nothing_twice() throws Exception {
    Process other =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Writer.class.getName(),
                directory.toString(),
                HexFormat.of().formatHex(ann.key().privateKey()),
                HexFormat.of().formatHex(bob.key().privateKey()))
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.INHERIT)
            .start();
    List.of("here", "elsewhere").parallelStream()
        .forEach(name -> write(LocalHistory.in(directory, ann.key()), ann, bob, name));
    assertThat(other.waitFor()).isZero();

    List<String> expected =
        IntStream.range(0, MESSAGES)
            .boxed()
            .flatMap(i -> List.of("here" + i, "there" + i, "elsewhere" + i, "both" + i).stream())
            .toList();
    assertThat(
            LocalHistory.in(directory, ann.key())
                .messages(bob.recipient(), MessageFilter.latest(10 * MESSAGES))
                .messages())
        .extracting(read -> read.message().text())
        .containsExactlyInAnyOrderElementsOf(expected);
  }
}
