package dev.parley.cli.chat.text;

import dev.parley.client.content.Markup;
import dev.parley.client.content.Mention;
import dev.parley.client.conversation.Markdown;
import dev.parley.client.conversation.Markdown.Block;
import dev.parley.client.conversation.Markdown.Kind;
import dev.parley.client.conversation.Markdown.Run;
import dev.parley.client.conversation.Markdown.Style;
import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The Markdown and the mentions in a text that the user has typed.
///
/// @param warnings one for each word that looks like a mention and is sent as ordinary text
public record TypedText(Markup markup, List<String> warnings) {

  public static final String ALL = "all";

  /// A string that mentions a user when it follows an at sign.
  private record Label(String text, Address user) {}

  /// Finds `@name`, `@address` and `@all`, except in code. The longest matching name wins.
  ///
  /// @param members the users who can be mentioned: a group's members, or a dialog's peer
  /// @param name returns the name of a member
  public static TypedText of(
      String text,
      Address self,
      Map<Address, Role> members,
      Function<Address, @Nullable String> name) {
    List<Label> labels = mayMention(text) ? labels(self, members, name) : List.of();
    List<Mention> mentions = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    int at = text.indexOf('@');
    while (at >= 0 && mentions.size() < Markup.MAX_MENTIONS) {
      List<Label> found = isWordAt(text, at - 1) ? List.of() : longest(text, at + 1, labels);
      int end = at + 1 + (found.isEmpty() ? 0 : found.getFirst().text().length());
      if (found.size() > 1) {
        warnings.add(
            String.format(
                Locale.ROOT,
                "%s is not a mention: %d members have this name. Write @ and the address.",
                text.substring(at, end),
                found.size()));
      } else if (found.size() == 1) {
        Mention mention = new Mention(at, end, found.getFirst().user());
        if (mention.isAll() && members.get(self) != Role.ADMIN) {
          warnings.add("@all is not a mention: only admins can mention everybody.");
        } else {
          mentions.add(mention);
        }
      }
      at = text.indexOf('@', end);
    }
    boolean isMarkdown = Markdown.isUsedIn(text);
    return new TypedText(
        Markup.of(isMarkdown, isMarkdown ? outsideCode(text, mentions) : mentions),
        warnings.stream().distinct().toList());
  }

  /// Whether a text may contain a mention, so that the chat's members must be loaded.
  public static boolean mayMention(String text) {
    return text.indexOf('@') >= 0;
  }

  private static List<Label> labels(
      Address self, Map<Address, Role> members, Function<Address, @Nullable String> name) {
    List<Label> labels = new ArrayList<>();
    if (members.containsValue(Role.ADMIN)) {
      labels.add(new Label(ALL, Mention.ALL));
    }
    for (Address member : members.keySet()) {
      labels.add(new Label(member.toString(), member));
      String own = member.equals(self) ? null : name.apply(member);
      if (own != null && !own.isBlank() && !isReserved(own)) {
        labels.add(new Label(own, member));
      }
    }
    return labels;
  }

  /// Whether a name would hijack the mention of everybody, or of an address.
  private static boolean isReserved(String name) {
    return name.matches("(?is)all(\\W.*)?|0x\\p{XDigit}{40}.*");
  }

  /// The longest labels that are a whole word at an index.
  private static List<Label> longest(String text, int from, List<Label> labels) {
    List<Label> found =
        labels.stream()
            .filter(one -> text.regionMatches(true, from, one.text(), 0, one.text().length()))
            .filter(one -> !isWordAt(text, from + one.text().length()))
            .toList();
    int length = found.stream().mapToInt(one -> one.text().length()).max().orElse(0);
    return found.stream().filter(one -> one.text().length() == length).toList();
  }

  private static boolean isWordAt(String text, int index) {
    return index >= 0
        && index < text.length()
        && Character.isLetterOrDigit(text.codePointAt(index));
  }

  private static List<Mention> outsideCode(String text, List<Mention> mentions) {
    List<Mention> outside = new ArrayList<>();
    for (Block block : Markdown.parse(text, mentions)) {
      for (Run run : block.runs()) {
        boolean isCode = block.kind() == Kind.CODE || run.styles().contains(Style.CODE);
        if (run.mention() != null && !isCode) {
          outside.add(run.mention());
        }
      }
    }
    return outside;
  }
}
