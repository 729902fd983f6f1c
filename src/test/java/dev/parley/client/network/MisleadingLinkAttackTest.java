package dev.parley.client.network;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.ClientOptions;
import dev.parley.client.ClientTestNode;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.e2ee.LyingNode;
import dev.parley.client.groups.Change;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.JoinLink.Form;
import dev.parley.crypto.JoinLinks;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Terms;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node learns a link's address, adds it to a group of its own, and leads the newcomer there.
class MisleadingLinkAttackTest {

  private ClientTestNode node;
  private LyingNode liar;
  private ParleyClientImpl eve;
  private ParleyClientImpl mara;
  private Hash trap;

  @BeforeEach
  void start(@TempDir Path data) {
    node = ClientTestNode.start(data);
    liar = new LyingNode(node);
    eve = client(node.url());
    mara = client(liar.url());
    trap = await(eve.groups().create(ChatKind.GROUP, "Rowing")).chat();
  }

  @AfterEach
  void stop() {
    liar.close();
    node.close();
  }

  private static ParleyClientImpl client(URI url) {
    return ParleyClientImpl.blocking(ClientOptions.of(url, SigningKey.random()));
  }

  private JsonObject trapFor(JoinLink link, String kind) {
    Hash add =
        await(eve.groups().sender().send(trap, Change.invite(link.key().address(), Terms.NONE)))
            .key();
    return JsonObject.of(
        "chat_id",
        trap.toHex(),
        "kind",
        kind,
        "title",
        "Rowing",
        "members",
        1,
        "op_id",
        add.toHex());
  }

  private JoinLink link(Form form, Bytes to) {
    return JoinLinks.random(liar.url(), form, to, new SecureRandom());
  }

  private void assertNotMisled(JoinLink link, JsonObject answer) {
    liar.answer("/invitation", answer);

    assertThatThrownBy(() -> await(LinkClient.of(mara).join(link)))
        .hasCauseInstanceOf(UntrustedResponseException.class);
    assertThat(await(eve.groups().members(trap, 10, null)).members()).hasSize(1);
  }

  @Test
  void a_link_to_a_group_leads_into_no_other_group() {
    ParleyClientImpl ada = client(node.url());
    Hash real = await(ada.groups().create(ChatKind.GROUP, "Rowing")).chat();
    JoinLink link = await(LinkClient.of(ada).forGroup(real, LinkOptions.GROUP)).link();

    assertNotMisled(link, JsonObject.of("group", trapFor(link, "group")));
  }

  @Test
  void a_link_to_a_network_leads_into_no_other_network() {
    JoinLink link = link(Form.NETWORK, Hash.of(new byte[Hash.LENGTH]));

    assertNotMisled(link, JsonObject.of("network", trapFor(link, "network")));
  }

  @Test
  void a_group_is_not_joined_in_the_place_of_a_network() {
    JoinLink link = link(Form.PERSON, SigningKey.random().address());

    assertNotMisled(link, JsonObject.of("network", trapFor(link, "group")));
  }

  @Test
  void a_link_to_a_person_leads_to_nobody_else() {
    JoinLink link = link(Form.PERSON, SigningKey.random().address());
    JsonObject impostor = JsonObject.of("address", eve.address().toString());

    assertNotMisled(link, JsonObject.of("network", trapFor(link, "network"), "inviter", impostor));
  }
}
