package dev.parley.cli.link;

import static java.util.Objects.requireNonNull;

import dev.parley.cli.shell.Printable;
import dev.parley.cli.shell.TimeText;
import dev.parley.client.Recipient;
import dev.parley.client.network.Link;
import dev.parley.client.network.LinkPreview;
import dev.parley.client.network.LinkPreview.Destination;
import dev.parley.client.network.NewLink;
import dev.parley.crypto.JoinLink;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Formats links for people and for scripts. The JSON has the names of the HTTP API.
public final class LinkFormat {

  private LinkFormat() {}

  /// Describes the limits of a new link to its creator.
  public static String limits(NewLink made) {
    if (made.needsApproval()) {
      return "Anyone with this link can ask to join, and an admin must approve. It does not expire.";
    }
    return String.format(
        Locale.ROOT,
        "%s %s, until %s.",
        made.membersOnly()
            ? "Only admins can invite new people, so only members of the network can join with this link:"
            : "Anyone with this link can join" + (made.forAdmin() ? " as an admin:" : ":"),
        made.uses() == 1 ? "once" : made.uses() + " times",
        TimeText.date(made.expires()));
  }

  public static JsonObject json(NewLink made) {
    return new JsonObject()
        .put("url", made.link().url())
        .put("address", made.link().key().address().toString())
        .put("expires", made.needsApproval() ? null : made.expires())
        .put("uses", made.needsApproval() ? null : made.uses())
        .put("members_only", made.membersOnly())
        .put("admin", made.forAdmin())
        .put("approval", made.needsApproval());
  }

  /// Formats an entry of the link list.
  ///
  /// @param secret the full link, if the user can derive it
  public static List<String> lines(
      Link link, @Nullable JoinLink secret, Map<Address, String> names) {
    // Each side of a partition, or a restored node, can accept the last use.
    String limit = link.used() > link.uses() ? " times despite its limit of " : " of ";
    String uses = link.uses() == Link.NO_LIMIT ? "" : limit + link.uses();
    String until =
        link.expires() == Link.NO_LIMIT || link.needsApproval()
            ? ""
            : ", until " + TimeText.date(link.expires());
    String target =
        link.forNodes() ? ", for nodes" : link.group() == null ? "" : ", to group " + link.group();
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            Locale.ROOT,
            "%s  %s, used %d%s%s%s, made by %s",
            link.address(),
            link.state().toString().replace('_', ' '),
            link.used(),
            uses,
            until,
            link.forAdmin() ? ", for an admin" : link.needsApproval() ? ", with approval" : target,
            user(link.maker(), names.get(link.maker()))));
    if (link.replaces() != null) {
      lines.add("  replaces the account " + link.replaces() + ": only for its owner");
    }
    if (secret != null && link.state() == Link.State.LIVE) {
      lines.add("  " + secret.url());
    }
    link.joined().forEach(user -> lines.add("  joined: " + user(user, names.get(user))));
    return lines;
  }

  public static String user(Address address, @Nullable String name) {
    return name == null ? address.toString() : address + "  " + Printable.quoted(name);
  }

  /// @param secret the full link, if the user can derive it
  public static JsonObject json(Link link, @Nullable JoinLink secret) {
    return new JsonObject()
        .put("address", link.address().toString())
        .put("state", link.state().toString())
        .put("maker", link.maker().toString())
        .put("created", link.created())
        .put(
            "expires",
            link.expires() == Link.NO_LIMIT || link.needsApproval() ? null : link.expires())
        .put("uses", link.uses() == Link.NO_LIMIT ? null : link.uses())
        .put("used", link.used())
        .put("for_nodes", link.forNodes())
        .put("admin", link.forAdmin())
        .put("approval", link.needsApproval())
        .put("replaces", link.replaces() == null ? null : link.replaces().toString())
        .put("group", link.group() == null ? null : link.group().toHex())
        .put("joined", new JsonArray(link.joined().stream().map(Address::toString).toList()))
        .put("url", secret == null ? null : secret.url());
  }

  static JsonObject revoked(Link link) {
    return new JsonObject().put("revoked", link.address().toString());
  }

  /// Where a link leads, such as: the group "Rowing" in the network "Club".
  public static String destination(LinkPreview preview) {
    if (preview.group() == null) {
      return name(requireNonNull(preview.network()));
    }
    return name(preview.group())
        + (preview.network() == null ? "" : " in " + name(preview.network()));
  }

  /// The chat that a link leads to; empty if it leads to the network alone.
  public static Optional<Recipient> chat(JoinLink link, LinkPreview preview) {
    return switch (link.form()) {
      case GROUP -> Optional.of(new Recipient.Group(requireNonNull(preview.group()).chat()));
      case PERSON -> Optional.of(new Recipient.Peer(requireNonNull(preview.inviter()).address()));
      case NETWORK -> Optional.empty();
    };
  }

  private static String name(Destination to) {
    return name(to.kind(), to.title());
  }

  /// Formats a chat's kind and title, such as: the announcement group "News".
  public static String name(ChatKind kind, String title) {
    return "the "
        + (kind == ChatKind.CHANNEL ? "announcement group" : kind)
        + ' '
        + Printable.quoted(title);
  }

  public static JsonObject json(LinkPreview preview) {
    JsonObject inviter =
        preview.inviter() == null
            ? null
            : new JsonObject()
                .put("address", preview.inviter().address().toString())
                .put("name", preview.inviter().name());
    return new JsonObject()
        .put("network", json(preview.network()))
        .put("group", json(preview.group()))
        .put("inviter", inviter)
        .put("for_nodes", preview.forNodes());
  }

  private static @Nullable JsonObject json(@Nullable Destination to) {
    return to == null
        ? null
        : new JsonObject()
            .put("chat_id", to.chat().toHex())
            .put("kind", to.kind().toString())
            .put("title", to.title())
            .put("members", to.members())
            .put("approval", to.needsApproval());
  }
}
