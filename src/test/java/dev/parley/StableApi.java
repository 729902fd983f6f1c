package dev.parley;

import dev.parley.base.Stable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the types and members that are marked as stable. */
public final class StableApi {

  private static final Path SOURCES = Path.of("src/main/java");

  private StableApi() {}

  /** The types that carry the mark, ordered by name. */
  public static List<Class<?>> markedTypes() {
    List<Class<?>> types = new ArrayList<>();
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        if (Files.readString(file).contains("\n@Stable\n")) {
          String name = SOURCES.relativize(file).toString().replaceAll("\\.java$", "");
          types.add(Class.forName(name.replaceAll("[/\\\\]", ".")));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
    return types;
  }

  /** Whether a type carries the mark, or is a stable member of one that does. */
  public static boolean contains(Class<?> type) {
    Class<?> outer = type.getDeclaringClass();
    return Modifier.isPublic(type.getModifiers())
        && (outer == null ? type.isAnnotationPresent(Stable.class) : contains(outer));
  }

  /** Returns the public members of a stable type, all of which are stable. */
  public static <M extends Member> Stream<M> stable(M[] members) {
    return Stream.of(members)
        .filter(member -> Modifier.isPublic(member.getModifiers()) && !member.isSynthetic());
  }

  /** Returns a stable type and its stable nested types. */
  public static Stream<Class<?>> withNested(Class<?> type) {
    return Stream.concat(
        Stream.of(type),
        Stream.of(type.getDeclaredClasses())
            .filter(StableApi::contains)
            .flatMap(StableApi::withNested));
  }
}
