package dev.parley.cli.chat.text;

import dev.parley.base.MalformedException;
import dev.parley.cli.link.LinkFormat;
import dev.parley.cli.shell.Printable;
import dev.parley.client.network.GroupListing;
import dev.parley.protocol.ChatKind;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/// Shows listed groups, and finds the one that the user means.
public final class ListedGroupText {

  public static final String NONE = "There are no listed groups.";

  private ListedGroupText() {}

  /// Whether the user has typed a link, perhaps a damaged one, and not a title or an id.
  public static boolean isLink(String typed) {
    return typed.contains("#join=") || typed.contains("://");
  }

  /// Finds a listed group by id or title. Titles can be spoofed, so a match must be unique, and an
  /// id is never matched against titles.
  public static GroupListing find(List<GroupListing> all, String typed) {
    boolean isId = typed.matches("\\p{XDigit}{64}");
    List<GroupListing> found =
        all.stream()
            .filter(one -> typed.equalsIgnoreCase(isId ? one.chat().toHex() : one.title()))
            .toList();
    if (found.isEmpty()) {
      throw new MalformedException("there is no listed group " + Printable.quoted(typed));
    } else if (found.size() > 1) {
      throw new MalformedException(
          found.size() + " groups have this title: give the id of one of them");
    }
    return found.getFirst();
  }

  public static List<GroupListing> byTitle(List<GroupListing> all) {
    return all.stream()
        .sorted(Comparator.comparing(GroupListing::title, String.CASE_INSENSITIVE_ORDER))
        .toList();
  }

  public static String line(GroupListing group) {
    return String.format(
        Locale.ROOT,
        "%s  %-6s  %s, %s%s%s",
        group.chat(),
        group.state(),
        Printable.quoted(group.title()),
        group.members() == 1 ? "1 member" : group.members() + " members",
        group.kind() == ChatKind.CHANNEL ? ", announcements" : "",
        group.forEveryone() ? ", for everyone" : "");
  }

  public static String joined(GroupListing group) {
    return "You joined " + LinkFormat.name(group.kind(), group.title()) + '.';
  }
}
