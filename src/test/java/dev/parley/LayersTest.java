package dev.parley;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.parley.client.ParleyClient;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.history.HistoryClient;
import dev.parley.client.history.LocalHistory;
import dev.parley.protocol.Message;
import java.nio.file.Path;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each package uses only the packages below it that are listed here. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("check")
class LayersTest {

  private static final String ROOT = "dev.parley.";
  private static final String BASE = ROOT + "base";

  /** Each top-level package, with those that it may use beside {@code base} and {@code netty}. */
  private static final Map<String, String> LAYERS =
      Map.ofEntries(
          Map.entry("base", ""),
          Map.entry("netty", ""),
          Map.entry("protocol", ""),
          Map.entry("crypto", "protocol"),
          Map.entry("bus", "protocol"),
          Map.entry("store", "protocol bus"),
          Map.entry("export", "protocol bus"),
          Map.entry("libp2p", ""),
          Map.entry("files", "protocol bus store"),
          Map.entry("replica", "protocol crypto bus"),
          Map.entry("gossip", "protocol bus libp2p replica"),
          Map.entry("sync", "protocol bus libp2p replica"),
          Map.entry("confirm", "protocol bus libp2p replica"),
          Map.entry("transfer", "protocol bus libp2p replica"),
          Map.entry("roster", "protocol crypto bus libp2p replica"),
          Map.entry("http", "protocol crypto bus export"),
          Map.entry("direct", "protocol crypto"),
          Map.entry("client", "protocol crypto"),
          Map.entry("demos", "protocol crypto bus store libp2p client shell node"),
          Map.entry("shell", "protocol crypto store http client node"),
          Map.entry(
              "node",
              "protocol crypto bus store files libp2p replica gossip sync confirm transfer roster http client"),
          Map.entry("load", "protocol crypto client"),
          Map.entry("rxjava3", "protocol crypto bus client node"),
          Map.entry(
              "cli",
              "protocol crypto bus store files export libp2p sync http direct client node shell load demos"));

  /**
   * Sub-packages, lowest first. Each uses only those before it, and not the package that contains
   * them.
   */
  private static final Map<String, String> SUB_LAYERS =
      Map.ofEntries(
          Map.entry("store", "db rows inbox group purge events"),
          Map.entry("http", "pool server tls monitor api events push operator network pages"),
          Map.entry("demos", "proof bus mail server client cli"),
          Map.entry("cli", "key link chat node network direct bench"));

  /** Not static: it is large, and would slow down the garbage collection of all later tests. */
  private final JavaClasses classes =
      new ClassFileImporter()
          .withImportOption(location -> !location.contains("/test-classes/"))
          .importPackages("dev.parley");

  static Stream<Arguments> layers() {
    return LAYERS.entrySet().stream().map(layer -> Arguments.of(layer.getKey(), layer.getValue()));
  }

  static Stream<Arguments> subLayers() {
    return SUB_LAYERS.entrySet().stream()
        .map(layer -> Arguments.of(layer.getKey(), layer.getValue()));
  }

  @ParameterizedTest(name = "{0} may use {1}")
  @MethodSource("layers")
  void a_package_uses_only_the_packages_listed_for_it(String name, String used) {
    String[] allowed =
        Stream.of((name + " base netty " + used).split(" "))
            .map(LayersTest::inside)
            .toArray(String[]::new);

    noClasses()
        .that(resideInAPackage(inside(name)))
        .should()
        .dependOnClassesThat(resideInAPackage("dev.parley..").and(notIn(allowed)))
        .check(classes);
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("subLayers")
  void a_sub_package_uses_only_those_below_it(String parent, String order) {
    List<String> allowed = new ArrayList<>();
    for (String name : order.split(" ")) {
      allowed.add(inside(parent + "." + name));
      noClasses()
          .that(resideInAPackage(inside(parent + "." + name)))
          .should()
          .dependOnClassesThat(
              resideInAPackage(inside(parent)).and(notIn(allowed.toArray(String[]::new))))
          .check(classes);
    }
  }

  /** Here the top package is the lowest layer: its sub-packages build on it. */
  @Test
  void the_sub_packages_of_the_client_use_only_those_below_them() {
    List<String> allowed = new ArrayList<>();
    for (String name :
        List.of(
            "client.media",
            "client",
            "client.network",
            "client.conversation",
            "client.cipher",
            "client.e2ee",
            "client.devices",
            "client.files",
            "client.history",
            "client.chat",
            "client.archive")) {
      allowed.add(ROOT + name);
      noClasses()
          .that(resideInAPackage(ROOT + name))
          .should()
          .dependOnClassesThat(
              resideInAPackage(inside("client")).and(notIn(allowed.toArray(String[]::new))))
          .check(classes);
    }
    forbid(inside("client"), "picocli..", "org.jline..");
  }

  @Test
  void top_level_packages_have_no_cycle() {
    slices().matching(ROOT + "(*)..").should().beFreeOfCycles().check(classes);
  }

  @Test
  void only_the_list_of_commands_names_demos() {
    noClasses()
        .that(notIn(inside("demos")))
        .and()
        .doNotHaveSimpleName("RootCommand")
        .should()
        .dependOnClassesThat(resideInAPackage(inside("demos")))
        .check(classes);
  }

  /** Else a command could show what blocking hides, or read a message by rules of its own. */
  @Test
  void the_command_line_reads_messages_only_through_the_chat_client() {
    Map<Class<?>, Set<String>> decided =
        Map.of(
            ParleyClient.class, Set.of("events", "conversations", "send"),
            EncryptedClient.class, Set.of("messages", "conversations", "open", "note"),
            HistoryClient.class, Set.of("of"),
            LocalHistory.class, Set.of("messages", "conversations", "search", "add"),
            Message.class, Set.of("type", "text", "control"));
    noClasses()
        .that(resideInAnyPackage(inside("cli.chat"), inside("shell")))
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe(
                "the chat client decides",
                access ->
                    decided.entrySet().stream()
                        .anyMatch(
                            methods ->
                                access.getTargetOwner().isEquivalentTo(methods.getKey())
                                    && methods.getValue().contains(access.getName()))))
        .check(classes);
  }

