package dev.parley;

import dev.parley.base.Preview;
import dev.parley.base.Stable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the types and members that are marked as stable, or as a preview.
public final class StableApi {

  private static final Path SOURCES = Path.of("src/main/java");

  private static final Pattern MARK = Pattern.compile("\n@(Stable|Preview)\n");

  private StableApi() {}

  /// The types that carry the mark, ordered by name.
  public static List<Class<?>> markedTypes() {
    List<Class<?>> types = new ArrayList<>();
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        if (MARK.matcher(Files.readString(file)).find()) {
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

  /// Whether a type carries the mark, or is a stable member of one that does.
  public static boolean contains(Class<?> type) {
    Class<?> outer = type.getDeclaringClass();
    return Modifier.isPublic(type.getModifiers())
        && (outer == null ? isMarked(type) : contains(outer));
  }

  private static boolean isMarked(Class<?> type) {
    return type.isAnnotationPresent(Stable.class) || type.isAnnotationPresent(Preview.class);
  }

  /// Returns the public members of a stable type, all of which are stable.
  public static <M extends Member> Stream<M> stable(M[] members) {
    return Stream.of(members)
        .filter(member -> Modifier.isPublic(member.getModifiers()) && !member.isSynthetic());
  }

  /// Returns a stable type and its stable nested types.
  public static Stream<Class<?>> withNested(Class<?> type) {
    return Stream.concat(
        Stream.of(type),
        Stream.of(type.getDeclaredClasses())
            .filter(StableApi::contains)
            .flatMap(StableApi::withNested));
  }
}
