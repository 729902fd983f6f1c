package dev.parley.node;

import static dev.parley.Wait.await;

import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Drafts;
import dev.parley.client.http.RequestSigner;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.network.Purge;
import dev.parley.compat.demos.mail.SampleMail;
import dev.parley.crypto.SigningKey;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Submission;
import dev.parley.node.files.SampleFile;
import dev.parley.node.replication.files.NodeFiles;
import dev.parley.node.store.db.DirectoryDump;
import dev.parley.node.store.rows.Column;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.NetworkSettings;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Makes the data directory of a small club in the present format, and saves it as text for
/// [OldDirectoriesTest]. Run it once for each new format.
final class SampleDirectory {

  static final Path SAMPLES = Path.of("src/test/resources/formats");
  static final SigningKey ADA = key(1);
  static final SigningKey BEN = key(2);

  /// Was removed from the network.
  static final SigningKey CEM = key(3);

  static final SigningKey DAN = key(4);

  private static final Bytes NONCE = Bytes.of(new byte[16]);

  static final Bytes BENS_IDENTITY = Bytes.of(new byte[] {1, 2, 3});
  static final NetworkSettings SETTINGS = new NetworkSettings(90, 0, 5_000_000, 1_000_000);

  static final SampleFile FILE = SampleFile.of(ADA.address(), 1_040, 1);
  static final SampleFile WITHDRAWN = SampleFile.of(ADA.address(), 1_040, 2);

  private SampleDirectory() {}

  public static void main(String[] arguments) throws Exception {
    Path directory = Files.createTempDirectory("sample");
    Vertx vertx = Vertx.vertx();
    List<String> lines = new ArrayList<>();
    lines.add("# A test's data directory, made by SampleDirectory. Never change it.");
    lines.add("# Its keys are throwaway keys.");
    try {
      try (TestNetwork network = TestNetwork.found(vertx, directory)) {
        fill(network);
        addFiles(new NodeFiles(vertx, network.first()));
        addDirectives(network);
        lines.add("time " + System.currentTimeMillis());
        lines.add("node " + network.first().peerId());
      }
      SampleMail.write(vertx, directory.resolve("first"));
    } finally {
      await(vertx.close());
    }
    lines.addAll(DirectoryDump.of(directory.resolve("first")));
    Path sample = SAMPLES.resolve(Column.LAYOUT.format() + ".txt");
    Files.write(sample, lines, StandardOpenOption.CREATE_NEW);
    System.out.println("wrote " + sample);
  }

  private static void fill(TestNetwork network) {
    network.byRoot(OpType.ADD, ADA.address(), Role.ADMIN, Terms.NONE);
    network.byRoot(OpType.ADD, BEN.address(), Role.MEMBER, Terms.NONE);
    network.byRoot(OpType.ADD, CEM.address(), Role.MEMBER, Terms.NONE);
    network.join(network.first(), network.link(Terms.NONE.with(Term.USES, 5)));
    ParleyClientImpl ada = network.client(network.first(), ADA);
    ParleyClientImpl ben = network.client(network.first(), BEN);
    await(ben.putIdentity(BENS_IDENTITY, 0));

    Receipt first = send(ada, new Recipient.Peer(BEN.address()), "read");
    await(ben.markRead(new Recipient.Peer(ADA.address()), first.hlc()));
    send(ada, new Recipient.Peer(BEN.address()), "unread");

    Hash crew =
        await(ada.groups().create(ChatKind.GROUP, "Crew", Map.of(BEN.address(), Role.MEMBER)))
            .chat();
    send(ben, new Recipient.Group(crew), "Grüße 👋");
    Receipt spam = send(ben, new Recipient.Group(crew), "purged");

    await(ada.groups().add(crew, CEM.address(), Role.MEMBER));
    await(ada.groups().remove(crew, CEM.address()));

    NetworkClient admin = NetworkClient.of(ada);
    await(admin.rename("Riverside"));
    await(admin.configure(SETTINGS));
    await(admin.remove(CEM.address()));
    await(admin.purge(new Purge(List.of(spam.key()), List.of(), List.of(), false)));
  }

  private static void addFiles(NodeFiles node) {
    node.announce(ADA, FILE, FILE.size(), Duration.ZERO);
    node.put(FILE);
    node.announce(ADA, WITHDRAWN, WITHDRAWN.size(), Duration.ZERO);
    node.announce(ADA, WITHDRAWN, 0, Duration.ZERO);
  }

  /// Dan's chats are in nobody else's inbox.
  private static void addDirectives(TestNetwork network) {
    network.byRoot(OpType.ADD, DAN.address(), Role.MEMBER, Terms.NONE);
    ParleyClientImpl dan = network.client(network.first(), DAN);
    Recipient self = new Recipient.Peer(DAN.address());
    Hash erased = send(dan, self, "erased").key();
    Map<String, Directive> directives = new LinkedHashMap<>();
    directives.put("to", Directive.to(List.of(DAN.address())));
    directives.put("erases", Directive.erases(List.of(erased)));
    directives.put("until", Directive.until(System.currentTimeMillis() + Hlc.DAY_MS));
    directives.forEach((text, directive) ->
        await(
            dan.send(
                self, Drafts.withDirective(Draft.text(text), directive), WriteConcern.COMMITTED)));
    MemberOp channel =
        new RequestSigner(DAN, SigningString.PLAIN, network.first().peerId())
            .record(
                System.currentTimeMillis(),
                signed ->
                    MemberOp.of(
                        Ids.groupChat(DAN.address(), ChatKind.CHANNEL, NONCE),
                        DAN.address(),
                        OpType.CREATE,
                        Role.ADMIN,
                        ChatKind.CHANNEL,
                        NONCE,
                        "News",
                        List.of(),
                        Terms.NONE.with(Term.RESPONSES),
                        signed));
    Submission create = new Submission(List.of(channel), Submission.Source.LOCAL, true);
    network.ask(Addresses.of(network.first().peerId()).writer(), create);
  }

  private static Receipt send(ParleyClientImpl client, Recipient to, String text) {
    return await(client.send(to, Draft.text(text), WriteConcern.COMMITTED));
  }

  private static SigningKey key(int number) {
    byte[] secret = new byte[32];
    Arrays.fill(secret, (byte) number);
    return SigningKey.of(secret);
  }
}
