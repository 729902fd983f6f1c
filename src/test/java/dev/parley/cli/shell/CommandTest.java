package dev.parley.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

class CommandTest {

  private static final class Parent extends Command {

    private final Argument<List<String>> nodes =
        repeatableOption("--node", "URL", String.class).byDefault("home").inherited();
    private Send send;
    private Forget forget;

    Parent() {
      subcommand("send", () -> send = new Send());
      subcommand("forget", () -> forget = new Forget());
    }
  }

  private static final class Send extends Command {

    private final Argument<String> text = parameter("TEXT", String.class);
    private final Argument<List<String>> readers = parameters("READER", String.class).optional();
    private final Argument<Boolean> quiet = flag("--quiet");
    private final Argument<Integer> watch = option("--watch", "N", int.class).withoutValue("2");
    private final Argument<Integer> limit = option("--limit", "N", int.class).byDefault("50");
  }

  private static final class Forget extends Command {

    private final Argument<String> chat = parameter("CHAT", String.class);
    private final Argument<Boolean> all = flag("--all");

    Forget() {
      exactlyOneOf(chat, all);
    }
  }

  private static Parent parse(String line) {
    String[] words = line.split(" ");
    Parent parent = new Parent();
    CommandLine parser = new CommandLine(parent.spec());
    parent.build(Terminal.system(), List.of(words)::contains);
    parser.parseArgs(words);
    return parent;
  }

  @Test
  void arguments_have_the_values_that_were_given() {
    Send send = parse("send hello ann bob --quiet --limit 7 --watch").send;

    assertThat(send.text.get()).isEqualTo("hello");
    assertThat(send.readers.get()).containsExactly("ann", "bob");
    assertThat(send.quiet.get()).isTrue();
    assertThat(send.limit.get()).isEqualTo(7);
    assertThat(send.watch.get()).isEqualTo(2);
  }

  @Test
  void absent_arguments_are_false_empty_null_or_their_default() {
    Send send = parse("send hello").send;

    assertThat(send.quiet.get()).isFalse();
    assertThat(send.readers.get()).isEmpty();
    assertThat(send.watch.get()).isNull();
    assertThat(send.limit.get()).isEqualTo(50);
  }

  @ParameterizedTest
  @CsvSource({
    "send hi, home",
    "--node a send hi, a",
    "send hi --node a, a",
    "--node a --node b send hi, a b",
    "send hi --node a --node b, a b"
  })
  void an_inherited_option_may_stand_before_or_after_the_subcommand(String line, String nodes) {
    assertThat(parse(line).nodes.get()).containsExactly(nodes.split(" "));
  }

  @Test
  void either_of_two_exclusive_arguments_is_accepted() {
    Forget one = parse("forget ann").forget;
    Forget all = parse("forget --all").forget;

    assertThat(one.chat.get()).isEqualTo("ann");
    assertThat(one.all.get()).isFalse();
    assertThat(all.chat.get()).isNull();
    assertThat(all.all.get()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "send, Missing required parameter",
    "send hi --limit many, is not an int",
    "forget, specify one of these",
    "forget ann --all, mutually exclusive"
  })
  void wrong_usage_is_refused(String line, String reason) {
    assertThatThrownBy(() -> parse(line))
        .isInstanceOf(ParameterException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void a_subcommand_that_is_not_named_is_not_created() {
    assertThat(parse("send hi").forget).isNull();
  }
}
