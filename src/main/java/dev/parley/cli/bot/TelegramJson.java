package dev.parley.cli.bot;

import static dev.parley.client.Procedures.await;

import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.ChatMessages;
import dev.parley.client.chat.Names;
import dev.parley.client.content.Attachment;
import dev.parley.client.content.Content;
import dev.parley.client.content.Keyboard;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Mention;
import dev.parley.client.content.Poll;
import dev.parley.client.content.TextFormat;
import dev.parley.client.conversation.Markdown;
import dev.parley.client.conversation.MessageView;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Serializes users, chats and messages in Telegram's JSON format. The methods block.
final class TelegramJson {

  private static final int MAX_ENTITIES = 100;

  /// With its suffix, a username has at most 32 characters, as in Telegram.
  private static final int MAX_USERNAME_LETTERS = 27;

  private static final Pattern COMMAND =
      Pattern.compile("(?<!\\S)/\\w{1,64}+(?:@\\w{1,64}+)?+(?![\\w/])");

  private final ChatClientImpl client;
  private final TelegramIds numbers;
  private final Secrets secrets;
  private final InstantSource clock;

  TelegramJson(ChatClientImpl client, TelegramIds numbers, Secrets secrets, InstantSource clock) {
    this.client = client;
    this.numbers = numbers;
    this.secrets = secrets;
    this.clock = clock;
  }

  private JsonObject me() {
    return user(client.address()).put("username", username());
  }

  /// Builds the result of getMe. Some libraries, such as aiogram, require each capability.
  JsonObject fullBot() {
    return me().put("can_join_groups", true)
        .put("can_read_all_group_messages", true)
        .put("supports_guest_queries", false)
        .put("supports_inline_queries", false)
        .put("supports_join_request_queries", false)
        .put("needs_inline_query_location", false)
        .put("can_connect_to_business", false)
        .put("can_manage_bots", false)
        .put("has_main_web_app", false)
        .put("has_topics_enabled", false)
        .put("has_topic_sidebar", false)
        .put("allows_users_to_create_topics", false);
  }

  /// Returns the username by which commands address this bot, as in `/help@Boats_3fa2`. It ends in
  /// a part of the address, since two bots may have the same name, or names in another script.
  String username() {
    String letters = nameOf(client.address()).replace(' ', '_').replaceAll("\\W", "");
    String name =
        letters.isEmpty()
            ? "bot"
            : letters.substring(0, Math.min(letters.length(), MAX_USERNAME_LETTERS));
    return name + '_' + client.address().toHex().substring(0, 4);
  }

  private JsonObject user(Address user) {
    boolean isBot = !await(client.bots(List.of(user))).isEmpty();
    return JsonObject.of("id", numbers.of(user), "is_bot", isBot, "first_name", nameOf(user));
  }

  private String nameOf(Address user) {
    return await(client.names(List.of(user))).getOrDefault(user, Names.shortened(user.toString()));
  }

  /// Builds a Chat object from local data only, so a dialog has no name.
  private JsonObject chat(Recipient chat) {
    JsonObject json = JsonObject.of("id", numbers.of(chat));
    return chat instanceof Recipient.Group group
        ? json.put("type", "group")
            .put("title", secrets.group(group.chat()).map(Secrets.Group::title).orElse(""))
        : json.put("type", "private");
  }

  private JsonObject namedChat(Recipient chat) {
    return chat instanceof Recipient.Peer peer
        ? chat(chat).put("first_name", nameOf(peer.address()))
        : chat(chat);
  }

  /// Builds the full chat object, with placeholders for fields that Telegram libraries require.
  JsonObject fullChat(Recipient chat) {
    JsonObject gifts = new JsonObject();
    Stream.of(
            "unlimited_gifts",
            "limited_gifts",
            "unique_gifts",
            "premium_subscription",
            "gifts_from_channels")
        .forEach(kind -> gifts.put(kind, false));
    return namedChat(chat)
        .put("accent_color_id", 0)
        .put("max_reaction_count", 1)
        .put("accepted_gift_types", gifts);
  }

