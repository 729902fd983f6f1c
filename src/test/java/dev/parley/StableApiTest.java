package dev.parley;

import static dev.parley.StableApi.stable;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.parley.base.ParleyException;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.content.Content;
import dev.parley.client.content.Mention;
import dev.parley.protocol.ReadPosition;
import io.vertx.core.Deployable;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A program can use the stable API without touching anything internal.
class StableApiTest {

  private static final Path PAGE = Path.of("src/main/resources/docs/reference/java-api.md");
  private static final Pattern CLASS_NAME = Pattern.compile("(?:[a-z]\\w*\\.)+[A-Z][\\w$]*");
  private static final Pattern FOREIGN_API =
      Pattern.compile(
          "(java|io\\.micrometer|io\\.vertx|io\\.reactivex\\.rxjava3)(?!.*\\.(impl|internal)\\.).*");
  private static final Pattern CODE = Pattern.compile("`([\\w.]+)`");

  /// Records that are complete by definition, and so will never gain a component.
  private static final Set<Class<?>> COMPLETE_RECORDS =
      Set.of(
          Recipient.Peer.class,
          Recipient.Group.class,
          Mention.class,
          ReadPosition.class,
          Content.Previous.class,
          Content.Delete.class,
          Content.Timer.class,
          Content.Moved.class,
          Content.Restore.class,
          Content.Unknown.class,
          Content.Unreadable.class);

  private final List<Class<?>> marked = StableApi.markedTypes();

  @Test
  void every_stable_exception_has_the_common_supertype_and_suffix() {
    assertThat(StableApi.markedTypes().stream().flatMap(StableApi::withNested))
        .filteredOn(Throwable.class::isAssignableFrom)
        .isNotEmpty()
        .allMatch(ParleyException.class::isAssignableFrom)
        .allMatch(type -> type.getName().endsWith("Exception"));
  }

  @Test
  void stable_signatures_name_only_stable_types_and_those_of_public_libraries() {
    List<String> leaks =
        marked.stream()
            .flatMap(StableApi::withNested)
            .flatMap(StableApiTest::signatures)
            .filter(signature -> !classNames(signature).allMatch(StableApiTest::isAllowed))
            .toList();

    assertThat(marked).isNotEmpty();
    assertThat(leaks).isEmpty();
  }

  /// A new field would break the callers of a constructor, and the patterns of a record.
  @Test
  void only_complete_records_exceptions_and_verticles_have_public_constructors() {
    List<Class<?>> constructible =
        marked.stream()
            .flatMap(StableApi::withNested)
            .filter(type -> type.getConstructors().length > 0)
            .filter(type -> !Throwable.class.isAssignableFrom(type))
            .filter(type -> !Deployable.class.isAssignableFrom(type))
            .toList();

    assertThat(constructible).containsExactlyInAnyOrderElementsOf(COMPLETE_RECORDS);
  }

  @Test
  void the_table_of_errors_has_every_exception_and_every_reason_for_a_refusal() throws IOException {
    String errors = Files.readString(PAGE).split("## Errors")[1];

    assertThat(
            marked.stream()
                .flatMap(StableApi::withNested)
                .filter(Throwable.class::isAssignableFrom))
        .allMatch(type -> errors.contains(type.getSimpleName() + "`"));
    assertThat(RefusedException.Reason.values()).allMatch(reason -> errors.contains(reason.name()));
  }

  @Test
  void the_documentation_lists_exactly_the_marked_types() throws IOException {
    List<String> listed = new ArrayList<>();
    for (String line : Files.readAllLines(PAGE)) {
      if (line.startsWith("| `dev.parley.")) {
        List<String> names = CODE.matcher(line).results().map(name -> name.group(1)).toList();
        names.stream().skip(1).forEach(name -> listed.add(names.getFirst() + "." + name));
      }
    }

    assertThat(marked).extracting(Class::getName).containsExactlyInAnyOrderElementsOf(listed);
  }

  /// The declarations of a type and its stable members, with the full names of all types.
  private static Stream<String> signatures(Class<?> type) {
    return Stream.of(
            Stream.ofNullable(type.getGenericSuperclass()).map(Type::getTypeName),
            Stream.of(type.getGenericInterfaces()).map(Type::getTypeName),
            Stream.ofNullable(type.getPermittedSubclasses())
                .flatMap(Stream::of)
                .map(Class::getName),
            stable(type.getDeclaredFields()).map(field -> field.getGenericType().getTypeName()),
            stable(type.getDeclaredConstructors()).map(Executable::toGenericString),
            stable(type.getDeclaredMethods()).map(Executable::toGenericString))
        .flatMap(some -> some)
        .map(signature -> type.getSimpleName() + ": " + signature);
  }

  private static Stream<String> classNames(String signature) {
    return CLASS_NAME.matcher(signature).results().map(MatchResult::group);
  }

  private static boolean isAllowed(String name) {
    try {
      return FOREIGN_API.matcher(name).matches() || StableApi.contains(Class.forName(name));
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void the_interactive_chat_uses_only_the_stable_api() throws ClassNotFoundException {
    JavaClass chat =
        new ClassFileImporter().importClass(Class.forName("dev.parley.cli.chat.LineChat"));

    assertThat(chat.getAccessesFromSelf())
        .filteredOn(access -> access.getTargetOwner().getName().startsWith("dev.parley.client."))
        .isNotEmpty()
        .allMatch(access -> StableApi.contains(access.getTargetOwner().reflect()));
  }
}
