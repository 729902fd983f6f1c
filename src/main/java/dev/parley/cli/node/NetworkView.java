package dev.parley.cli.node;

import static dev.parley.client.http.JsonFields.flag;
import static dev.parley.client.http.JsonFields.integer;
import static dev.parley.client.http.JsonFields.object;
import static dev.parley.client.http.JsonFields.objects;
import static dev.parley.client.http.JsonFields.text;
import static dev.parley.client.http.JsonFields.texts;

import dev.parley.base.MalformedException;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import dev.parley.cli.shell.ShortNumber;
import dev.parley.protocol.records.Domain;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats a node and its peers for 80 columns. Text from others is made [Printable].
final class NetworkView {

  private static final int WIDTH = 79;
  private static final String INDENT = "      ";

  /// The sync domains that fit as table columns. Any domain that is out of sync also gets its own
  /// line.
  private static final List<String> DOMAINS =
      Stream.of(Domain.values()).limit(4).map(Domain::kind).toList();

  private static final String ROW = "%-7s%-14s%7s%8s%s";

  private final JsonObject node;
  private final JsonObject network;
  private final List<JsonObject> peers;
  private final List<String> lines = new ArrayList<>();

  private NetworkView(JsonObject node) {
    this.node = node;
    this.network = object(node, "network");
    this.peers = objects(network, "peers");
  }

  /// Formats a response to `GET /node`.
  static List<String> of(JsonObject node) {
    try {
      NetworkView view = new NetworkView(node);
      view.itself();
      view.mesh();
      view.totals();
      return view.lines;
    } catch (ClassCastException | MalformedException e) {
      throw new Failure(
          "the node's response lacks the network state: does it run another version?", e);
    }
  }

  private void itself() {
    line("node  " + text(node, "peer_id") + "  version " + text(node, "version"));
    for (String address : texts(node, "addresses")) {
      line(INDENT + address.replace("/p2p/" + text(node, "peer_id"), ""));
    }
    line(INDENT + peerSummary());
    line("");
    objects(node, "warnings").forEach(this::warning);
  }

  private void warning(JsonObject warning) {
    StringBuilder text = new StringBuilder("! " + text(warning, "code") + ":");
    for (String word : Printable.of(text(warning, "detail")).split(" ")) {
      if (text.length() + 1 + word.length() > WIDTH) {
        line(text.toString());
        text.setLength(0);
        text.append(' ');
      }
      text.append(' ').append(word);
    }
    line(text.toString());
    line("");
  }

  private String peerSummary() {
    long connected = integer(node, "peers");
    if (connected == 0) {
      return "no peers";
    }
    if (flag(network, "catching_up")) {
      return count(connected, "peer") + ", none in sync yet: catching up";
    }
    if (!isNamed()) {
      return count(connected, "peer");
    }
    long meshed = peers.stream().filter(NetworkView::isInMesh).count();
    long equal = peers.stream().filter(NetworkView::isEqual).count();
    return count(connected, "peer")
        + String.format(
            Locale.ROOT, ", %d in the mesh, %d in sync at the last comparison", meshed, equal);
  }

  /// Whether the response includes the peer ids.
  private boolean isNamed() {
    return peers.stream().allMatch(peer -> peer.containsKey("peer_id"));
  }

  private static boolean isInMesh(JsonObject peer) {
    return !texts(peer, "mesh").isEmpty();
  }

  private static boolean isEqual(JsonObject peer) {
    List<JsonObject> domains = objects(peer, "sync");
    return !domains.isEmpty() && domains.stream().allMatch(NetworkView::isInSync);
  }

  private static boolean wasCompared(JsonObject domain) {
    return domain.getLong("equal_ms_ago") != null
        || integer(domain, "missing_here") + integer(domain, "missing_there") > 0;
  }

  private static boolean isInSync(JsonObject domain) {
    return domain.getLong("equal_ms_ago") != null
        && integer(domain, "missing_here") == 0
        && integer(domain, "missing_there") == 0;
  }

  private void mesh() {
    if (peers.isEmpty()) {
      return;
    }
    if (!isNamed()) {
      long equal = peers.stream().filter(NetworkView::isEqual).count();
      line(String.format(Locale.ROOT, "%d of %s in sync", equal, count(peers.size(), "peer")));
      line("who they are is for operators: add --data DIR, or --key FILE");
      line("");
      return;
    }
    line(String.format(Locale.ROOT, ROW, "[node]", "", "score", "rtt", columns(kind -> kind)));
    long hidden = integer(node, "peers") - peers.size();
    for (int i = 0; i < peers.size(); i++) {
      boolean last = hidden <= 0 && i == peers.size() - 1;
      line("  |");
      peer(peers.get(i), last ? "   " : "  |");
    }
    if (hidden > 0) {
      line("  |");
      line("  +--- and " + count(hidden, "more peer"));
    }
    line("");
    line("  == in the mesh   -- connected only   > dialled by this node   < by the peer");
    line("  =3s in sync 3 s ago   -7 +2 missing here and there   ? never compared");
    line("");
  }