  /// Returns a ChatMember, with every right that libraries require. A non-member has no role.
  JsonObject member(Address user, @Nullable Role role) {
    JsonObject json = JsonObject.of("user", user.equals(client.address()) ? me() : user(user));
    if (role != Role.ADMIN) {
      return json.put("status", role == null ? "left" : "member");
    }
    Stream.of(
            "can_manage_chat",
            "can_delete_messages",
            "can_restrict_members",
            "can_promote_members",
            "can_change_info",
            "can_invite_users",
            "can_pin_messages")
        .forEach(right -> json.put(right, true));
    Stream.of(
            "can_be_edited",
            "is_anonymous",
            "can_manage_video_chats",
            "can_post_stories",
            "can_edit_stories",
            "can_delete_stories",
            "can_send_welcome_messages")
        .forEach(right -> json.put(right, false));
    return json.put("status", "administrator");
  }

  /// Builds the Message object for one of the bot's messages, which may still be queued.
  JsonObject sent(int number, Job job, @Nullable Attachment file) {
    JsonObject json = head(number, clock.instant(), chat(job.chat()), me());
    return job.poll() != null
        ? json.put("poll", poll(number, job.poll()))
        : withContent(
            TelegramKeyboards.addTo(json, job.text().keyboard()), job.text().shown(), file, 0);
  }

  private static JsonObject head(int number, Instant time, JsonObject chat, JsonObject from) {
    return JsonObject.of(
        "message_id", number, "date", time.getEpochSecond(), "chat", chat, "from", from);
  }

  /// Builds an Update object; empty if it is obsolete, for example because its message was deleted,
  /// or if it cannot be built.
  ///
  /// @param kinds the wanted kinds of update; empty for all
  Optional<JsonObject> update(Updates.Update update, List<String> kinds) {
    return client
        .skipped()
        .attempt(
            update.chat().chat(client.address()),
            update.record(),
            () -> update(update).orElse(null))
        .filter(json -> kinds.isEmpty() || kinds.stream().anyMatch(json::containsKey));
  }

  private Optional<JsonObject> update(Updates.Update update) {
    JsonObject json = JsonObject.of("update_id", update.id());
    Press press = update.press();
    if (press != null) {
      return callbackQuery(update, press).map(query -> json.put("callback_query", query));
    }
    ChatMessage record = await(client.knownRecord(update.chat(), update.record())).orElse(null);
    if (record == null || hasExpired(record.time())) {
      return Optional.empty();
    }
    return switch (record.content()) {
      case Content.Edit edit ->
          text(update.chat(), edit.target())
              .filter(
                  edited -> edited.editedAt() != null && edited.author().equals(record.author()))
              .filter(TelegramJson::showsItsWords)
              .map(edited -> json.put("edited_message", withQuote(edited, 0)));
      case Content.Vote vote ->
          text(update.chat(), vote.target())
              .filter(
                  poll -> poll.own() && poll.poll() != null && poll.poll().allows(vote.options()))
              .map(poll -> json.put("poll_answer", pollAnswer(poll, record.author(), vote)));
      default ->
          Optional.of(record)
              .filter(text -> isText(text) && showsItsWords(text))
              .map(text -> json.put("message", withQuote(text, update.file())));
    };
  }

  private boolean hasExpired(Instant time) {
    return time.plus(Updates.LIFETIME).isBefore(clock.instant());
  }

  /// Builds a CallbackQuery object; empty unless the bot has offered its data in its message.
  private Optional<JsonObject> callbackQuery(Updates.Update update, Press press) {
    return text(update.chat(), press.target())
        .filter(message ->
            message.own() && !hasExpired(press.time()) && wasOffered(message, press.data()))
        .map(message ->
            JsonObject.of("id", String.valueOf(update.id()), "from", user(press.author()))
                .put("message", withQuote(message, 0))
                .put("chat_instance", String.valueOf(numbers.of(update.chat())))
                .put("data", press.data()));
  }

  /// An earlier keyboard counts too, since the bot may have edited it while somebody pressed.
  private boolean wasOffered(ChatMessage message, String data) {
    Keyboard current = Keyboard.in(message.content().markup());
    return current != null && current.callbackData().contains(data)
        || numbers.wasOffered(numbers.of(message), data);
  }

  /// Finds a locally stored, user-visible text.
  Optional<ChatMessage> text(Recipient chat, Hash id) {
    return await(client.knownRecord(chat, id)).filter(TelegramJson::isText);
  }

  private static boolean isText(ChatMessage message) {
    return message.content() instanceof Content.Text
        && ChatMessages.view(message).state() == MessageView.State.SHOWN;
  }

