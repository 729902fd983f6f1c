package dev.parley.cli.bot;

import static dev.parley.client.Procedures.await;
import static java.util.Objects.requireNonNull;

import dev.parley.base.Emoji;
import dev.parley.base.failure.FailureText;
import dev.parley.cli.shell.Printable;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.content.Attachment;
import dev.parley.client.content.Keyboard;
import dev.parley.client.content.Poll;
import dev.parley.client.files.FileDownload;
import dev.parley.client.files.FileUpload;
import dev.parley.client.network.KeyChanges;
import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Implements the supported subset of Telegram's Bot API. The methods block.
final class TelegramApi {

  /// The longest long poll, which must stay below the idle timeout of connections.
  static final int MAX_POLL_SECONDS = 50;

  private static final int MAX_UPDATES_PER_POLL = 100;
  private static final int MAX_RESPONSE_CHARS = 500_000;
  private static final int MAX_ANSWER_CHARS = 200;
  private static final Duration ANSWER_LIFETIME = Duration.ofMinutes(3);
  private static final Logger LOG = LoggerFactory.getLogger(TelegramApi.class);
  private static final Pattern FILE_ID = Pattern.compile("(\\d{1,10})-(\\d{1,2})");

  private final ChatClientImpl client;
  private final TelegramIds numbers;
  private final Secrets secrets;
  private final SendQueue queue;
  private final Updates updates;
  private final TelegramJson json;
  private final CommandMenu commands;
  private final OutgoingWebhook webhook;

  TelegramApi(
      ChatClientImpl client,
      TelegramIds numbers,
      Secrets secrets,
      SendQueue queue,
      Updates updates,
      TelegramJson json,
      CommandMenu commands,
      OutgoingWebhook webhook) {
    this.client = client;
    this.numbers = numbers;
    this.secrets = secrets;
    this.queue = queue;
    this.updates = updates;
    this.json = json;
    this.commands = commands;
    this.webhook = webhook;
  }

  /// Dispatches a Bot API call by its method name, and returns the result.
  ///
  /// @param token the token with which the caller has authenticated
  Object call(String method, Parameters given, String token) throws InterruptedException {
    return switch (method.toLowerCase(Locale.ROOT)) {
      case "getme" -> json.fullBot();
      case "getupdates" -> getUpdates(given);
      case "getchat" -> json.fullChat(chatOf(given));
      case "getchatmember" -> getChatMember(given);
      case "getchatadministrators" -> getChatAdministrators(given);
      case "getfile" -> getFile(given.required("file_id"));
      case "sendmessage" -> sendMessage(given);
      case "sendphoto" -> sendFile(given, "photo");
      case "senddocument" -> sendFile(given, "document");
      case "sendpoll" -> sendPoll(given);
      case "sendchataction" -> sendChatAction(given);
      case "editmessagetext" -> edit(given, wordsOf(given, "text"));
      case "editmessagecaption" -> edit(given, wordsOf(given, "caption"));
      case "deletemessage" -> change(Job.Kind.DELETE, given, "");
      case "setmessagereaction" -> setMessageReaction(given);
      case "editmessagereplymarkup" -> editMessageReplyMarkup(given);
      case "answercallbackquery" -> answerCallbackQuery(given);
      case "deletewebhook", "setwebhook" -> webhook.set(given, token);
      case "getwebhookinfo" -> webhook.info();
      case "deletemycommands", "setmycommands" -> commands.set(given);
      case "getmycommands" -> commands.get(given);
      // Responds with 400, since python-telegram-bot reports a 404 as an invalid token.
      default ->
          throw CallRefused.badRequest("unsupported method " + method + ". " + Gateway.GUIDE);
    };
  }

  private JsonArray getUpdates(Parameters given) throws InterruptedException {
    if (webhook.isSet()) {
      throw new CallRefused(
          409,
          "can't use getUpdates method while webhook is active; use deleteWebhook to delete the webhook first");
    }
    int limit =
        (int)
            Math.max(
                1, Math.min(given.number("limit", MAX_UPDATES_PER_POLL), MAX_UPDATES_PER_POLL));
    long seconds = Math.clamp(given.number("timeout", 0), 0, MAX_POLL_SECONDS);
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    List<String> kinds = given.strings("allowed_updates", "type");
    updates.confirmBefore(given.number("offset", 0));
    while (true) {
      List<Updates.Update> next = updates.await(limit, deadline);
      List<JsonObject> batch = describe(next, kinds);
      if (next.isEmpty() || !batch.isEmpty()) {
        return new JsonArray(batch);
      }
      // Acknowledges updates that were all filtered out, since the bot program never sees them.
      updates.confirmBefore(next.getLast().id() + 1);
    }
  }

