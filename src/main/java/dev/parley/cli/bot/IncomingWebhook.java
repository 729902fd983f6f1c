package dev.parley.cli.bot;

import static java.util.Objects.requireNonNull;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Parses the body of a webhook: Slack or Mattermost JSON, or plain text.
final class IncomingWebhook {

  private static final String FORM_FIELD = "payload=";
  private static final Pattern JSON_START = Pattern.compile("\\s*+\\{\\s*+[\"}]");

  /// Slack's `<url|words>`, `<!channel>` and `<@user>`.
  private static final Pattern SLACK_LINK =
      Pattern.compile("<((?:https?://|mailto:|[!@#])[^<>|\\s]++)(?:\\|([^<>]*+))?>");

  /// Mattermost's `[words](url)`.
  private static final Pattern MARKDOWN_LINK =
      Pattern.compile("\\[([^\\[\\]\n]*+)]\\((https?://[^\\s()\\[]++)\\)");

  private final List<String> lines = new ArrayList<>();

  private IncomingWebhook() {}

  /// Parses a body. Unless it is declared as JSON, its format is sniffed, since curl labels any
  /// body as a form by default.
  static Text textOf(String body, boolean isCalledJson) {
    Text text;
    if (body.startsWith(FORM_FIELD)) {
      text = flatten(Parameters.parseObject(requireNonNull(payloadOf(body))));
    } else if (isCalledJson || JSON_START.matcher(body).lookingAt()) {
      text = flatten(Parameters.parseObject(body));
    } else {
      text = Text.plain(body.strip());
    }
    if (text.words().isEmpty()) {
      throw CallRefused.badRequest(
          "there is no text: send plain text, or JSON with text, attachments or blocks");
    }
    return text;
  }

  /// Extracts a form's payload field, which scripts often fail to URL-encode.
  private static @Nullable String payloadOf(String form) {
    String raw = form.substring(FORM_FIELD.length());
    return raw.startsWith("{") ? raw : Parameters.parseForm(form).get("payload");
  }

  private static Text flatten(JsonObject payload) {
    IncomingWebhook message = new IncomingWebhook();
    message.addBlocks(payload);
    if (message.lines.isEmpty()) {
      // Uses a Slack payload's text only as a fallback for its blocks.
      message.add(payload.getValue("text"));
    }
    objects(payload, "attachments").forEach(message::addAttachment);
    return Text.ofMarkdown(convert(String.join("\n", message.lines)));
  }

  private void addAttachment(JsonObject attachment) {
    int before = lines.size();
    add(attachment.getValue("pretext"));
    add(attachment.getValue("author_name"));
    addBold(attachment.getValue("title"));
    add(attachment.getValue("text"));
    for (JsonObject field : objects(attachment, "fields")) {
      String title = wordsOf(field.getValue("title"));
      add((title.isEmpty() ? "" : title + ": ") + wordsOf(field.getValue("value")));
    }
    addBlocks(attachment);
    if (lines.size() == before) {
      add(attachment.getValue("fallback"));
    }
    Stream.of("title_link", "image_url", "footer").map(attachment::getValue).forEach(this::add);
  }

  private void addBlocks(JsonObject parent) {
    for (JsonObject block : objects(parent, "blocks")) {
      if ("header".equals(block.getValue("type"))) {
        addBold(block.getValue("text"));
      } else {
        addElement(block);
      }
    }
  }

  /// Extracts the text and links of any Slack block element. Buttons without a link have no
  /// function here.
  private void addElement(JsonObject element) {
    Object type = element.getValue("type");
    if ("rich_text_section".equals(type)
        || "rich_text_preformatted".equals(type)
        || "rich_text_quote".equals(type)) {
      add(
          objects(element, "elements").stream()
              .map(IncomingWebhook::inline)
              .collect(Collectors.joining()));
    } else if (!"button".equals(type) || element.containsKey("url")) {
      add(inline(element));
      add(element.getValue("image_url"));
      Stream.of("fields", "elements")
          .forEach(name -> objects(element, name).forEach(this::addElement));
      if (element.getValue("accessory") instanceof JsonObject accessory) {
        addElement(accessory);
      }
    }
  }

  private static String inline(JsonObject element) {
    String words = wordsOf(element.getValue("text"));
    return element.getValue("url") instanceof String url ? link(words, url) : words;
  }

  private void add(@Nullable Object text) {
    String words = wordsOf(text).strip();
    if (!words.isEmpty()) {
      lines.add(words);
    }
  }

  private void addBold(@Nullable Object text) {
    String words = wordsOf(text).strip();
    add(words.isEmpty() || words.contains("*") || words.contains("\n") ? words : '*' + words + '*');
  }

  /// Extracts a Slack text, which is either a string or a text object.
  private static String wordsOf(@Nullable Object text) {
    if (text instanceof JsonObject object) {
      return wordsOf(object.getValue("text"));
    }
    return text == null || text instanceof JsonArray ? "" : text.toString();
  }

  private static List<JsonObject> objects(JsonObject parent, String name) {
    return parent.getValue(name) instanceof JsonArray array
        ? array.stream().filter(JsonObject.class::isInstance).map(JsonObject.class::cast).toList()
        : List.of();
  }

  /// Converts the links and entities of Slack and Mattermost. Their style markers already match
  /// Parley's.
  private static String convert(String text) {
    String linked =
        MARKDOWN_LINK
            .matcher(text)
            .replaceAll(it -> Matcher.quoteReplacement(link(it.group(1), it.group(2))));
    return TelegramHtml.unescape(
        SLACK_LINK.matcher(linked).replaceAll(it -> Matcher.quoteReplacement(slackLink(it))));
  }

  private static String slackLink(MatchResult link) {
    String target = link.group(1);
    String words = Objects.requireNonNullElse(link.group(2), "");
    if (Character.isLetter(target.charAt(0))) {
      return link(words, target);
    }
    return words.isEmpty() ? target.replace('!', '@') : words;
  }

  private static String link(String words, String url) {
    return words.isEmpty() || words.equals(url) ? url : words + " (" + url + ')';
  }
}
