package dev.parley.client.conversation;

import static dev.parley.client.conversation.Story.name;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.ChatMessages;
import dev.parley.client.chat.GroupDetails;
import dev.parley.client.content.Content;
import dev.parley.client.store.StoredMessage;
import dev.parley.protocol.records.MemberOp;
import io.vertx.core.json.Json;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The stories of the documentation, which the web client's tests run too.
class StoriesTest {

  static List<Story> stories() {
    return Story.all();
  }

  @ParameterizedTest
  @MethodSource("stories")
  void the_client_shows_what_the_story_says(Story story) {
    List<Object> arrivals = arrivals(story);
    check(story, arrivals, 0);

    Collections.reverse(arrivals);
    check(story, arrivals, story.now() / arrivals.size());
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("stories")
  void every_order_of_arrival_gives_the_same_view(Story story) {
    permute(
        arrivals(story),
        0,
        order -> {
          check(story, order, 0);
          check(story, order, story.now() / order.size());
        });
  }

  /// The story's own ops, its messages and its purges.
  private static List<Object> arrivals(Story story) {
    List<MemberOp> ops = story.ops();
    List<Object> arrivals =
        new ArrayList<>(ops.subList(ops.size() - story.json().path("ops").size(), ops.size()));
    arrivals.addAll(story.messages());
    arrivals.addAll(story.purges());
    return arrivals;
  }

  /// The records arrive at intervals, the last one at the story's time.
  private static void check(Story story, List<Object> order, long intervalMs) {
    JsonNode expected = story.json();
    List<Object> steps =
        order.stream()
            .map(one -> one instanceof StoredMessage it ? story.number(it.id()) : one)
            .toList();
    try (StoryDevice device = new StoryDevice(story)) {
      List<MemberOp> ops = story.ops();
      ops.subList(0, ops.size() - expected.path("ops").size()).forEach(op -> device.receive(op, 0));
      for (int i = 0; i < order.size(); i++) {
        device.receive(order.get(i), story.now() - intervalMs * (order.size() - 1 - i));
      }

      List<ChatMessage> messages = device.messages();
      assertThat(Json.decodeValue(Json.encode(describe(messages, story))))
          .as("after %s", steps)
          .isEqualTo(Json.decodeValue(expected.get("view").toString()));
      for (ChatMessage message : messages) {
        JsonNode can = expected.path("can").get(String.valueOf(story.number(message.id())));
        if (can != null) {
          assertThat(describe(ChatMessages.actions(message))).isEqualTo(can.asText());
        }
      }
      assertThat(device.timer()).hasSeconds(expected.path("timer").asLong());
      assertThat(device.group().map(GroupDetails::description).orElse(""))
          .isEqualTo(expected.path("description").asText());
      assertThat(device.group().map(GroupDetails::pins).orElse(List.of()))
          .map(story::number)
          .isEqualTo(Story.map(expected.path("pins"), JsonNode::asInt));
      List<Integer> erased = Story.map(expected.path("erased"), JsonNode::asInt);
      for (StoredMessage message : story.messages()) {
        int number = story.number(message.id());
        // A restore of an erased text has no effect, so a store may drop it.
        boolean isOptional =
            message.posted().content() instanceof Content.Restore
                || isWithdrawnEdit(message.posted(), story);
        if (erased.contains(number) || !isOptional) {
          assertThat(device.hasErased(message.id()))
              .as("%d is erased after %s", number, steps)
              .isEqualTo(erased.contains(number));
        }
      }
    }
  }

  /// Such an edit never counts, and the store erases it early if it arrives before its target.
  private static boolean isWithdrawnEdit(Posted message, Story story) {
    return message.content() instanceof Content.Edit edit
        && story.messages().stream()
            .map(StoredMessage::posted)
            .anyMatch(other ->
                other.author().equals(message.author())
                    && other.content() instanceof Content.Delete delete
                    && delete.targets().contains(edit.target()));
  }

  private static void permute(List<Object> items, int from, Consumer<List<Object>> check) {
    if (from == items.size()) {
      check.accept(items);
    }
    for (int i = from; i < items.size(); i++) {
      Collections.swap(items, from, i);
      permute(items, from + 1, check);
      Collections.swap(items, from, i);
    }
  }

  private static String describe(Actions can) {
    return Stream.of(
            can.react() ? "react" : "",
            can.edit() ? "edit" : "",
            can.delete() ? "delete" : "",
            can.forward() ? "forward" : "")
        .filter(word -> !word.isEmpty())
        .collect(Collectors.joining(" "));
  }

  private static List<Map<String, Object>> describe(List<ChatMessage> rows, Story story) {
    return rows.stream().map(row -> describe(row, story)).toList();
  }

  private static Map<String, Object> describe(ChatMessage row, Story story) {
    MessageView view = ChatMessages.view(row);
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("id", story.number(row.id()));
    json.put("admin", view.admin() == null ? null : name(view.admin()));
    json.put("edited", view.editedAt());
    json.put("erase", view.eraseAt());
    json.put(
        "missing",
        row.missingBefore() ? story.number(((Content.Text) row.content()).previous().id()) : null);
    json.put("mentions_reader", view.mentionsUser());
    json.put(
        "reactions",
        view.reactions().counts().stream()
            .map(one -> List.of(one.emoji(), one.count(), one.own()))
            .toList());
    json.put(
        "votes",
        view.votes().byOption().stream()
            .map(voters -> voters.stream().map(Story::name).toList())
            .toList());
    if (view.state() != MessageView.State.SHOWN) {
      json.put("state", view.state().name().toLowerCase(Locale.ROOT));
    } else if (view.content() instanceof Content.Text text) {
      json.put("text", text.text());
      json.put("reply_to", text.replyTo() == null ? null : story.number(text.replyTo()));
      json.put("file", !text.files().isEmpty());
      json.put("forwarded", text.forwarded());
      json.put("markdown", text.markup().markdown());
      json.put(
          "mentions",
          text.markup().mentions().stream()
              .map(one -> List.of(one.start(), one.end(), name(one.user())))
              .toList());
    }
    json.values().removeIf(value -> value == null || List.of(0L, false, List.of()).contains(value));
    if (view.content() instanceof Content.Timer timer) {
      json.put("timer", timer.duration().toSeconds());
    }
    return json;
  }
}
