package dev.parley;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.network.LinkOptions;
import dev.parley.compat.demos.DemosServerOptions;
import dev.parley.compat.demos.client.DemosOptions;
import dev.parley.compat.demos.mail.MailOptions;
import dev.parley.compat.demos.server.l2ps.L2psServerOptions;
import dev.parley.compat.demos.server.signaling.SignalingServerOptions;
import dev.parley.compat.direct.DirectOptions;
import dev.parley.libp2p.HostOptions;
import dev.parley.libp2p.gossipsub.GossipOptions;
import dev.parley.libp2p.kad.KademliaOptions;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.libp2p.pubsub.TopicOptions;
import dev.parley.libp2p.request.RequestOptions;
import dev.parley.libp2p.yamux.YamuxOptions;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.http.operator.OperatorOptions;
import dev.parley.node.store.db.StoreOptions;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Parameters of withers are named as the components that they change.
class OptionsTest {

  /// All records of options, with those inside of others.
  static List<Record> options() {
    Path path = Path.of("data");
    Map<Class<?>, Record> found = new LinkedHashMap<>();
    Stream.of(
            NodeOptions.at(path),
            DemosServerOptions.NONE
                .withSignaling(SignalingServerOptions.DEFAULT)
                .withL2ps(L2psServerOptions.DEFAULT),
            MailOptions.at(path, StoreOptions.at(path), null),
            DemosOptions.of(URI.create("ws://localhost:1")),
            HostOptions.of(PrivateKey.generate(KeyType.ED25519, new Random(1))),
            DirectOptions.DEFAULT,
            GossipOptions.DEFAULT,
            KademliaOptions.DEFAULT,
            LinkOptions.PERSON,
            OperatorOptions.NONE,
            RequestOptions.DEFAULT,
            TopicOptions.DEFAULT,
            YamuxOptions.DEFAULT)
        .forEach(record -> collect(record, found));
    return List.copyOf(found.values());
  }

  private static void collect(Record record, Map<Class<?>, Record> found) {
    found.putIfAbsent(record.getClass(), record);
    for (Object value : OptionsEditor.components(record).values()) {
      if (value instanceof Record inner && !withers(inner.getClass()).isEmpty()) {
        collect(inner, found);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("options")
  void a_with_method_changes_only_its_own_option(Record record) throws Exception {
    for (Method wither : withers(record.getClass())) {
      Map<String, Object> expected = OptionsEditor.components(record);
      List<Object> arguments = new ArrayList<>();
      for (Parameter parameter : wither.getParameters()) {
        Object value = other(expected.get(parameter.getName()));
        arguments.add(value);
        expected.put(parameter.getName(), value);
      }

      Record changed = (Record) wither.invoke(record, arguments.toArray());

      assertThat(OptionsEditor.components(changed)).as(wither.toString()).isEqualTo(expected);
    }
  }

  @Test
  void every_options_record_is_covered_by_this_test() throws Exception {
    Path classes =
        Path.of(NodeOptions.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    List<Class<?>> tried = options().stream().<Class<?>>map(Record::getClass).toList();
    assertThat(tried).containsAll(recordsWithWithers(classes));
  }

  private static List<Class<?>> recordsWithWithers(Path classes) throws IOException {
    try (Stream<Path> files = Files.walk(classes)) {
      return files
          .map(file -> classes.relativize(file).toString())
          .filter(name -> name.matches(".*(Options|Limits|Rules)\\.class"))
          .<Class<?>>map(name -> load(name.replace(".class", "").replace('/', '.')))
          .filter(type -> type.isRecord() && !withers(type).isEmpty())
          .toList();
    }
  }

  private static Class<?> load(String name) {
    try {
      return Class.forName(name);
    } catch (ClassNotFoundException e) {
      throw new AssertionError(e);
    }
  }

  /// Those whose parameters are components, and not what one is made of.
  private static List<Method> withers(Class<?> type) {
    Map<String, Class<?>> components =
        Stream.of(type.isRecord() ? type.getRecordComponents() : new RecordComponent[0])
            .collect(Collectors.toMap(RecordComponent::getName, RecordComponent::getType));
    return Stream.of(type.getMethods())
        .filter(method -> method.getName().startsWith("with") && method.getReturnType() == type)
        .filter(method -> method.getParameterCount() > 0)
        .filter(method ->
            Stream.of(method.getParameters())
                .allMatch(one -> one.getType() == components.get(one.getName())))
        .toList();
  }

  /// Another value that the constructors accept; the same one where that takes knowledge.
  private static Object other(Object value) {
    if (value instanceof Integer number) {
      return number == 1 ? 2 : number - 1;
    } else if (value instanceof Long number) {
      return number + 1;
    } else if (value instanceof Boolean truth) {
      return !truth;
    } else if (value instanceof Duration duration) {
      return duration.plusMillis(1);
    }
    return value;
  }
}
