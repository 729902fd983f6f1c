package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.ClientOptions;
import dev.parley.client.ClientTestNode;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.chat.GroupUpdate.Action;
import dev.parley.client.content.IdentityBlob;
import dev.parley.client.groups.GroupInfo;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Term;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Pictures of people and groups reach others, unless they could harm a decoder.
@Tag("slow")
class ProfilePictureAttackTest {

  static final byte[] PICTURE = png(512, 512, "IDAT", 4_000);

  private static final List<byte[]> HOSTILE =
      List.of(
          png(513, 1, "IDAT", 10),
          png(30_000, 30_000, "IDAT", 10),
          png(16, 16, "IDAT", 4_096),
          png(16, 16, "acTL", 8),
          latin1("GIF89a\1\0\1\0\0\0\0;"),
          latin1("RIFF\26\0\0\0WEBPVP8X\n\0\0\0\2\0\0\0\1\0\0\1\0\0"),
          latin1("<svg xmlns='http://www.w3.org/2000/svg' onload='alert(1)'/>"),
          latin1("\u0089PNG\r\n\u001a\n"));

  private static ClientTestNode node;

  private final ChatClientImpl alice = user();
  private final ChatClientImpl bob = user();

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    node = ClientTestNode.start(directory);
  }

  @AfterAll
  static void stop() throws Exception {
    node.close();
  }

  private static ParleyClientImpl plain() {
    return ParleyClientImpl.blocking(ClientOptions.of(node.url(), SigningKey.random()));
  }

  private static ChatClientImpl user() {
    return ChatClientImpl.of(plain(), ChatStorageImpl.inMemory());
  }

  private static byte[] latin1(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  /// The header, one chunk of zeros and the end, without checksums.
  private static byte[] png(int width, int height, String chunk, int length) {
    ByteBuffer out = ByteBuffer.allocate(57 + length).put(latin1("\u0089PNG\r\n\u001a\n"));
    out.putInt(13).put(latin1("IHDR")).putInt(width).putInt(height).put(new byte[9]);
    out.putInt(length).put(latin1(chunk)).put(new byte[length + 4]);
    return out.putInt(0).put(latin1("IEND")).array();
  }

  private Hash group() {
    return await(alice.groups().create(ChatKind.GROUP, "Tea", Map.of(bob.address(), Role.MEMBER)))
        .chat();
  }

  @Test
  void a_picture_survives_a_new_name_and_is_hidden_by_blocking() {
    await(alice.setPicture(PICTURE));
    await(alice.encrypted().setName("Alice"));
    assertThat(await(bob.picture(alice.address()))).contains(PICTURE);
    assertThat(await(bob.names(List.of(alice.address())))).containsValue("Alice");

    await(bob.block(alice.address()));
    assertThat(await(bob.picture(alice.address()))).isEmpty();
    await(alice.setPicture(new byte[0]));
    assertThat(await(alice.picture(alice.address()))).isEmpty();
  }

  @Test
  void the_title_and_the_picture_of_a_group_change_independently() {
    Hash chat = group();
    await(alice.groups().setPicture(chat, PICTURE));
    await(alice.groups().setTitle(chat, "Coffee"));
    assertThat(await(bob.groups().picture(chat))).contains(PICTURE);

    await(alice.groups().setPicture(chat, new byte[0]));
    assertThat(await(bob.groups().picture(chat))).isEmpty();
    assertThat(await(bob.group(chat)).title()).isEqualTo("Coffee");
    assertThat(GroupUpdates.seenBy(bob, chat))
        .extracting(GroupUpdate::action)
        .endsWith(Action.PICTURE_SET, Action.RENAMED, Action.PICTURE_REMOVED);
  }

  @Test
  void a_recreated_group_keeps_its_description_its_picture_and_its_timer() {
    Hash chat = group();
    await(alice.groups().setDescription(chat, "Tuesdays"));
    await(alice.groups().setTimer(chat, Duration.ofHours(1)));
    await(alice.groups().setPicture(chat, PICTURE));

    Hash renewed = await(bob.groups().renew(chat, Set.of())).chat();

    assertThat(await(alice.groups().picture(renewed))).contains(PICTURE);
    assertThat(await(alice.timer(new Recipient.Group(renewed)))).hasHours(1);
    List<MemberOp> ops = await(alice.groups().ops(renewed));
    assertThat(GroupInfo.of(GroupState.of(ops), ops).description()).isEqualTo("Tuesdays");
  }

  @Test
  void hostile_pictures_are_left_out_and_the_name_and_title_stay() {
    Hash chat = group();
    for (byte[] file : HOSTILE) {
      Bytes picture = Bytes.of(file);
      Bytes blob = IdentityBlob.EMPTY.withName("Eve").withItem(2, picture).encode();
      await(
          alice
              .groups()
              .retitle(chat, same -> same.withTerms(same.terms().with(Term.PICTURE, picture))));

      assertThat(await(bob.groups().picture(chat))).isEmpty();
      assertThat(IdentityBlob.parse(blob).flatMap(IdentityBlob::picture)).isEmpty();
      assertThat(IdentityBlob.parse(blob).flatMap(IdentityBlob::name)).contains("Eve");
    }
    assertThat(await(bob.group(chat)).title()).isEqualTo("Tea");
  }

  @Test
  void a_picture_that_does_not_fit_is_refused_with_its_size() {
    assertThatThrownBy(() -> IdentityBlob.EMPTY.withPicture(png(600, 400, "IDAT", 43)))
        .hasMessage(
            "the picture has 100 bytes and 600 x 400 pixels, but may have at most 4096 bytes and 512 x 512 pixels");
  }

  @Test
  void the_largest_identities_push_no_other_out_of_an_answer() {
    ParleyClientImpl client = plain();
    List<Address> users = new ArrayList<>();
    // More than a MiB.
    for (int i = 0; i < 130; i++) {
      ParleyClientImpl user = client.signedBy(SigningKey.random());
      await(user.putIdentity(Bytes.of(new byte[Limits.BLOB_BYTES]), 0));
      users.add(user.address());
    }
    assertThat(await(client.identities(users))).containsOnlyKeys(users);
  }
}
