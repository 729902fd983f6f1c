package dev.parley.node;

import dev.parley.base.Stable;
import dev.parley.base.VertxVersion;
import dev.parley.crypto.JoinLink;
import dev.parley.node.config.NodeOptions;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;

/// Options of a node. Immutable; start from [#at] or [#fromJson].
@Stable
public interface ParleyOptions {

  /// Returns the defaults, with all files below `data`.
  ///
  /// @throws CannotStartException if the application's Vert.x is older than 5.0.7, or is not 5.x
  static ParleyOptions at(Path data) {
    requireSupportedVertx();
    return NodeOptions.at(data);
  }

  /// Reads options from JSON, with the names and defaults of the file `node.toml`: `{"data":
  /// "chat", "http": {"port": 8080}}`. Files and environment variables are not read.
  ///
  /// @throws InvalidSettingException for an unknown name or an invalid value
  /// @throws CannotStartException if the application's Vert.x is older than 5.0.7, or is not 5.x
  static ParleyOptions fromJson(JsonObject json) {
    requireSupportedVertx();
    return NodeOptions.fromJson(json);
  }

  /// Checked here, since the class [Parley] does not even load with Vert.x 4.
  private static void requireSupportedVertx() {
    if (VertxVersion.PROBLEM != null) {
      throw new CannotStartException(
          CannotStartException.Reason.VERTX_VERSION, VertxVersion.PROBLEM);
    }
  }

  /// Returns the data directory.
  Path data();

  /// Sets the access mode. By default a node is local if no other machine can reach it, and private
  /// otherwise. A data directory that has been private stays private.
  ParleyOptions withAccess(Access access);

  /// Joins a private network by a link for nodes. Does nothing if the node has joined it before.
  ParleyOptions withJoinLink(JoinLink link);

  /// Sets the node's public URL, which appears in invite links and in the list of nodes.
  ParleyOptions withUrl(URI url);

  /// Also serves HTTPS at this DNS name or IP address, with a certificate from Let's Encrypt.
  /// [#fromJson] takes the other settings of HTTPS.
  ParleyOptions withDomain(String domain);

  /// Names the users who may operate the node over HTTP. Without any, the first who enters
  /// [Parley#operatorCode()] becomes the operator. At a private node, admins are operators too.
  ParleyOptions withOperators(List<Address> operators);

  /// Sets the file of the node's key, which is created on the first start.
  ParleyOptions withKeyFile(Path keyFile);

  /// Sets the source of time.
  ParleyOptions withClock(InstantSource clock);

  /// Also registers the node's meters in this registry, tagged with `node=PEERID`, until the node
  /// closes.
  ParleyOptions withMeterRegistry(MeterRegistry meterRegistry);
}