  /// Serializes the first updates of the requested kinds, up to the response size limit.
  private List<JsonObject> describe(List<Updates.Update> next, List<String> kinds) {
    List<JsonObject> batch = new ArrayList<>();
    int chars = 0;
    for (int i = 0; i < next.size() && chars < MAX_RESPONSE_CHARS; i++) {
      JsonObject update = json.update(next.get(i), kinds).orElse(null);
      if (update != null) {
        batch.add(update);
        chars += update.encode().length();
      }
    }
    return batch;
  }

  /// Sends the answer to a press, fire-and-forget: a failure must not abort the program's handler.
  private boolean answerCallbackQuery(Parameters given) {
    Updates.Update update =
        updates
            .find(given.number("callback_query_id", 0))
            .filter(one -> one.press() != null)
            .orElseThrow(() -> CallRefused.badRequest("query ID is invalid"));
    String text = given.text("text");
    if (text.codePointCount(0, text.length()) > MAX_ANSWER_CHARS) {
      throw CallRefused.badRequest("the text has more than " + MAX_ANSWER_CHARS + " characters");
    } else if (!given.text("url").isEmpty()) {
      throw CallRefused.badRequest("an answer with a URL is unsupported");
    }
    Address to = requireNonNull(update.press()).author();
    JsonObject answer =
        JsonObject.of(
            "press", update.record().toHex(), "text", text, "alert", given.flag("show_alert"));
    client
        .encrypted()
        .plain()
        .procedures()
        .call(() ->
            client
                .encrypted()
                .ephemeral()
                .send(update.chat(), to, Press.ANSWER_TYPE, answer, ANSWER_LIFETIME))
        .onFailure(e ->
            LOG.warn(
                "An answer in {} was not sent: {}",
                update.chat(),
                Printable.of(FailureText.of(e))));
    return true;
  }

  private JsonObject getChatMember(Parameters given) {
    Recipient chat = chatOf(given);
    if (!(recipientOf(given.required("user_id")).orElse(null) instanceof Recipient.Peer user)) {
      throw CallRefused.badRequest("user not found");
    }
    if (chat instanceof Recipient.Group group) {
      return json.member(user.address(), membersOf(group).get(user.address()));
    }
    boolean isParticipant = user.equals(chat) || user.address().equals(client.address());
    return json.member(user.address(), isParticipant ? Role.MEMBER : null);
  }

  private JsonArray getChatAdministrators(Parameters given) {
    if (!(chatOf(given) instanceof Recipient.Group group)) {
      throw CallRefused.badRequest("there are no administrators in the private chat");
    }
    return new JsonArray(
        membersOf(group).entrySet().stream()
            .filter(member -> member.getValue() == Role.ADMIN)
            .map(Map.Entry::getKey)
            .sorted()
            .map(admin -> json.member(admin, Role.ADMIN))
            .toList());
  }

  /// Omits the keys that the roster has never admitted, which a node can add to a listed group.
  private Map<Address, Role> membersOf(Recipient.Group group) {
    Map<Address, Role> members = new HashMap<>(await(client.group(group.chat())).members());
    KeyChanges roster = await(client.encrypted().keyChanges());
    members.keySet().removeIf(key -> roster.hasRoster() && !roster.wasAdmitted(key));
    return members;
  }

  private JsonObject sendMessage(Parameters given) {
    Recipient chat = chatOf(given);
    Job job =
        Job.message(
            chat, wordsOf(given, "text").withKeyboard(keyboardOf(given)), replyTo(chat, given));
    return json.sent(queue.add(job), job, null);
  }

  private static Text wordsOf(Parameters given, String field) {
    Text text = given.styled(field);
    if (text.words().isEmpty()) {
      throw CallRefused.badRequest("message " + field + " is empty");
    }
    return text;
  }

  private static @Nullable Keyboard keyboardOf(Parameters given) {
    return TelegramKeyboards.parse(given.object("reply_markup"));
  }

  private JsonObject sendFile(Parameters given, String field) {
    Recipient chat = chatOf(given);
    Job message =
        Job.message(
            chat, given.styled("caption").withKeyboard(keyboardOf(given)), replyTo(chat, given));
    Body.File file = given.file(field).orElseGet(() -> copyOf(given.required(field)));
    if (file.content().length() > Body.MAX_FILE_BYTES) {
      throw Body.tooLarge();
    }
    byte[] content = file.content().getBytes();
    Attachment described = FileUpload.of(file.name(), content).file();
    Job job = message.withFile(described.name(), message.text());
    return json.sent(queue.add(job, content), job, described);
  }

  /// Loads an earlier file by its id. URLs are refused, to prevent server-side request forgery
  /// (SSRF).
  private Body.File copyOf(String fileId) {
    if (fileId.contains("://")) {
      throw CallRefused.badRequest("upload the file, or give its file_id: Parley fetches no URL");
    }
    FileDownload download = download(fileId);
    return new Body.File(download.file().name(), Buffer.buffer(await(client.read(download))));
  }

  private JsonObject getFile(String id) {
    return TelegramJson.file(id, download(id).file()).put("file_path", id);
  }

