package dev.parley.node.roster;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.ExpectedErrors;
import dev.parley.NeedsLinux;
import dev.parley.client.ParleyClient;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.Signatures;
import dev.parley.crypto.SigningKey;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.MembersPage.Member;
import dev.parley.node.bus.ReaderClient;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.NetworkSettings;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Founding and the first link, with the disk as a crash after each step leaves it.
@Tag("slow")
@ExtendWith(VertxExtension.class)
@ExpectedErrors("there is no database in")
class NetworkBootstrapTest {

  @TempDir private Path directory;

  private Vertx vertx;
  private TestNetwork network;
  private Path data;

  @BeforeEach
  void found(Vertx vertx) {
    this.vertx = vertx;
    network = TestNetwork.found(vertx, directory);
    data = network.data("first");
  }

  @AfterEach
  void stop() {
    network.close();
  }

  private Parley restart() {
    network.stop("first");
    return network.start("first");
  }

  private ReaderClient reader() {
    return new ReaderClient(vertx, Addresses.of(network.first().peerId()), 10);
  }

  private List<Address> admins() {
    return network.roster(network.first()).members().stream()
        .filter(member -> member.role() == Role.ADMIN)
        .map(Member::address)
        .toList();
  }

  private void assertIsFirstAdmin(SigningKey ada) {
    ParleyClient client = network.client(network.first(), ada);
    assertThat(admins()).containsExactlyInAnyOrder(network.root().address(), ada.address());
    assertThat(await(client.overview()).getString("state")).isNotNull();
    assertThat(network.first().firstLink()).isNull();
    assertThat(data.resolve("first-link")).doesNotExist();
  }

  private void assertCanBeFinished() {
    Parley node = network.first();
    assertThat(node.networkId()).isEqualTo(network.id());
    assertThat(await(reader().roster()).node(Signatures.addressOf(node.peerId()))).isNotNull();
    assertThat(data.resolve("first-link")).hasContent(node.firstLink().url().toString());
    assertIsFirstAdmin(network.join(node, node.firstLink()));
  }

  /// Without the root key, the node stops where a crash after the join would stop it.
  private SigningKey joinUnnoticed(JoinLink link) throws IOException {
    Files.move(data.resolve("root.key"), directory.resolve("safe"));
    return network.join(network.first(), link);
  }

  private void restartWithRootKey() throws IOException {
    network.stop("first");
    Files.move(directory.resolve("safe"), data.resolve("root.key"));
    network.start("first");
  }

  @Test
  @NeedsLinux
  void a_root_key_that_others_can_read_still_appoints_the_first_admin() throws IOException {
    Files.setPosixFilePermissions(
        data.resolve("root.key"), PosixFilePermissions.fromString("rwxrwxrwx"));

    restart();

    assertCanBeFinished();
  }

  @Test
  void nothing_expires_in_a_new_network() {
    NetworkSettings settings = await(reader().roster()).settings();

    assertThat(settings.messageDays()).isZero();
    assertThat(settings.fileDays()).isZero();
  }

  @Test
  void who_uses_the_first_link_is_admin_and_operator_when_the_join_is_answered() {
    assertThat(network.first().operatorCode()).isNull();
    assertThat(await(reader().roster()).name()).isEqualTo("Parley");
    SigningKey ada = network.join(network.first(), network.first().firstLink());

    assertIsFirstAdmin(ada);
    restart();
    assertIsFirstAdmin(ada);
  }

  @Test
  void the_first_link_lets_in_one_person() {
    JoinLink link = network.first().firstLink();
    network.join(network.first(), link);

    assertThatThrownBy(() -> network.join(network.first(), link)).hasMessageContaining("used up");
  }

  @Test
  void another_link_of_the_root_key_makes_no_admin() {
    network.join(network.first(), network.link(Terms.NONE.with(Term.USES, 1)));

    assertThat(admins()).containsExactly(network.root().address());
    assertCanBeFinished();
  }

  @Test
  void a_link_for_an_admin_works_at_any_time_and_ends_the_first_link() {
    JoinLink first = network.first().firstLink();

    SigningKey ada = network.join(network.first(), network.link(Terms.NONE.with(Term.ADMIN)));
    assertIsFirstAdmin(ada);
    assertThatThrownBy(() -> network.join(network.first(), first))
        .hasMessageContaining("turned off");

    SigningKey ben = network.join(network.first(), network.link(Terms.NONE.with(Term.ADMIN)));
    assertThat(admins()).contains(ada.address(), ben.address());
  }

