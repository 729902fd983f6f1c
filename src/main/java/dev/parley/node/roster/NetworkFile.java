package dev.parley.node.roster;

import dev.parley.base.SecretFile;
import dev.parley.base.failure.FailureText;
import dev.parley.node.CannotStartException;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.RecordCodec;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The file `network.json`: what a data directory remembers about who may use its node. A local
/// node has none. Methods block on disk I/O.
///
/// @param founding the first ops of the roster and of the first group; empty unless this node is
///   the founder
/// @param firstLink the address of the newest first link
/// @param stage how far founding or joining has come
public record NetworkFile(
    NodeMembership membership, List<MemberOp> founding, @Nullable Address firstLink, Stage stage) {

  /// The progress of creating or joining a network, from which a restart resumes.
  enum Stage {
    /// The node has asked to join, and has not seen the response.
    JOINING,
    /// The network has had no admin yet.
    AWAITING_ADMIN,
    DONE
  }

  private static final String NAME = "network.json";
  private static final int MAX_BYTES = 1 << 20;

  static NetworkFile of(NodeMembership membership, Stage stage) {
    return new NetworkFile(membership, List.of(), null, stage);
  }

  static Path in(Path data) {
    return data.resolve(NAME);
  }

  /// The id of the private network that a data directory belongs to.
  public static @Nullable Hash networkOf(Path data) {
    return read(data).membership().network();
  }

  /// Makes a data directory without this file part of a private network, whose records the caller
  /// brings.
  ///
  /// @return false if the file exists
  public static boolean createIfMissing(Path data, Hash network) {
    if (Files.exists(in(data))) {
      return false;
    }
    of(new NodeMembership(Access.PRIVATE, network, List.of()), Stage.DONE).write(data);
    return true;
  }

  /// Reads the file. Fails closed if it is corrupt, since a default could open a private node to
  /// everybody.
  static NetworkFile read(Path data) {
    Path file = in(data);
    try {
      return fromJson(
          new JsonObject(new String(SecretFile.read(file, MAX_BYTES), StandardCharsets.UTF_8)));
    } catch (NoSuchFileException _) {
      return of(NodeMembership.LOCAL, Stage.DONE);
    } catch (IOException e) {
      throw new CannotStartException(
          CannotStartException.Reason.STORAGE, "cannot read " + file + ": " + FailureText.of(e), e);
    } catch (RuntimeException e) {
      throw new CannotStartException(
          CannotStartException.Reason.STORAGE,
          file + " is damaged. It says who may use this node: restore it from a backup",
          e);
    }
  }

  private static NetworkFile fromJson(JsonObject json) {
    String firstLink = json.getString("first_link");
    return new NetworkFile(
        NodeMembership.fromJson(json),
        json.getJsonArray("founding", new JsonArray()).stream()
            .map(op -> Base64.getDecoder().decode((String) op))
            .map(op -> (MemberOp) RecordCodec.decode(Domain.MEMBERS, op))
            .toList(),
        firstLink == null ? null : Address.parse(firstLink),
        Stage.valueOf(json.getString("stage", Stage.DONE.name())));
  }

  void write(Path data) {
    Path file = in(data);
    try {
      if (membership.equals(NodeMembership.LOCAL)) {
        Files.deleteIfExists(file);
      } else {
        SecretFile.replace(
            file, (toJson().encodePrettily() + "\n").getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      throw new CannotStartException(
          CannotStartException.Reason.STORAGE,
          "cannot write " + file + ": " + FailureText.of(e),
          e);
    }
  }

  private JsonObject toJson() {
    JsonObject json = membership.toJson();
    if (!founding.isEmpty()) {
      Base64.Encoder base64 = Base64.getEncoder();
      List<String> ops =
          founding.stream().map(RecordCodec::encode).map(base64::encodeToString).toList();
      json.put("founding", new JsonArray(ops));
    }
    if (firstLink != null) {
      json.put("first_link", firstLink.toString());
    }
    return stage == Stage.DONE ? json : json.put("stage", stage.name());
  }

  /// Whether the node has founded a network that has had no admin yet.
  public boolean awaitsAdmin() {
    return stage == Stage.AWAITING_ADMIN;
  }

  NetworkFile withFirstLink(Address link) {
    return new NetworkFile(membership, founding, link, stage);
  }

  NetworkFile done() {
    return new NetworkFile(membership, founding, null, Stage.DONE);
  }
}
