package dev.parley.rxjava3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.StableApi;
import dev.parley.base.Preview;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.streams.ReadStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The RxJava API and the stable API with futures have the same methods.
class CoverageTest {

  private static final String PACKAGE = CoverageTest.class.getPackageName();

  /// The stable types with asynchronous methods. Only Vert.x calls those of a verticle.
  static Stream<Class<?>> asynchronousTypes() {
    return StableApi.markedTypes().stream()
        .filter(type -> !type.isAnnotationPresent(Preview.class))
        .filter(type -> !Deployable.class.isAssignableFrom(type))
        .filter(type -> methods(type).anyMatch(CoverageTest::isAsynchronous));
  }

  @ParameterizedTest
  @MethodSource("asynchronousTypes")
  void every_method_has_a_twin(Class<?> type) throws ClassNotFoundException {
    Class<?> twin = Class.forName(PACKAGE + "." + type.getSimpleName());
    List<String> expected =
        methods(type)
            .filter(method -> isAsynchronous(method) || !Modifier.isStatic(method.getModifiers()))
            .map(method -> withRxTypes(signature(method)))
            .toList();

    assertThat(methods(twin).map(CoverageTest::signature)).containsAll(expected);
  }

  @ParameterizedTest
  @MethodSource("asynchronousTypes")
  void no_method_exists_only_in_the_twin(Class<?> type) throws ClassNotFoundException {
    Class<?> twin = Class.forName(PACKAGE + "." + type.getSimpleName());

    assertThat(
            methods(twin)
                .filter(method -> !method.getName().matches("getDelegate|newInstance"))
                .map(CoverageTest::signature))
        .isSubsetOf(methods(type).map(method -> withRxTypes(signature(method))).toList());
  }

  private static Stream<Method> methods(Class<?> type) {
    return StableApi.stable(type.getDeclaredMethods());
  }

  private static boolean isAsynchronous(Method method) {
    return method.getReturnType() == Future.class || method.getReturnType() == ReadStream.class;
  }

  /// Without the names of packages, since a twin has the same simple name.
  private static String signature(Method method) {
    String parameters =
        Stream.of(method.getGenericParameterTypes())
            .map(Type::getTypeName)
            .collect(Collectors.joining(", ", "(", ")"));
    return (method.getGenericReturnType().getTypeName() + " " + method.getName() + parameters)
        .replaceAll("\\b[a-z]\\w*\\.", "");
  }

  private static String withRxTypes(String signature) {
    return signature
        .replaceFirst("^Future<Void>", "Completable")
        .replaceFirst("^Future<Optional<(.*?)>> (?=\\w+\\()", "Maybe<$1> ")
        .replaceFirst("^Future<", "Single<")
        .replaceFirst("^ReadStream<", "Flowable<");
  }
}
