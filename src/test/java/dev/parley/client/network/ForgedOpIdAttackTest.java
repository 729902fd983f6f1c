package dev.parley.client.network;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.ClientOptions;
import dev.parley.client.ClientTestNode;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.e2ee.LyingNode;
import dev.parley.client.http.JsonFields;
import dev.parley.client.http.SignedRequests;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node makes up an op id, so that an op which names it would never take effect.
class ForgedOpIdAttackTest {

  private static final JsonArray FORGED = JsonArray.of("f".repeat(64));

  private final Address ben = SigningKey.random().address();
  private final SigningKey key = SigningKey.random();
  private ClientTestNode node;
  private LyingNode liar;
  private ParleyClientImpl ada;
  private Hash group;
  private String path;

  @BeforeEach
  void start(@TempDir Path data) {
    node = ClientTestNode.start(data);
    liar = new LyingNode(node);
    ada = ParleyClientImpl.blocking(ClientOptions.of(liar.url(), key));
    group = await(ada.groups().create(ChatKind.GROUP, "Rowing", Map.of(ben, Role.MEMBER))).chat();
    path = "/groups/" + group;
  }

  @AfterEach
  void stop() {
    liar.close();
    node.close();
  }

  @Test
  void an_op_of_another_group_is_not_signed_as_a_head() {
    Hash foreign = await(ada.groups().create(ChatKind.GROUP, "Other")).key();
    liar.change(path + "/members", page -> page.put("heads", JsonArray.of(foreign.toHex())));

    assertNotSigned(ada.groups().remove(group, ben));
  }

  @Test
  void a_forged_unseen_id_is_not_signed() {
    liar.refuseOnce(path + "/ops", JsonObject.of("code", "stale_prev", "unseen", FORGED));

    assertNotSigned(ada.groups().remove(group, ben));
  }

  @Test
  void a_forged_own_add_is_not_signed() {
    await(LinkClient.of(ada).forGroup(group, LinkOptions.GROUP));
    Link link = await(LinkClient.of(ada).list(group)).getFirst();
    liar.change(path + "/invitations", page -> page.put("own_adds", FORGED));

    assertNotSigned(LinkClient.of(ada).removeInvitees(link));
    assertNotSigned(ada.groups().leave(group));
  }

  @Test
  void a_head_is_not_signed_while_its_ancestor_is_withheld() {
    liar.change(
        path + "/ops",
        page ->
            page.put(
                "ops",
                new JsonArray(
                    JsonFields.objects(page, "ops").stream()
                        .filter(op -> op.getString("op").equals("add"))
                        .toList())));

    assertNotSigned(ada.signedBy(key).groups().remove(group, ben));
  }

  @Test
  void throwing_out_downloads_none_of_the_joins() {
    JoinLink secret = await(LinkClient.of(ada).forGroup(group, LinkOptions.GROUP)).link();
    await(LinkClient.of(ada.signedBy(SigningKey.random())).join(secret));
    Link link = await(LinkClient.of(ada).list(group)).getFirst();
    Set<String> authors = ConcurrentHashMap.newKeySet();
    liar.change(
        path + "/ops",
        page -> {
          JsonFields.objects(page, "ops").forEach(op -> authors.add(op.getString("author")));
          return page;
        });

    await(LinkClient.of(ada.signedBy(key)).removeInvitees(link));

    assertThat(authors).containsExactly(key.address().toString());
    assertThat(await(ada.groups().members(group, 10, null)).members()).hasSize(2);
  }

  @Test
  void ancestors_are_served_only_to_members_and_for_valid_ids() {
    String query = path + "/ops?ancestors_of=";
    SignedRequests stranger = ada.signedBy(SigningKey.random()).requests();

    assertThatThrownBy(() -> await(stranger.get(query + group, json -> json)))
        .hasMessageContaining("member");
    assertThatThrownBy(() -> await(ada.requests().get(query + "x", json -> json)))
        .hasMessageContaining("op ids");
  }

  private static void assertNotSigned(Future<?> change) {
    assertThatThrownBy(() -> await(change)).hasCauseInstanceOf(UntrustedResponseException.class);
  }
}
