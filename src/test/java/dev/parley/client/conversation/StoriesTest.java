package dev.parley.client.conversation;

import static dev.parley.client.conversation.Story.name;
import static dev.parley.client.conversation.Story.number;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.parley.client.GroupInfo;
import dev.parley.client.content.Content;
import dev.parley.protocol.Hash;
import dev.parley.protocol.MemberOp;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The stories of the documentation, which the web client's tests run too. */
class StoriesTest {

  private static final ObjectMapper JSON = new ObjectMapper();

  static List<Story> stories() {
    return Story.all();
  }

  @ParameterizedTest
  @MethodSource("stories")
  void the_view_is_what_the_story_says(Story story) throws IOException {
    ChatFacts facts = story.facts(story.ops());

    List<ChatView.Row> rows = ChatView.of(story.messages(), facts, story.now()).rows();

    JsonNode view = JSON.readTree(JSON.writeValueAsBytes(describe(rows)));
    assertThat(view).isEqualTo(story.json().get("view"));
    for (ChatView.Row row : rows) {
      JsonNode can = story.json().path("can").get(String.valueOf(number(row.message().id())));
      if (can != null) {
        assertThat(describe(Actions.of(row.message(), row.view(), facts))).isEqualTo(can.asText());
      }
    }
  }

  @ParameterizedTest
  @MethodSource("stories")
  void every_order_of_arrival_gives_one_view_also_on_a_device_that_erases(Story story) {
    List<MemberOp> ops = story.ops();
    List<MemberOp> first = ops.subList(0, ops.size() - story.json().path("ops").size());
    List<Object> arrivals = new ArrayList<>(story.messages());
    arrivals.addAll(ops.subList(first.size(), ops.size()));
    assertThat(arrivals).hasSizeLessThanOrEqualTo(7);
    Map<List<MemberOp>, ChatFacts> facts = new HashMap<>();
    long now = story.now();
    Outcome expected =
        new Outcome(
            views(ChatView.of(story.messages(), story.facts(ops), now)),
            Duration.ofSeconds(story.json().path("timer").asLong()),
            story.json().path("description").asText(),
            Story.map(story.json().path("pins"), JsonNode::asInt),
            Story.map(story.json().path("erased"), JsonNode::asInt));

    permute(
        arrivals,
        0,
        order -> {
          // All at once at the end, and spread over the time until then.
          for (long pause : new long[] {0, now / order.size()}) {
            Device device = new Device(story, first, facts);
            for (int i = 0; i < order.size(); i++) {
              device.receive(order.get(i));
              device.erase(now - pause * (order.size() - 1 - i));
            }
            assertThat(device.outcome(now)).as("%s", order).isEqualTo(expected);
          }
          List<Posted> messages =
              order.stream().filter(Posted.class::isInstance).map(Posted.class::cast).toList();
          ChatView unerased = ChatView.of(messages, facts.computeIfAbsent(ops, story::facts), now);
          assertThat(views(unerased)).as("%s", order).isEqualTo(expected.views());
        });
  }

  private record Shown(Hash id, MessageView view, Content.Previous missingBefore) {}

  private record Outcome(
      List<Shown> views,
      Duration timer,
      String description,
      List<Integer> pins,
      List<Integer> erased) {}

  /** Keeps what arrives, and erases what the rules say as soon as they say it. */
  private static final class Device {

    private final Story story;
    private final Map<List<MemberOp>, ChatFacts> knownFacts;
    private final List<Posted> messages = new ArrayList<>();
    private final List<Integer> erased = new ArrayList<>();
    private List<MemberOp> ops;
    private ChatFacts facts;

    Device(Story story, List<MemberOp> first, Map<List<MemberOp>, ChatFacts> knownFacts) {
      this.story = story;
      this.knownFacts = knownFacts;
      ops = first;
      facts = knownFacts.computeIfAbsent(ops, story::facts);
    }

    void receive(Object arrival) {
      if (arrival instanceof MemberOp op) {
        ops = Stream.concat(ops.stream(), Stream.of(op)).toList();
        facts = knownFacts.computeIfAbsent(ops, story::facts);
      } else {
        messages.add((Posted) arrival);
      }
    }

    void erase(long now) {
      for (Posted message : List.copyOf(messages)) {
        Posted.Erased rest = MessageView.of(message, messages, facts, now).erased();
        if (rest != null) {
          messages.set(messages.indexOf(message), message.erase(rest));
          erased.add(number(message.id()));
          List<Posted> changes =
              messages.stream()
                  .filter(
                      one ->
                          !(one.content() instanceof Content.Delete)
                              && one.content().targets().contains(message.id()))
                  .toList();
          messages.removeAll(changes);
          changes.forEach(change -> erased.add(number(change.id())));
        }
      }
    }

    Outcome outcome(long now) {
      GroupInfo info =
          story.isDialog() ? new GroupInfo("", List.of()) : GroupInfo.of(facts.group(), ops);
      return new Outcome(
          views(ChatView.of(messages, facts, now)),
          story.isDialog() ? ChatTimer.ofDialog(messages, now) : facts.group().timer(ops),
          info.description(),
          info.pins().stream().map(pin -> number(pin.id())).toList(),
          erased.stream().distinct().sorted().toList());
    }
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

  private static List<Shown> views(ChatView chat) {
    return chat.rows().stream()
        .map(row -> new Shown(row.message().id(), row.view(), row.missingBefore()))
        .toList();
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

  private static List<Map<String, Object>> describe(List<ChatView.Row> rows) {
    return rows.stream().map(StoriesTest::describe).toList();
  }

  private static Map<String, Object> describe(ChatView.Row row) {
    MessageView view = row.view();
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("id", number(row.message().id()));
    json.put("admin", view.admin() == null ? null : name(view.admin()));
    json.put("edited", view.editedAt());
    json.put("erase", view.eraseAt());
    json.put("missing", row.missingBefore() == null ? null : number(row.missingBefore().id()));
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
      json.put("reply_to", text.replyTo() == null ? null : number(text.replyTo()));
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
