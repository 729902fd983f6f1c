package dev.parley.node.http.roster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.NeedsLinux;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.RawConnection;
import dev.parley.node.http.TestStream;
import dev.parley.node.http.server.HttpLimits;
import dev.parley.node.http.tls.TestTls;
import dev.parley.protocol.Address;
import dev.parley.protocol.records.Terms;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Many people share one IP address at a private node, with the limits of the launcher's heap.
@Tag("slow")
class MeetingTest {

  private static final int PEOPLE = 200;
  private static final int CONNECTIONS = 1_300;
  private static final String UNFINISHED =
      "POST /join HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\nContent-Length: 9\r\n\r\n";

  @TempDir Path directory;

  /// A person with a browser, which has connections of its own.
  private record Person(HttpTestUser user, HttpClient browser) {}

  private PrivateHttpNode start(int connections) {
    Duration never = Duration.ofHours(1);
    HttpOptions usual = HttpOptions.defaults();
    HttpLimits limits = usual.limits().withConnections(connections, 1_000).withTimes(never, never);
    PrivateHttpNode club =
        new PrivateHttpNode(
            directory,
            TestTls.options().withLimits(limits).withRates(usual.perAddress(), usual.perIp()));
    club.node.certificates().set(TestTls.FIRST);
    return club;
  }

  @ParameterizedTest
  @EnumSource(HttpClient.Version.class)
  void two_hundred_people_load_the_page_join_and_chat(HttpClient.Version version) throws Exception {
    try (PrivateHttpNode club = start(CONNECTIONS)) {
      HttpTestNode node = club.node;
      PrivateHttpNode.Link link = club.link(Terms.NONE);
      String url = "https://127.0.0.1:" + node.httpsPort();
      HttpClient.Builder browsers =
          HttpClient.newBuilder().sslContext(TestTls.context()).version(version);
      List<Person> people =
          Stream.generate(() -> new Person(club.stranger(), browsers.build()))
              .limit(PEOPLE)
              .toList();

      for (Person person : people) {
        HttpRequest page = HttpRequest.newBuilder(URI.create(url + "/")).build();
        assertThat(person.browser.send(page, HttpResponse.BodyHandlers.discarding()).statusCode())
            .isEqualTo(200);
      }
      List<Stream<String>> events = new ArrayList<>();
      for (Person person : people) {
        node.servedAt(url, person.browser);
        assertThat(PrivateHttpNode.join(person.user, link).status()).isEqualTo(202);
        events.add(listen(url, person));
      }
      for (int i = 0; i < PEOPLE; i++) {
        node.servedAt(url, people.get(i).browser);
        Address neighbour = people.get((i + 1) % PEOPLE).user.address();
        assertThat(people.get(i).user.now().send(neighbour, "hello " + i + "!").status())
            .isEqualTo(202);
      }

      for (int i = 0; i < PEOPLE; i++) {
        String text = "hello " + i + "!";
        assertThat(events.get((i + 1) % PEOPLE).anyMatch(line -> line.contains(text))).isTrue();
      }
      // With HTTP/1.1 the event stream has a connection of its own. Nobody has lost one.
      assertThat(connections(node))
          .isGreaterThanOrEqualTo(version == HttpClient.Version.HTTP_2 ? PEOPLE : 2 * PEOPLE);
      events.forEach(Stream::close);
    }
  }

  @Test
  void strangers_have_a_fifth_of_the_connections_and_displace_no_member() {
    try (PrivateHttpNode club = start(50)) {
      HttpTestUser ada = club.member();
      List<RawConnection> ofAda = open(club.node, ada, 20);

      List<RawConnection> ofStranger = open(club.node, club.stranger().claiming(ada.address()), 11);

      assertThat(ofStranger.getFirst().readAnswer()).isEmpty();
      assertThat(ofAda).allSatisfy(one -> assertThat(ask(one, ada)).startsWith("HTTP/1.1 200"));
      Stream.concat(ofAda.stream(), ofStranger.stream()).forEach(RawConnection::close);
    }
  }

  @Test
  void further_connections_of_a_member_count_for_the_ip_address() {
    try (PrivateHttpNode club = start(100)) {
      List<RawConnection> ofMallory = open(club.node, club.member(), 64 + 20 + 1);

      assertThat(ofMallory.get(64).readAnswer()).isEmpty();
      ofMallory.forEach(RawConnection::close);
    }
  }

  @Test
  @NeedsLinux
  void busy_connections_from_many_addresses_do_not_keep_a_member_out() throws Exception {
    try (PrivateHttpNode club = start(50)) {
      HttpTestUser ada = club.member();
      List<RawConnection> busy = new ArrayList<>();
      for (int i = 0; i < 50; i++) {
        InetAddress from = InetAddress.getByName("127.0.0." + (2 + i % 5));
        RawConnection one = new RawConnection(new Socket("127.0.0.1", club.node.port(), from, 0));
        // The second request never ends.
        one.write("GET /health/live HTTP/1.1\r\nHost: a\r\n\r\n" + UNFINISHED).readAnswer();
        busy.add(one);
      }

      try (RawConnection ofAda = new RawConnection(club.node.port())) {
        assertThat(ask(ofAda, ada)).startsWith("HTTP/1.1 200");
      }
      busy.forEach(RawConnection::close);
    }
  }

  /// Returns when the stream is live.
  private static Stream<String> listen(String url, Person person) throws Exception {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + "/events"));
    person
        .user
        .requestHeaders("GET", "/events", "", ++person.user.now().ts)
        .forEach(request::header);
    HttpResponse<Stream<String>> response =
        person.browser.send(request.build(), HttpResponse.BodyHandlers.ofLines());
    assertThat(response.statusCode()).isEqualTo(200);
    return response.body();
  }

  /// Connections that are idle after one request.
  private static List<RawConnection> open(HttpTestNode node, HttpTestUser user, int count) {
    List<RawConnection> all = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      all.add(new RawConnection(node.port()));
      assertThat(ask(all.get(i), user)).startsWith("HTTP/1.1 ");
    }
    return all;
  }

  private static String ask(RawConnection connection, HttpTestUser user) {
    return connection
        .write(TestStream.request(user.now(), "/conversations", Map.of()))
        .readAnswer();
  }

  private static double connections(HttpTestNode node) {
    return node.meters.get("parley.http.connections").gauge().value();
  }
}