  @Test
  void no_package_has_more_than_fifty_classes() {
    Map<String, Long> sizes =
        classes.stream()
            .filter(one -> one.isTopLevelClass() && !one.getSimpleName().equals("package-info"))
            .collect(Collectors.groupingBy(JavaClass::getPackageName, Collectors.counting()));

    assertThat(sizes).allSatisfy((name, size) -> assertThat(size).as(name).isLessThanOrEqualTo(50));
  }

  @Test
  void every_package_says_what_it_contains() {
    assertThat(classes.stream().map(JavaClass::getPackageName).distinct())
        .allSatisfy(
            name ->
                assertThat(Path.of("src/main/java", name.replace('.', '/'), "package-info.java"))
                    .exists());
  }

  @Test
  void every_class_is_in_a_listed_package() {
    assertThat(classes)
        .isNotEmpty()
        .allSatisfy(
            one -> {
              String name = one.getPackageName();
              assertThat(name).startsWith(ROOT);
              assertThat(LAYERS).containsKey(name.substring(ROOT.length()).split("\\.")[0]);
            });
  }

  @Test
  void only_a_few_classes_use_the_internal_api_of_vertx() {
    noClasses()
        .that(notIn(inside("netty")))
        .and()
        .doNotHaveSimpleName("BlockedThreads")
        .should()
        .dependOnClassesThat(resideInAnyPackage("io.vertx..internal..", "io.vertx..impl.."))
        .check(classes);
  }

  @Test
  void base_needs_only_the_jdk() {
    noClasses()
        .that(resideInAPackage(BASE))
        .and()
        .doNotHaveSimpleName("SipHash")
        .should()
        .dependOnClassesThat(notIn("java..", "javax.crypto..", BASE))
        .check(classes);
  }

  /** Not databind: loading it would slow down the start of every command. */
  @Test
  void protocol_needs_only_the_jdk_and_the_streaming_api_of_jackson() {
    String core = "com.fasterxml.jackson.core..";
    String cbor = "com.fasterxml.jackson.dataformat.cbor";
    noClasses()
        .that(resideInAPackage(inside("protocol")))
        .should()
        .dependOnClassesThat(notIn("java..", BASE, inside("protocol"), core, cbor))
        .check(classes);
  }

  @Test
  void keys_and_signatures_need_no_event_loop_and_no_database() {
    forbid(BASE + "..", "io.vertx..", "io.netty..", "org.rocksdb..");
    forbid(inside("crypto"), "io.vertx..", "io.netty..", "org.rocksdb..");
  }

  @Test
  void only_the_store_and_the_mail_touch_a_database() {
    noClasses()
        .that(notIn(inside("store"), inside("demos.mail")))
        .should()
        .dependOnClassesThat(resideInAPackage("org.rocksdb.."))
        .check(classes);
  }

  @Test
  void libp2p_uses_neither_http_nor_the_event_bus() {
    forbid(inside("libp2p"), "io.vertx.ext..", "io.vertx.core.http..", "io.vertx.core.eventbus..");
  }

  @Test
  void only_the_command_line_changes_settings_of_the_whole_process() {
    noClasses()
        .that(notIn(inside("cli"), inside("shell")))
        .and()
        .doNotHaveSimpleName("FallbackLogging")
        .should()
        .dependOnClassesThat(resideInAnyPackage("ch.qos.logback..", "java.util.logging.."))
        .orShould()
        .callMethod(System.class, "setProperty", String.class, String.class)
        .orShould()
        .callMethod(System.class, "getProperties")
        .orShould()
        .dependOnClassesThat()
        .belongToAnyOf(Security.class)
        .check(classes);
  }

  private void forbid(String name, String... forbidden) {
    noClasses()
        .that(resideInAPackage(name))
        .should()
        .dependOnClassesThat(resideInAnyPackage(forbidden))
        .check(classes);
  }

  private static DescribedPredicate<JavaClass> notIn(String... packages) {
    return DescribedPredicate.not(resideInAnyPackage(packages));
  }

  private static String inside(String name) {
    return ROOT + name + "..";
  }
}