  private void peer(JsonObject peer, String below) {
    String link = isInMesh(peer) ? "==" : "--";
    String arrow = text(peer, "direction").equals("outbound") ? ">" : "<";
    String id = Printable.of(text(peer, "peer_id"));
    List<JsonObject> domains = objects(peer, "sync");
    line(
        String.format(
            Locale.ROOT,
            ROW,
            "  +" + link + arrow,
            ".." + id.substring(Math.max(0, id.length() - 11)),
            ShortNumber.score(peer.getDouble("score")),
            ShortNumber.time(peer.getLong("round_trip_ms")),
            columns(kind -> cell(domains, kind))));
    String indent = below + "     ";
    line(indent + peer.getString("address") + "  " + peer.getString("agent"));
    domains.stream()
        .filter(domain -> wasCompared(domain) && !isInSync(domain))
        .forEach(domain -> line(indent + words(domain)));
    long silent = integer(peer, "silent_ms");
    if (silent > 0) {
      line(indent + "has not answered in gossip for " + ShortNumber.age(silent));
    }
    String session = text(peer, "last_session");
    if (session.startsWith("failed")) {
      line(indent + "last comparison " + session);
    }
  }

  private static String columns(UnaryOperator<String> cell) {
    return DOMAINS.stream()
        .map(cell)
        .map(text -> String.format(Locale.ROOT, " %-10s", text))
        .collect(Collectors.joining());
  }

  private static String cell(List<JsonObject> domains, String kind) {
    for (JsonObject domain : domains) {
      if (text(domain, "domain").equals(kind) && wasCompared(domain)) {
        return isInSync(domain)
            ? "=" + ShortNumber.age(domain.getLong("equal_ms_ago"))
            : String.format(
                Locale.ROOT,
                "-%s +%s",
                ShortNumber.number(integer(domain, "missing_here")),
                ShortNumber.number(integer(domain, "missing_there")));
      }
    }
    return "?";
  }

  private static String words(JsonObject domain) {
    Long equal = domain.getLong("equal_ms_ago");
    return String.format(
        Locale.ROOT,
        "%s: %d missing here, %d there; %s",
        text(domain, "domain"),
        integer(domain, "missing_here"),
        integer(domain, "missing_there"),
        equal == null ? "never in sync" : "equal " + ShortNumber.age(equal) + " ago");
  }

  private void totals() {
    JsonObject received = object(network, "received");
    line(
        String.format(
            Locale.ROOT,
            "records %s new from peers, %s duplicates",
            number(received, "stored"),
            number(received, "duplicates")));
    JsonObject gossip = object(network, "gossip");
    line(
        String.format(
            Locale.ROOT,
            "gossip  out %s messages of %s records, in %s messages of %s records",
            number(gossip, "published"),
            number(gossip, "announced"),
            number(gossip, "received"),
            number(gossip, "records")));
    line(
        String.format(
            Locale.ROOT,
            "        %s rejected, %s ignored, %s dropped; commits p50 %s, p99 %s",
            number(gossip, "rejected"),
            number(gossip, "ignored"),
            number(gossip, "dropped"),
            ShortNumber.micros(integer(gossip, "commit_p50_us")),
            ShortNumber.micros(integer(gossip, "commit_p99_us"))));
    long reconnects = integer(gossip, "reconnects");
    if (reconnects > 0) {
      line("        connected again to silent peers: " + count(reconnects, "time"));
    }
    JsonObject sync = object(network, "sync");
    line(
        String.format(
            Locale.ROOT,
            "sync    %s sessions, %s failed; %s records in, %s out, %s refused; %sB, %s trips",
            number(sync, "sessions"),
            number(sync, "failures"),
            number(sync, "stored"),
            number(sync, "pushed"),
            number(sync, "refused"),
            number(sync, "bytes"),
            number(sync, "round_trips")));
    JsonObject files = object(network, "files");
    line(
        String.format(
            Locale.ROOT,
            "files   %s incomplete, %sB missing; %sB in, %sB out, %s wrong pieces",
            number(files, "missing"),
            number(files, "missing_bytes"),
            number(files, "fetched_bytes"),
            number(files, "served_bytes"),
            number(files, "wrong_pieces")));
    JsonObject discovery = object(network, "discovery");
    line(
        String.format(
            Locale.ROOT,
            "known   %s peers, %s in the routing table; kademlia: %s",
            number(discovery, "known"),
            number(discovery, "routing_table"),
            discovery.getString("mode")));
  }

  private static String number(JsonObject json, String field) {
    return ShortNumber.number(integer(json, field));
  }

  private static String count(long number, String what) {
    return number + " " + what + (number == 1 ? "" : "s");
  }

  private void line(String text) {
    String safe = Printable.of(text).stripTrailing();
    lines.add(safe.length() <= WIDTH ? safe : safe.substring(0, WIDTH - 2) + "..");
  }
}
