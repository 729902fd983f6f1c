package dev.parley.client.network;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member stores junk in groups, whose ops never expire and are not taken with their author.
@Tag("slow")
class JunkGroupsAttackTest {

  private PrivateNetworkUsers club;
  private NetworkClient admin;
  private ParleyClientImpl eve;
  private ParleyClientImpl ben;

  @BeforeEach
  void start(@TempDir Path directory) {
    club = new PrivateNetworkUsers(directory);
    admin = NetworkClient.of(club.root());
    eve = person(Role.MEMBER);
    ben = person(Role.MEMBER);
  }

  @AfterEach
  void stop() {
    club.close();
  }

  private ParleyClientImpl person(Role role) {
    return club.root().signedBy(club.network.addPerson(role));
  }

  private static Hash create(ParleyClientImpl creator, ParleyClientImpl... members) {
    Map<Address, Role> roles = new HashMap<>();
    List.of(members).forEach(member -> roles.put(member.address(), Role.MEMBER));
    return await(creator.groups().create(ChatKind.GROUP, "Boats", roles)).chat();
  }

  private static void read(ParleyClientImpl user, Hash group) {
    await(user.markRead(new Recipient.Group(group), Hlc.of(user.nowMs(), 0)));
  }

  private Purge purgeOfEve() {
    return new Purge(List.of(), List.of(), List.of(eve.address()), false);
  }

  private long bytesOfEve() {
    return await(admin.storage(100)).authors().stream()
        .filter(author -> author.address().equals(eve.address()))
        .mapToLong(StorageUsage.Author::bytes)
        .sum();
  }

  private JsonObject unused(ParleyClientImpl asker, Address creator, String query) {
    return await(asker.requests().get("/network/unused-groups/" + creator + query, json -> json));
  }

  @Test
  void a_purge_of_the_author_deletes_her_junk_groups_and_keeps_those_that_others_use() {
    Hash used = create(eve, ben);
    read(ben, used);
    Hash ofBen = create(ben, eve);
    long realBytes = bytesOfEve();
    read(eve, ofBen);
    for (int i = 0; i < 20; i++) {
      create(eve);
    }
    create(eve, ben);
    ParleyClientImpl accomplice = person(Role.MEMBER);
    read(accomplice, create(eve, accomplice));
    await(admin.remove(accomplice.address()));
    await(admin.remove(eve.address()));

    await(admin.purge(purgeOfEve()));

    await().until(() -> bytesOfEve() == realBytes);
    assertThat(await(ben.groups().ops(used))).hasSize(2);
    assertThat(await(ben.groups().ops(ofBen))).hasSize(2);
  }

  @Test
  void an_undo_of_the_purge_brings_the_groups_back() {
    Hash group = create(eve, ben);
    ParleyClientImpl junior = person(Role.ADMIN);
    await(NetworkClient.of(junior).purge(purgeOfEve()));
    await().until(() -> bytesOfEve() == 0);

    await(
        club.root()
            .groups()
            .send(await(club.root().groups().prepareUndo(club.network.id(), junior.address()))));

    await().ignoreExceptions().until(() -> await(ben.groups().ops(group)).size() == 2);
  }

  @Test
  void the_list_has_pages_is_for_admins_and_never_has_the_roster() {
    List<Hash> groups = List.of(create(eve), create(eve), create(eve));

    JsonObject first = unused(club.root(), eve.address(), "?limit=2");
    JsonObject last = unused(club.root(), eve.address(), "?after=" + first.getString("next"));

    List<Hash> listed = new ArrayList<>(NetworkResponses.groupsOf(first, eve.address()));
    assertThat(listed).hasSize(2);
    listed.addAll(NetworkResponses.groupsOf(last, eve.address()));
    assertThat(listed).containsExactlyInAnyOrderElementsOf(groups);
    assertThat(last.getString("next")).isNull();
    assertThat(unused(club.root(), club.root().address(), "").getJsonArray("groups")).isEmpty();
    assertThatThrownBy(() -> unused(ben, eve.address(), "")).hasMessageContaining("not_admin");
    assertThatThrownBy(() -> unused(club.root(), eve.address(), "?after=x"))
        .hasMessageContaining("after");
  }

  @Test
  void a_node_cannot_slip_the_group_of_somebody_else_into_the_purge() {
    Hash ofBen = create(ben);
    JsonObject lie = unused(club.root(), ben.address(), "");

    assertThat(NetworkResponses.groupsOf(lie, eve.address())).doesNotContain(ofBen);
  }
}
