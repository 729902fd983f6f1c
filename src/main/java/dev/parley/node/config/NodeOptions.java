package dev.parley.node.config;

import dev.parley.crypto.JoinLink;
import dev.parley.node.InvalidSettingException;
import dev.parley.node.Parley;
import dev.parley.node.ParleyOptions;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.operator.LogControl;
import dev.parley.node.push.PushOptions;
import dev.parley.node.roster.MembershipOptions;
import dev.parley.node.roster.NetworkFile;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.turn.TurnOptions;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// All options of a node, including those that [ParleyOptions] sets only from JSON. Immutable;
/// start from [#at] or [#fromJson].
///
/// @param data the data directory
/// @param keyFile the file of the node's key, created on the first start
/// @param roles the parts of the node that this process runs; may be empty if it has an extension
/// @param http options of the HTTP server
/// @param push notifications of browsers whose web client is closed
/// @param turn the TURN server for calls
/// @param store options of the store
/// @param backup the backups that the node makes by itself
/// @param network options of the peer-to-peer part
/// @param membership who may use the node, and what it is called
/// @param extensions optional servers that run with the node
/// @param operators the users who may operate the node over HTTP; if there are none, the first one
///   who enters [Parley#operatorCode()] becomes the operator. At a private node, the admins are
///   operators too, and there is no code
/// @param log changes the log level for operators; null if they cannot
/// @param clock the source of time
/// @param meterRegistry the registry of the host application
public record NodeOptions(
    Path data,
    Path keyFile,
    Set<NodeRole> roles,
    HttpOptions http,
    PushOptions push,
    TurnOptions turn,
    StoreOptions store,
    BackupOptions backup,
    NetworkOptions network,
    MembershipOptions membership,
    List<Extension> extensions,
    List<Address> operators,
    @Nullable LogControl log,
    InstantSource clock,
    @Nullable MeterRegistry meterRegistry)
    implements ParleyOptions {

  public NodeOptions {
    roles = Set.copyOf(roles);
    operators = List.copyOf(operators);
    extensions = List.copyOf(extensions);
  }

  /// The defaults, with all files below `data`.
  public static NodeOptions at(Path data) {
    return new NodeOptions(
        data,
        data.resolve(DataSettings.KEY_FILE),
        NodeRole.DEFAULT,
        HttpOptions.defaults(),
        PushOptions.DEFAULT,
        TurnOptions.NONE,
        StoreOptions.at(database(data)),
        BackupOptions.NONE,
        NetworkOptions.DEFAULT,
        MembershipOptions.DEFAULT,
        List.of(),
        List.of(),
        null,
        InstantSource.system(),
        null);
  }

  public static NodeOptions fromJson(JsonObject json) {
    return NodeConfig.options(json);
  }

  public static Path database(Path data) {
    return data.resolve("db");
  }

  /// The default options of the store in a data directory, with its network. Blocks.
  public static StoreOptions storeIn(Path data) {
    return StoreOptions.at(database(data)).withNetwork(NetworkFile.networkOf(data));
  }

  public NodeOptions withHttp(HttpOptions http) {
    return with(copy -> copy.http = http);
  }

  public NodeOptions withPush(PushOptions push) {
    return with(copy -> copy.push = push);
  }

  public NodeOptions withStore(StoreOptions store) {
    return with(copy -> copy.store = store);
  }

  public NodeOptions withBackup(BackupOptions backup) {
    return with(copy -> copy.backup = backup);
  }

  public NodeOptions withNetwork(NetworkOptions network) {
    return with(copy -> copy.network = network);
  }

  @Override
  public NodeOptions withAccess(Access access) {
    return withMembership(membership.withAccess(access));
  }

  @Override
  public NodeOptions withJoinLink(JoinLink link) {
    return withMembership(membership.withJoin(link));
  }

  @Override
  public NodeOptions withUrl(URI url) {
    if (!MembershipSettings.isBaseUrl(url)) {
      throw new InvalidSettingException(
          url + " is not an address such as https://chat.example.org");
    }
    return withMembership(membership.withUrl(url));
  }

  @Override
  public NodeOptions withDomain(String domain) {
    String name = HttpsSettings.domain(domain);
    if (name == null) {
      throw new InvalidSettingException("the domain " + domain + " " + HttpsSettings.DOMAIN_RULE);
    }
    return withHttp(
        http.withHttps(http.https().withDomain(name)).withLimits(http.limits().forTls()));
  }

  public NodeOptions withMembership(MembershipOptions membership) {
    return with(copy -> copy.membership = membership);
  }

  public NodeOptions withExtensions(List<Extension> extensions) {
    return with(copy -> copy.extensions = extensions);
  }

  @Override
  public NodeOptions withOperators(List<Address> operators) {
    return with(copy -> copy.operators = operators);
  }

  public NodeOptions withLog(@Nullable LogControl log) {
    return with(copy -> copy.log = log);
  }

  @Override
  public NodeOptions withKeyFile(Path keyFile) {
    return with(copy -> copy.keyFile = keyFile);
  }

  public NodeOptions withRoles(Set<NodeRole> roles) {
    return with(copy -> copy.roles = roles);
  }

  @Override
  public NodeOptions withClock(InstantSource clock) {
    return with(copy -> copy.clock = clock);
  }

  @Override
  public NodeOptions withMeterRegistry(MeterRegistry meterRegistry) {
    return with(copy -> copy.meterRegistry = meterRegistry);
  }

  private NodeOptions with(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return copy.toOptions();
  }

  /// A mutable copy of the options, for the `with` methods.
  private final class Copy {

    Path data = data();
    Path keyFile = keyFile();
    Set<NodeRole> roles = roles();
    HttpOptions http = http();
    PushOptions push = push();
    TurnOptions turn = turn();
    StoreOptions store = store();
    BackupOptions backup = backup();
    NetworkOptions network = network();
    MembershipOptions membership = membership();
    List<Extension> extensions = extensions();
    List<Address> operators = operators();
    @Nullable LogControl log = log();
    InstantSource clock = clock();
    @Nullable MeterRegistry meterRegistry = meterRegistry();

    NodeOptions toOptions() {
      return new NodeOptions(
          data,
          keyFile,
          roles,
          http,
          push,
          turn,
          store,
          backup,
          network,
          membership,
          extensions,
          operators,
          log,
          clock,
          meterRegistry);
    }
  }
}
