package dev.parley.client.chat;

import dev.parley.client.content.Content;
import dev.parley.client.content.Mention;
import dev.parley.client.conversation.Markdown;
import dev.parley.client.conversation.Posted;
import dev.parley.client.conversation.Reactions;
import dev.parley.protocol.Address;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The parts of a {@link ChatExport} as HTML. Everything that people wrote is escaped. */
final class ExportPage {

  private static final String HEAD =
      """
      <!doctype html><html lang="en"><meta charset="utf-8">
      <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
      <meta name="viewport" content="width=device-width"><title>%1$s</title>
      <style>:root{color-scheme:light dark}
      body{font:1rem/1.4 system-ui;max-width:44rem;margin:auto;padding:1rem}
      article{border-top:1px solid #8884;padding:.6rem 0}small{display:block;opacity:.75}
      p,pre,blockquote{margin:.2rem 0;white-space:pre-wrap;overflow-wrap:anywhere}
      blockquote{border-inline-start:3px solid #888;padding-inline-start:.6rem}</style>
      <h1 dir="auto">%1$s</h1>
      """;

  private final Names names;
  private final DateTimeFormatter times;

  ExportPage(Names names, ZoneId zone) {
    this.names = names;
    this.times = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").withZone(zone);
  }

  String head(String title) {
    return HEAD.formatted(escape(title));
  }

  /** A name that is not escaped yet. */
  String label(Address user) {
    String name = names.chosen(user);
    if (name.isEmpty()) {
      return user.toString();
    }
    return names.tail(user) == null ? name : name + " …" + names.tail(user);
  }

  private String name(Address user) {
    return "<bdi title=\"" + user + "\">" + escape(label(user)) + "</bdi>";
  }

  String article(ChatMessage line) {
    Posted message = line.posted();
    Content.Text text = line.deletedBy() == null ? (Content.Text) line.content() : null;
    String notes =
        times.format(ChatMessage.time(message.ts()))
            + (text != null && text.forwarded() ? " · Forwarded" : "")
            + (line.view().editedAt() == 0 ? "" : " · edited");
    return "<article id=\"m%s\"><b>%s</b>%s%s</article>"
        .formatted(
            message.id().toHex(),
            name(message.author()),
            small(notes),
            text == null ? small("This message was deleted") : body(text, line.view().reactions()));
  }

  private String body(Content.Text text, Reactions reactions) {
    StringBuilder html = new StringBuilder();
    if (text.replyTo() != null) {
      html.append(
          small("<a href=\"#m" + text.replyTo().toHex() + "\">Reply to an earlier message</a>"));
    }
    Markdown.blocksOf(text.text(), text.markup()).forEach(block -> html.append(block(block)));
    text.files().forEach(file -> html.append(small("📎 <bdi>" + escape(file.name()) + "</bdi>")));
    if (!reactions.reactors().isEmpty()) {
      html.append(
          small(
              reactions.reactors().stream()
                  .map(one -> escape(one.emoji()) + " " + name(one.user()))
                  .collect(Collectors.joining(", "))));
    }
    return html.toString();
  }

  private String block(Markdown.Block block) {
    String tag =
        switch (block.kind()) {
          case TEXT, ITEM -> "p";
          case QUOTE -> "blockquote";
          case CODE -> "pre";
        };
    String bullet = block.kind() == Markdown.Kind.ITEM ? escape(block.label()) + " " : "";
    return block.runs().stream()
        .map(this::run)
        .collect(Collectors.joining("", "<" + tag + " dir=\"auto\">" + bullet, "</" + tag + ">"));
  }

  private String run(Markdown.Run run) {
    Mention mention = run.mention();
    String html =
        mention == null
            ? escape(run.text())
            : "@" + (mention.isAll() ? "all" : name(mention.user()));
    for (Markdown.Style style : new TreeSet<>(run.styles())) {
      String tag =
          switch (style) {
            case BOLD -> "strong";
            case ITALIC -> "em";
            case STRIKE -> "s";
            case CODE -> "code";
          };
      html = "<" + tag + ">" + html + "</" + tag + ">";
    }
    return html;
  }

  private static String small(String html) {
    return "<small>" + html + "</small>";
  }

  private static String escape(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }
}
