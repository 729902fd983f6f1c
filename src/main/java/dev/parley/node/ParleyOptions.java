package dev.parley.node;

import dev.parley.base.Internal;
import dev.parley.base.Stable;
import dev.parley.crypto.JoinLink;
import dev.parley.node.backup.BackupOptions;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.operator.LogControl;
import dev.parley.node.network.MembershipOptions;
import dev.parley.node.network.NetworkFile;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Options of a node. Immutable; start from {@link #at} or {@link #fromJson}.
 *
 * @param data the data directory
 * @param keyFile the file of the node's key, created on the first start
 * @param roles the parts of the node that this process runs; may be empty if it has an extension
 * @param http options of the HTTP server
 * @param store options of the store
 * @param backup the backups that the node makes by itself
 * @param network options of the peer-to-peer part
 * @param membership who may use the node, and what it is called
 * @param extensions optional servers that run with the node
 * @param operators the users who may operate the node over HTTP; if there are none, the first one
 *     who enters {@link Parley#operatorCode()} becomes the operator. At a private node, the admins
 *     are operators too, and there is no code
 * @param log changes the log level for operators; null if they cannot
 * @param clock the source of time
 */
@Stable
@NullMarked
public record ParleyOptions(
    Path data,
    Path keyFile,
    @Internal Set<NodeRole> roles,
    @Internal HttpOptions http,
    @Internal StoreOptions store,
    @Internal BackupOptions backup,
    @Internal NetworkOptions network,
    @Internal MembershipOptions membership,
    @Internal List<Extension> extensions,
    List<Address> operators,
    @Internal @Nullable LogControl log,
    InstantSource clock) {

  @Internal
  public ParleyOptions {
    roles = Set.copyOf(roles);
    operators = List.copyOf(operators);
    extensions = List.copyOf(extensions);
  }

  /** The defaults, with all files below {@code data}. */
  public static ParleyOptions at(Path data) {
    return new ParleyOptions(
        data,
        data.resolve(DataSettings.KEY_FILE),
        NodeRole.DEFAULT,
        HttpOptions.defaults(),
        StoreOptions.at(database(data)),
        BackupOptions.NONE,
        NetworkOptions.DEFAULT,
        MembershipOptions.DEFAULT,
        List.of(),
        List.of(),
        null,
        InstantSource.system());
  }

  /**
   * Reads options from JSON, with the names and defaults of the file {@code node.toml}: {@code
   * {"data": "chat", "http": {"port": 8080}}}. Files and environment variables are not read.
   *
   * @throws InvalidSetting for an unknown name or an invalid value
   */
  public static ParleyOptions fromJson(JsonObject json) {
    return NodeConfig.options(json);
  }

  /** The directory of the database in a data directory. */
  @Internal
  public static Path database(Path data) {
    return data.resolve("db");
  }

  /** The default options of the store in a data directory, with its network. Blocks. */
  @Internal
  public static StoreOptions storeIn(Path data) {
    return StoreOptions.at(database(data)).withNetwork(NetworkFile.networkOf(data));
  }

  @Internal
  public ParleyOptions withHttp(HttpOptions http) {
    return new ParleyOptions(
        data,
        keyFile,
        roles,
        http,
        store,
        backup,
        network,
        membership,
        extensions,
        operators,
        log,
        clock);
  }

  @Internal
  public ParleyOptions withStore(StoreOptions store) {
    return new ParleyOptions(
        data,
        keyFile,
        roles,
        http,
        store,
        backup,
        network,
        membership,
        extensions,
        operators,
        log,
        clock);
  }

  @Internal
  public ParleyOptions withBackup(BackupOptions backup) {
    return new ParleyOptions(
        data,
        keyFile,
        roles,
        http,
        store,
        backup,
        network,
        membership,
        extensions,
        operators,
        log,
        clock);
  }

  @Internal
  public ParleyOptions withNetwork(NetworkOptions network) {
    return new ParleyOptions(
        data,
        keyFile,
        roles,
        http,
        store,
        backup,
        network,
        membership,
        extensions,
        operators,
        log,
        clock);
  }

  /**
   * Says who may use the node. Without this, it is local if no other machine can reach it, and
   * private otherwise. A data directory that has been private stays private.
   */
  public ParleyOptions withAccess(Access access) {
    return withMembership(membership.withAccess(access));
  }

  /** Joins a private network by a link for nodes. Does nothing if the node has joined it before. */
  public ParleyOptions withJoinLink(JoinLink link) {
    return withMembership(membership.withJoin(link));
  }

  /** Sets where people reach the node, for links and for the list of nodes. */
  public ParleyOptions withUrl(URI url) {
    if (!MembershipSettings.isBaseUrl(url)) {
      throw new InvalidSetting(url + " is not an address such as https://chat.example.org");
    }
    return withMembership(membership.withUrl(url));
  }

  /**
   * Also serves HTTPS at this DNS name or IP address, with a certificate from Let's Encrypt. {@link
   * #fromJson} takes the other settings of HTTPS.
   */
  public ParleyOptions withDomain(String domain) {
    String name = HttpsSettings.domain(domain);
    if (name == null) {
      throw new InvalidSetting("the domain " + domain + " " + HttpsSettings.DOMAIN_RULE);
    }
    return withHttp(
        http.withHttps(http.https().withDomain(name)).withLimits(http.limits().forTls()));
  }

  @Internal
  public ParleyOptions withMembership(MembershipOptions membership) {
    return new ParleyOptions(
        data,
        keyFile,
        roles,
        http,
        store,
        backup,
        network,
        membership,
        extensions,
        operators,
        log,
        clock);
  }

  @Internal
  public ParleyOptions withExtensions(List<Extension> extensions) {
    return new ParleyOptions(
        data,
        keyFile,
        roles,
        http,
        store,
        backup,
        network,
        membership,
        extensions,
        operators,
        log,
        clock);
  }

  public ParleyOptions withOperators(List<Address> operators) {
    return new ParleyOptions(
        data,
        keyFile,
        roles,
        http,
        store,
        backup,
        network,
        membership,
        extensions,
        operators,
        log,
        clock);
  }

  @Internal
  public ParleyOptions withLog(@Nullable LogControl log) {
    return new ParleyOptions(
        data,
        keyFile,
        roles,
        http,
        store,
        backup,
        network,
        membership,
        extensions,
        operators,
        log,
        clock);
  }

  public ParleyOptions withKeyFile(Path keyFile) {
    return new ParleyOptions(
        data,
        keyFile,
        roles,
        http,
        store,
        backup,
        network,
        membership,
        extensions,
        operators,
        log,
        clock);
  }

  @Internal
  public ParleyOptions withRoles(Set<NodeRole> roles) {
    return new ParleyOptions(
        data,
        keyFile,
        roles,
        http,
        store,
        backup,
        network,
        membership,
        extensions,
        operators,
        log,
        clock);
  }

  public ParleyOptions withClock(InstantSource clock) {
    return new ParleyOptions(
        data,
        keyFile,
        roles,
        http,
        store,
        backup,
        network,
        membership,
        extensions,
        operators,
        log,
        clock);
  }
}
