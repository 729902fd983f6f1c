package dev.parley;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

/// Marks a test class that can end its JVM, or that looks at the whole JVM. `.ci/all` gives it a
/// JVM of its own. If you name it with other classes, it runs after them.
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("own-jvm")
@Isolated
public @interface OwnJvm {

  /// The reason.
  String value();
}
