package dev.parley.neighbours.direct;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.neighbours.direct.ControlMessage.Accept;
import dev.parley.neighbours.direct.ControlMessage.Cancel;
import dev.parley.neighbours.direct.ControlMessage.Data;
import dev.parley.neighbours.direct.ControlMessage.End;
import dev.parley.neighbours.direct.ControlMessage.Offer;
import dev.parley.neighbours.direct.ControlMessage.Reason;
import dev.parley.neighbours.direct.ControlMessage.Refuse;
import dev.parley.neighbours.direct.DirectEvent.FileFailed;
import dev.parley.neighbours.direct.DirectEvent.Offered;
import dev.parley.neighbours.direct.Meeting.Side;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that are larger, smaller or other than announced, and ones that nobody asked for. */
class FalseFileSizeAttackTest {

  private static final int ID = 1;

  @TempDir private Path directory;

  private Meeting meeting;
  private RawPeer attacker;
  private Side side;

  @BeforeEach
  void meet() throws Exception {
    meeting = new Meeting(DirectOptions.DEFAULT.withDownloads(directory, 1_000));
    attacker = meeting.peer();
    side = meeting.side();
  }

  @AfterEach
  void close() throws IOException {
    attacker.close();
    meeting.close();
  }

  private <T extends ControlMessage> T hear(Class<T> kind) throws IOException {
    ControlMessage control = attacker.hearControl();
    while (!kind.isInstance(control)) {
      control = attacker.hearControl();
    }
    return kind.cast(control);
  }

  private void offerAccepted(long size) throws Exception {
    attacker.control(new Offer(ID, size, "a.txt"));
    side.next(Offered.class);
    side.session().accept();
    hear(Accept.class);
  }

  private void assertFailed(String why) throws Exception {
    assertThat(side.next(FileFailed.class)).isEqualTo(new FileFailed(true, "a.txt", why));
    assertThat(hear(Cancel.class)).isEqualTo(new Cancel(ID, Reason.CHANGED));
    await().untilAsserted(() -> assertThat(directory).isEmptyDirectory());
  }

  @Test
  void a_file_larger_than_announced_is_discarded() throws Exception {
    offerAccepted(10);
    attacker.control(new Data(ID, new byte[8]));
    attacker.control(new Data(ID, new byte[3]));
    assertFailed("the other side sent more than it had announced");
  }

  @Test
  void a_file_smaller_than_announced_is_discarded() throws Exception {
    offerAccepted(10);
    attacker.control(new Data(ID, new byte[9]));
    attacker.control(new End(ID, ReceivingFile.sha256().digest(new byte[9])));
    assertFailed("the other side sent less than it had announced");
  }

  @Test
  void a_file_with_a_wrong_hash_is_discarded() throws Exception {
    offerAccepted(10);
    attacker.control(new Data(ID, new byte[10]));
    attacker.control(new End(ID, new byte[32]));
    assertFailed("it is not what the other side had: its hash is another");
  }

  @Test
  void a_size_beyond_the_limit_is_refused_without_asking_anybody() throws Exception {
    attacker.control(new Offer(ID, 1_001, "a.txt"));
    assertThat(hear(Refuse.class)).isEqualTo(new Refuse(ID, Reason.TOO_LARGE));
    attacker.control(new Offer(ID, Long.MAX_VALUE, "a.txt"));
    assertThat(hear(Refuse.class)).isEqualTo(new Refuse(ID, Reason.TOO_LARGE));
  }

  @Test
  void a_second_offer_is_refused_while_the_first_waits() throws Exception {
    attacker.control(new Offer(1, 1, "a.txt"));
    attacker.control(new Offer(3, 1, "b.txt"));
    assertThat(hear(Refuse.class)).isEqualTo(new Refuse(3, Reason.BUSY));
    assertThat(side.next(Offered.class).name()).isEqualTo("a.txt");
  }

  @Test
  void a_file_that_was_not_accepted_is_not_written() throws Exception {
    attacker.control(new Offer(ID, 10, "a.txt"));
    attacker.control(new Data(ID, new byte[10]));
    attacker.control(new End(ID, ReceivingFile.sha256().digest(new byte[10])));
    attacker.control(new Data(99, new byte[10]));
    attacker.sayMarked("bob> sent");
    side.next(DirectEvent.Line.class);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void accepting_an_unknown_offer_changes_nothing() throws Exception {
    attacker.control(new Accept(0));
    attacker.control(new ControlMessage.Received(0));
    attacker.control(new Refuse(0, Reason.DECLINED));
    attacker.control(new Cancel(0, Reason.STOPPED));
    attacker.sayMarked("bob> well?");
    assertThat(side.next(DirectEvent.Line.class).text()).isEqualTo("bob> well?");
  }
}