  @Test
  void an_admin_who_is_added_without_a_link_ends_the_first_link_too() {
    JoinLink first = network.first().firstLink();

    network.addPerson(Role.ADMIN);

    await().until(() -> network.first().firstLink() == null);
    assertThatThrownBy(() -> network.join(network.first(), first))
        .hasMessageContaining("turned off");
  }

  @Test
  void an_admin_is_appointed_when_the_root_key_is_back_and_only_once() throws IOException {
    SigningKey ada = joinUnnoticed(network.link(Terms.NONE.with(Term.ADMIN)));
    assertThat(admins()).doesNotContain(ada.address());

    restartWithRootKey();
    await().until(() -> admins().contains(ada.address()));

    network.byRoot(OpType.ADD, ada.address(), Role.MEMBER, Terms.NONE);
    network.join(network.first(), network.link(Terms.NONE));
    assertThat(admins()).doesNotContain(ada.address());
  }

  @Test
  void an_admin_operates_every_node_until_she_is_demoted_and_no_node_has_a_code() {
    Parley second = network.addNode("second");
    SigningKey ada = network.addPerson(Role.ADMIN);
    network.converged();
    ParleyClient client = network.client(second, ada);

    assertThat(second.operatorCode()).isNull();
    assertThat(await(client.overview()).getString("state")).isNotNull();

    network.byRoot(OpType.ADD, ada.address(), Role.MEMBER, Terms.NONE);
    network.converged();
    assertThatThrownBy(() -> await(client.overview())).hasMessageContaining("not_operator");
  }

  @Test
  void each_start_revokes_the_link_of_the_last_one() {
    JoinLink old = network.first().firstLink();
    Parley again = restart();

    assertThatThrownBy(() -> network.join(again, old)).hasMessageContaining("turned off");
    assertCanBeFinished();
  }

  @Test
  void a_crash_before_the_network_was_saved_leaves_nothing_behind() throws IOException {
    Files.createDirectories(network.data("new"));
    Files.writeString(network.data("new").resolve("root.key.new"), "half");

    Parley node = network.start("new", options -> options.withAccess(Access.PRIVATE));

    assertThat(node.firstLink()).isNotNull();
    assertThat(network.data("new").resolve("root.key.new")).doesNotExist();
  }

  @Test
  void a_crash_before_the_root_key_got_its_name_is_finished() throws IOException {
    network.stop("first");
    NetworkFile.read(data).withFirstLink(null).write(data);
    Files.move(data.resolve("root.key"), data.resolve("root.key.new"));
    Files.move(data.resolve("db"), directory.resolve("lost"));

    network.start("first");

    assertCanBeFinished();
  }

  @Test
  void a_crash_before_the_ops_or_the_link_were_stored_is_finished() throws IOException {
    network.stop("first");
    Files.move(data.resolve("db"), directory.resolve("lost"));

    network.start("first");

    assertCanBeFinished();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_crash_after_the_join_is_finished(boolean wasMadeAdmin) throws IOException {
    SigningKey ada = joinUnnoticed(network.first().firstLink());
    if (wasMadeAdmin) {
      network.byRoot(OpType.ADD, ada.address(), Role.ADMIN, Terms.NONE);
    }

    restartWithRootKey();

    assertIsFirstAdmin(ada);
  }

  @Test
  void a_restart_does_not_appoint_somebody_who_has_been_removed_since_the_join()
      throws IOException {
    SigningKey thief = joinUnnoticed(network.first().firstLink());
    network.byRoot(OpType.REMOVE, thief.address(), Role.MEMBER, Terms.NONE);

    restartWithRootKey();

    assertCanBeFinished();
  }

  @Test
  void a_lost_database_brings_the_same_create_and_no_new_first_link() throws IOException {
    network.join(network.first(), network.first().firstLink());
    Hash add = await(reader().roster()).nodes().getFirst().add();
    network.stop("first");
    Files.move(data.resolve("db"), directory.resolve("lost"));

    Parley node = network.start("first", options -> options.withAccess(Access.OPEN));

    assertThat(node.networkId()).isEqualTo(network.id());
    assertThat(node.firstLink()).isNull();
    assertThat(await(reader().roster()).nodes().getFirst().add()).isEqualTo(add);
  }

  @Test
  void a_node_runs_without_the_root_key_and_makes_no_link_until_it_is_back() throws IOException {
    Files.move(data.resolve("root.key"), directory.resolve("safe"));
    assertThat(restart().firstLink()).isNull();

    Files.move(directory.resolve("safe"), data.resolve("root.key"));
    restart();

    assertCanBeFinished();
  }
}