  /// Whether people see the words of a text. The card of a call has none of them. That of an event
  /// omits some, and amendments replace others. A bot must not obey what nobody sees.
  private static boolean showsItsWords(ChatMessage message) {
    return message.content() instanceof Content.Text text
        && switch (TextFormat.of(text)) {
          case PLAIN, POLL -> true;
          case EVENT, CALL -> false;
        };
  }

  private JsonObject withQuote(ChatMessage message, int file) {
    Optional<JsonObject> quoted =
        Optional.ofNullable(message.quote())
            .flatMap(quote -> text(message.chat(), quote.id()))
            .map(original -> message(original, 0));
    JsonObject json = message(message, file);
    quoted.ifPresent(original -> json.put("reply_to_message", original));
    return json;
  }

  JsonObject message(ChatMessage message, int index) {
    int number = numbers.of(message);
    JsonObject from = message.own() ? me() : user(message.author());
    JsonObject json = head(number, message.time(), namedChat(message.chat()), from);
    if (message.editedAt() != null) {
      json.put("edit_date", message.editedAt().getEpochSecond());
    }
    if (message.own()) {
      TelegramKeyboards.addTo(json, Keyboard.in(message.content().markup()));
    }
    List<Attachment> files = message.files();
    if (files.size() > 1) {
      json.put("media_group_id", String.valueOf(number));
    }
    String words = index == 0 && showsItsWords(message) ? wordsOf(message) : "";
    return withContent(json, words, index < files.size() ? files.get(index) : null, index);
  }

  /// The bot gets its own text without markers, since programs edit by appending to it.
  private String wordsOf(ChatMessage message) {
    Markup markup = message.content().markup();
    return message.own()
        ? Markdown.plain(message.text(), markup)
        : Markdown.withLabels(message.text(), markup, this::label);
  }

  private String label(Mention mention) {
    if (mention.isAll()) {
      return "@all";
    }
    return '@' + (mention.user().equals(client.address()) ? username() : nameOf(mention.user()));
  }

  private static JsonObject withContent(
      JsonObject json, String words, @Nullable Attachment file, int index) {
    if (!words.isEmpty()) {
      // As Telegram does, since a phone's keyboard often ends a word with a space.
      json.put(file == null ? "text" : "caption", words.stripTrailing());
    }
    List<JsonObject> commands =
        COMMAND
            .matcher(words)
            .results()
            .limit(MAX_ENTITIES)
            .map(it ->
                JsonObject.of(
                    "type", "bot_command", "offset", it.start(), "length", it.group().length()))
            .toList();
    if (!commands.isEmpty()) {
      json.put(file == null ? "entities" : "caption_entities", new JsonArray(commands));
    }
    if (file == null) {
      return json;
    }
    JsonObject described = file(json.getInteger("message_id") + "-" + index, file);
    return file.width() > 0 && file.milliseconds() == 0
        ? json.put(
            "photo",
            JsonArray.of(described.put("width", file.width()).put("height", file.height())))
        : json.put("document", described.put("file_name", file.title()));
  }

  /// @param id the file id: the message's number, a hyphen, and the attachment's index
  static JsonObject file(String id, Attachment file) {
    return JsonObject.of("file_id", id, "file_unique_id", id, "file_size", file.size());
  }

  /// Builds a Poll object. Its id is its message's number, and an option's id is its index.
  private static JsonObject poll(int number, Poll poll) {
    JsonArray options = new JsonArray();
    for (String option : poll.options()) {
      options.add(
          JsonObject.of(
              "persistent_id", String.valueOf(options.size()), "text", option, "voter_count", 0));
    }
    return JsonObject.of(
            "id", String.valueOf(number), "question", poll.question(), "options", options)
        .put("type", "regular")
        .put("total_voter_count", 0)
        .put("is_closed", false)
        .put("is_anonymous", false)
        .put("members_only", false)
        .put("allows_revoting", true)
        .put("allows_multiple_answers", poll.several());
  }

  private JsonObject pollAnswer(ChatMessage poll, Address voter, Content.Vote vote) {
    return JsonObject.of("poll_id", String.valueOf(numbers.of(poll)), "user", user(voter))
        .put("option_ids", new JsonArray(vote.options()))
        .put(
            "option_persistent_ids",
            new JsonArray(vote.options().stream().map(String::valueOf).toList()));
  }
}