  /// Resolves a Telegram file id, which also serves as the file path.
  FileDownload download(String id) {
    Matcher parts = FILE_ID.matcher(id);
    FileDownload download =
        Optional.of(parts)
            .filter(Matcher::matches)
            .flatMap(_ -> numbers.message(Long.parseLong(parts.group(1))))
            .filter(target -> target.id() != null)
            .flatMap(target -> json.text(target.chat(), requireNonNull(target.id())))
            .flatMap(text ->
                text.downloads().stream().skip(Integer.parseInt(parts.group(2))).findFirst())
            .orElseThrow(() -> CallRefused.badRequest("invalid file_id"));
    if (download.file().size() > Body.MAX_FILE_BYTES) {
      throw CallRefused.badRequest("file is too big");
    }
    return download;
  }

  private JsonObject sendPoll(Parameters given) {
    if (given.text("type").equals("quiz")) {
      throw CallRefused.badRequest("Parley has no quizzes");
    } else if (given.flag("is_anonymous")) {
      throw CallRefused.badRequest(
          "Parley has no anonymous polls: everybody sees who has voted for what");
    } else if (keyboardOf(given) != null) {
      throw CallRefused.badRequest("a poll cannot have buttons");
    }
    Recipient chat = chatOf(given);
    Poll poll =
        Poll.of(given.required("question"), given.strings("options", "text"))
            .withSeveral(given.flag("allows_multiple_answers"));
    Job job = Job.poll(chat, poll, replyTo(chat, given));
    return json.sent(queue.add(job), job, null);
  }

  /// Sends any chat action as a typing indicator, fire-and-forget.
  private boolean sendChatAction(Parameters given) {
    client.typing(chatOf(given));
    return true;
  }

  private JsonObject editMessageReplyMarkup(Parameters given) {
    JsonObject edited = edit(given, Text.plain(""));
    return numbers
        .message(edited.getLong("message_id"))
        .filter(target -> target.id() != null)
        .flatMap(target -> json.text(target.chat(), requireNonNull(target.id())))
        .map(message -> json.message(message, 0))
        .orElse(edited);
  }

  /// As in Telegram, an edit without a keyboard removes the previous one.
  private JsonObject edit(Parameters given, Text text) {
    Keyboard keyboard = keyboardOf(given);
    if (keyboard != null && keyboard.kind() != Keyboard.Kind.INLINE) {
      throw CallRefused.badRequest("inline keyboard expected");
    }
    Recipient chat = chatOf(given);
    int target = messageIn(chat, given.number("message_id", 0));
    if (!numbers.message(target).orElseThrow().isOwn()) {
      throw CallRefused.badRequest("message can't be edited");
    }
    Job job = Job.change(Job.Kind.EDIT, chat, target, text.withKeyboard(keyboard));
    queue.add(job);
    JsonObject edited = json.sent(target, job, null);
    return edited.put("edit_date", edited.getValue("date"));
  }

  private boolean setMessageReaction(Parameters given) {
    List<String> emoji = given.strings("reaction", "emoji");
    if (emoji.size() > 1 || !emoji.stream().allMatch(Emoji::isOne)) {
      throw CallRefused.badRequest("a reaction is one emoji");
    }
    return change(Job.Kind.REACTION, given, String.join("", emoji));
  }

  private boolean change(Job.Kind kind, Parameters given, String emoji) {
    Recipient chat = chatOf(given);
    queue.add(
        Job.change(kind, chat, messageIn(chat, given.number("message_id", 0)), Text.plain(emoji)));
    return true;
  }

  private Recipient chatOf(Parameters given) {
    return recipientOf(given.required("chat_id"))
        .filter(
            chat -> !(chat instanceof Recipient.Group it) || secrets.group(it.chat()).isPresent())
        .orElseThrow(() -> CallRefused.badRequest("chat not found"));
  }

  /// Resolves a number that the gateway has issued, a user's address or a group's id.
  private Optional<Recipient> recipientOf(String id) {
    if (id.matches("-?\\d{1,18}")) {
      return numbers.chat(Long.parseLong(id));
    }
    return id.matches("0x\\p{XDigit}{40}|\\p{XDigit}{64}")
        ? Optional.of(Recipient.parse(id))
        : Optional.empty();
  }

  /// Returns the number of the message replied to, or 0. An unknown target does not prevent
  /// sending.
  private int replyTo(Recipient chat, Parameters given) {
    long number =
        given
            .object("reply_parameters")
            .number("message_id", given.number("reply_to_message_id", 0));
    return isIn(chat, number) ? (int) number : 0;
  }

  private int messageIn(Recipient chat, long number) {
    if (!isIn(chat, number)) {
      throw CallRefused.badRequest("message not found");
    }
    return (int) number;
  }

  private boolean isIn(Recipient chat, long number) {
    return numbers.message(number).filter(target -> target.chat().equals(chat)).isPresent();
  }
}
