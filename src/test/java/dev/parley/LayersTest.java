package dev.parley;

import static com.tngtech.archunit.base.DescribedPredicate.not;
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
import dev.parley.client.store.ChatStorage;
import dev.parley.protocol.SignedMessage;
import java.nio.file.Path;
import java.security.Security;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Each package uses only the packages below it that are listed here.
@TestInstance(Lifecycle.PER_CLASS)
class LayersTest {

  private static final String ROOT = "dev.parley.";
  private static final String BASE = ROOT + "base";
  private static final String NULLNESS = "org.jspecify.annotations";
  private static final String REPLICATION =
      "protocol node.bus libp2p node.replication node.replication.verification";

  private static final String HTTP_ENDPOINTS =
      "protocol crypto node.bus node.pool node.http.request node.http.server node.http.authentication";
  private static final String HTTP =
      HTTP_ENDPOINTS + " node.http node.push node.turn node.monitoring node.site";

  /// Each layer, with those that it may use beside the four of `base`. A layer is a package with
  /// those of its sub-packages that are not listed here.
  private static final Map<String, String> LAYERS =
      Map.ofEntries(
          Map.entry("base", ""),
          Map.entry("base.async", ""),
          Map.entry("base.failure", ""),
          Map.entry("base.netty", ""),
          Map.entry("protocol", ""),
          Map.entry("crypto", "protocol"),
          Map.entry("libp2p", ""),
          Map.entry("client", "protocol crypto"),
          Map.entry("node.bus", "protocol"),
          Map.entry("node.store", "protocol crypto node.bus"),
          Map.entry("node.export", "protocol node.bus"),
          Map.entry("node.files", "protocol node.bus node.store"),
          Map.entry("node.replication", "libp2p"),
          Map.entry("node.replication.verification", "protocol crypto node.bus"),
          Map.entry("node.gossip", REPLICATION),
          Map.entry("node.sync", REPLICATION),
          Map.entry("node.replication.confirm", REPLICATION),
          Map.entry("node.replication.files", REPLICATION),
          Map.entry("node.replication.roster", REPLICATION + " crypto"),
          Map.entry("node.pool", "protocol node.bus"),
          Map.entry("node.http.request", "protocol crypto node.bus"),
          Map.entry(
              "node.http.server",
              "protocol crypto node.bus node.pool node.monitoring node.http.request"),
          Map.entry(
              "node.http.authentication",
              "protocol crypto node.bus node.http.request node.http.server"),
          Map.entry("node.push", HTTP_ENDPOINTS + " node.http"),
          Map.entry("node.turn", HTTP_ENDPOINTS + " node.http"),
          Map.entry("node.monitoring", "protocol crypto node.bus"),
          Map.entry("node.site", HTTP_ENDPOINTS + " node.http"),
          Map.entry("node.http", HTTP_ENDPOINTS + " node.monitoring"),
          Map.entry(
              "node",
              HTTP
                  + " libp2p client node.store node.files"
                  + " node.replication.verification node.gossip node.sync"
                  + " node.replication.confirm node.replication.files node.replication.roster"),
          Map.entry("host", HTTP_ENDPOINTS + " node.http node client"),
          Map.entry("compat.direct", "protocol crypto"),
          Map.entry("compat.demos", "protocol crypto libp2p client node node.bus node.store"),
          Map.entry("rxjava3", "protocol crypto client node node.bus"),
          Map.entry("cli.shell", HTTP + " client node node.store"),
          Map.entry("cli.load", "protocol crypto client"),
          Map.entry(
              "cli.demos",
              "protocol crypto libp2p client node node.bus node.store compat.demos cli.shell"),
          Map.entry(
              "cli",
              HTTP
                  + " libp2p client node node.store node.files node.export"
                  + " compat.direct cli.shell cli.load"
                  + " cli.demos"));

  /// These packages only group layers, and have no classes.
  private static final Set<String> GROUPS = Set.of("compat");

  /// Sub-packages, lowest first. Each uses only those before it, and not the package that contains
  /// them.
  private static final Map<String, String> SUB_LAYERS =
      Map.ofEntries(
          Map.entry(
              "node.store", "db rows inbox group purge events retention write read integrity"),
          Map.entry("node.http", "request server authentication tls api events operator roster"),
          Map.entry("compat.demos", "proof bus mail server client"),
          Map.entry("cli", "shell load key api link chat bot node network direct demos bench"));

  /// Not static: it is large, and would slow down the garbage collection of all later tests.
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
    List<String> allowed =
        List.of((name + " base base.async base.failure base.netty " + used).split(" "));

    noClasses()
        .that(inLayers(List.of(name)))
        .should()
        .dependOnClassesThat(resideInAPackage("dev.parley..").and(not(inLayers(allowed))))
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

