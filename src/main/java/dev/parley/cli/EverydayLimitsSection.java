package dev.parley.cli;

import dev.parley.client.content.Attachment;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Poll;
import dev.parley.client.conversation.Reactions;
import dev.parley.client.files.FileClient;
import dev.parley.client.groups.GroupInfo;
import dev.parley.client.media.ProfilePicture;
import dev.parley.node.http.api.OpsBody;
import dev.parley.node.http.request.QueryParameters;
import dev.parley.node.http.server.FormerUrls;
import dev.parley.node.http.server.IdentitiesSize;
import dev.parley.node.push.Subscriptions;
import dev.parley.node.site.GeneratedSection;
import dev.parley.node.store.inbox.InboxChats;
import dev.parley.node.store.rows.ArrivalLog;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Limits;
import dev.parley.protocol.records.Pieces;
import java.util.Locale;

/// Generates the documentation's tables of user-facing limits. It is in this package because no
/// lower layer may depend on both the client and the store.
public final class EverydayLimitsSection implements GeneratedSection {

  @Override
  public String name() {
    return "everyday limits";
  }

  @Override
  public String markdown() {
    return messages() + groups() + files() + nodes() + requests() + events();
  }

  private static String messages() {
    return table(
        "Size of a message",
        row(
            "a text, in UTF-8",
            size(Limits.TEXT_BYTES),
            "It is refused. Encryption takes some of this room."),
        row("mentions in a message", count(Markup.MAX_MENTIONS), "The others are plain text."),
        row(
            "different emoji under a message",
            count(Reactions.MAX_EMOJI),
            "The most used ones are shown."),
        row("options of a poll", count(Poll.MAX_OPTIONS), "The poll is shown as a text."));
  }

  private static String groups() {
    return table(
        "Size of a group",
        row(
            "members of an encrypted group",
            count(Limits.GROUP_MEMBERS),
            "Nobody else can be added."),
        row("its title, in UTF-8", size(Limits.TITLE_BYTES), "It is refused."),
        row("pinned messages", count(GroupInfo.MAX_PINS), "A new pin replaces the oldest."),
        row(
            "the picture of a group or a person",
            size(ProfilePicture.MAX_BYTES),
            "The web client shrinks it."));
  }

  private static String files() {
    return table(
        "Size of a file",
        row("a file, whatever the settings allow", size(Pieces.MAX_SIZE), "It is refused."),
        row("files in a message", count(Attachment.MAX_FILES), "Send another message."),
        row(
            "a file that the Java client reads into memory",
            size(FileClient.MAX_READ_BYTES),
            "Use `save` or `stream`."));
  }

  private static String nodes() {
    return table(
        "A node and its network",
        row(
            "people who wait for approval",
            count(RosterRows.MAX_WAITING),
            "Nobody else can ask until an admin has answered."),
        row(
            "nodes of a private network",
            count(RosterRows.MAX_NODES),
            "The others are not admitted."),
        row(
            "browsers that get notifications from a node",
            count(Subscriptions.MAX),
            "Some lose their notifications."),
        row(
            "former addresses of a node",
            count(FormerUrls.MAX_URLS),
            "The oldest is not served any more."));
  }

  private static String requests() {
    return table(
        "Requests",
        row("entries of a page", count(QueryParameters.MAX_PAGE), "The response is 400."),
        row("ops in a request", count(OpsBody.MAX_OPS), "The response is 400."),
        row(
            "users in a request for identities",
            count(IdentitiesSize.MAX_USERS),
            "The response is 400."),
        row(
            "entries in the `to` or `erases` of a message",
            count(Limits.DIRECTIVE_ENTRIES),
            "The response is 400."),
        row("an identity", size(Limits.BLOB_BYTES), "It is refused."));
  }

  private static String events() {
    return table(
        "Live events",
        row(
            "groups that a stream follows",
            count(InboxChats.MAX_GROUPS),
            "Those joined first have no events and no notifications."),
        row(
            "dialogs with `identity` events",
            count(InboxChats.MAX_DIALOGS),
            "Older dialogs have none."),
        row(
            "records that a node has stored since a cursor",
            count(ArrivalLog.KEPT),
            "The client gets `resync`, and reads its lists again."));
  }

  private static String table(String heading, String... rows) {
    return String.format(
        Locale.ROOT,
        "## %s\n\n| what | at most | beyond that |\n|---|---|---|\n%s\n",
        heading,
        String.join("", rows));
  }

  private static String row(String what, String most, String beyond) {
    return String.format(Locale.ROOT, "| %s | %s | %s |\n", what, most, beyond);
  }

  private static String count(long count) {
    return String.format(Locale.ROOT, "%,d", count).replace(',', ' ');
  }

  /// Formats a size in the largest unit that gives a whole number.
  private static String size(long bytes) {
    String[] units = {"bytes", "KiB", "MiB", "GiB"};
    int unit = Math.min(Long.numberOfTrailingZeros(bytes) / 10, units.length - 1);
    return count(bytes >> (10 * unit)) + " " + units[unit];
  }
}