  /// The API in the top package forms one layer with the three packages that implement it.
  @Test
  void the_sub_packages_of_the_client_use_only_those_below_them() {
    List<String> allowed = new ArrayList<>();
    for (String layer :
        List.of(
            "client.media",
            "client.content",
            "client client.http client.events client.groups",
            "client.network",
            "client.conversation",
            "client.cipher",
            "client.e2ee",
            "client.devices",
            "client.files",
            "client.store",
            "client.sync",
            "client.chat")) {
      String[] packages =
          Stream.of(layer.split(" ")).map(name -> ROOT + name).toArray(String[]::new);
      allowed.addAll(List.of(packages));
      noClasses()
          .that(resideInAnyPackage(packages))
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
  void the_packages_of_the_node_have_no_cycle() {
    slices().matching(ROOT + "node.(*)..").should().beFreeOfCycles().check(classes);
  }

  @Test
  void layers_have_no_cycle() {
    Set<String> unsorted = new HashSet<>(LAYERS.keySet());
    for (int round = 0; round < LAYERS.size(); round++) {
      unsorted.removeIf(
          name -> Stream.of(LAYERS.get(name).split(" ")).noneMatch(unsorted::contains));
    }
    assertThat(unsorted).isEmpty();
  }

  @Test
  void only_the_list_of_commands_names_demos() {
    noClasses()
        .that(notIn(inside("compat.demos"), inside("cli.demos")))
        .and()
        .doNotHaveSimpleName("RootCommand")
        .should()
        .dependOnClassesThat(resideInAnyPackage(inside("compat.demos"), inside("cli.demos")))
        .check(classes);
  }

  /// Else a command could show what blocking hides, or read a message by rules of its own.
  @Test
  void the_command_line_reads_messages_only_through_the_chat_client() {
    Map<Class<?>, Set<String>> decided =
        Map.of(
            ParleyClient.class, Set.of("events", "conversations", "send"),
            EncryptedClient.class, Set.of("messages", "open", "note"),
            ChatStorage.class, Set.of("history", "chats"),
            SignedMessage.class, Set.of("type", "text", "control"));
    noClasses()
        .that(resideInAnyPackage(inside("cli.chat"), inside("cli.shell")))
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe(
                "the chat client decides",
                access ->
                    decided.entrySet().stream()
                        .anyMatch(methods ->
                            access.getTargetOwner().isAssignableTo(methods.getKey())
                                && methods.getValue().contains(access.getName()))))
        .check(classes);
  }

  @Test
  void every_package_says_what_it_contains() {
    assertThat(classes.stream().map(JavaClass::getPackageName).distinct())
        .allSatisfy(name ->
            assertThat(Path.of("src/main/java", name.replace('.', '/'), "package-info.java"))
                .exists());
  }

  /// NullAway checks only the packages with this annotation.
  @Test
  void every_package_is_null_marked() {
    assertThat(classes.stream().map(JavaClass::getPackage).distinct())
        .isNotEmpty()
        .allMatch(one -> one.isAnnotatedWith(NullMarked.class));
  }

  @Test
  void every_class_is_in_a_listed_package() {
    assertThat(classes)
        .isNotEmpty()
        .filteredOn(one -> !one.getSimpleName().equals("package-info"))
        .allSatisfy(one -> assertThat(LAYERS).as(one.getName()).containsKey(layerOf(one)));
  }

  @Test
  void only_one_package_uses_the_internal_api_of_vertx() {
    noClasses()
        .that(notIn(inside("base.netty")))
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
        .dependOnClassesThat(notIn("java..", "javax.crypto..", NULLNESS, BASE))
        .check(classes);
  }

  /// Not databind: loading it would slow down the start of every command.
  @Test
  void protocol_needs_only_the_jdk_and_the_streaming_api_of_jackson() {
    String core = "com.fasterxml.jackson.core..";
    String cbor = "com.fasterxml.jackson.dataformat.cbor";
    noClasses()
        .that(resideInAPackage(inside("protocol")))
        .should()
        .dependOnClassesThat(
            notIn(
                "java..",
                NULLNESS,
                BASE,
                inside("protocol"),
                core,
                cbor,
                "org.bouncycastle.crypto.digests"))
        .check(classes);
  }

  @Test
  void keys_and_signatures_need_no_event_loop_and_no_database() {
    noClasses()
        .that(inLayers(List.of("base", "crypto")))
        .should()
        .dependOnClassesThat(resideInAnyPackage("io.vertx..", "io.netty..", "org.rocksdb.."))
        .check(classes);
  }

  @Test
  void only_the_store_and_the_mail_touch_a_database() {
    noClasses()
        .that(notIn(inside("node.store"), inside("compat.demos.mail")))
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
        .that(not(inLayers(List.of("cli", "cli.shell"))))
        .and()
        .doNotHaveSimpleName("FallbackLogging")
        .should()
        .dependOnClassesThat(resideInAnyPackage("ch.qos.logback..", "java.util.logging.."))
        .orShould()
        .callMethod(System.class, "setProperty", String.class, String.class)
        .orShould()
        .callMethod(System.class, "getProperties")
        .orShould()
        .callMethod(Locale.class, "setDefault", Locale.class)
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

  private static DescribedPredicate<JavaClass> inLayers(List<String> layers) {
    return DescribedPredicate.describe("are in " + layers, one -> layers.contains(layerOf(one)));
  }

  /// The innermost listed package around a class, or an empty string if there is none.
  private static String layerOf(JavaClass one) {
    String name = one.getPackageName().replace(ROOT, "");
    while (!name.isEmpty() && !LAYERS.containsKey(name) && !GROUPS.contains(name)) {
      name = name.substring(0, Math.max(0, name.lastIndexOf('.')));
    }
    return name;
  }

  private static DescribedPredicate<JavaClass> notIn(String... packages) {
    return not(resideInAnyPackage(packages));
  }

  private static String inside(String name) {
    return ROOT + name + "..";
  }
}
