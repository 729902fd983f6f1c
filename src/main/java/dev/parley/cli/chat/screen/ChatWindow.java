package dev.parley.cli.chat.screen;

import dev.parley.cli.chat.interactive.Commands;
import dev.parley.cli.chat.interactive.ModelThread;
import dev.parley.cli.chat.screen.Key.Press;
import dev.parley.client.chat.Chat;
import dev.parley.client.chat.ChatClient;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.function.LongSupplier;
import org.jline.terminal.Attributes;
import org.jline.terminal.Attributes.LocalFlag;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.Terminal.Signal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.InfoCmp.Capability;

/**
 * The full-screen chat. One thread changes the model and draws it; another reads keys and waits
 * until each is handled.
 */
public final class ChatWindow {

  private static final String PASTES_ON = "\u001b[?2004h";
  private static final String PASTES_OFF = "\u001b[?2004l";
  private static final long SHORTEST_WAIT_MS = 50;

  private final Terminal terminal;
  private final Painter painter;
  private final ModelThread thread;
  private final ScreenModel model;
  private final LongSupplier clock;

  private final KeyActions actions;

  private Size size;

  /** Removes the next message of the open conversation that disappears; null for none. */
  private ScheduledFuture<?> removal;

  /**
   * @param downloads the directory for files that the user saves
   * @param marksRead whether to publish the user's read positions
   * @param rings whether to ring the terminal's bell for unread messages
   */
  public ChatWindow(
      Terminal terminal, ChatClient client, Path downloads, boolean marksRead, boolean rings) {

    // Otherwise box-drawing characters could be copied from the screen as letters.
    System.setProperty(TerminalBuilder.PROP_DISABLE_ALTERNATE_CHARSET, "true");
    this.terminal = terminal;
    this.clock = client.encrypted().plain()::nowMs;
    this.painter = new Painter(terminal);
    this.thread = new ModelThread(this::failed, this::draw);
    Runnable bell = rings ? () -> terminal.puts(Capability.bell) : () -> {};
    this.model = new ScreenModel(client, thread, marksRead, bell);
    Commands commands = new Commands(model, downloads);
    this.actions = new KeyActions(model, commands, new Finder(model, client));
  }

  /** Runs until the user leaves; returns the exit code. */
  public int run() throws InterruptedException {
    Attributes before = terminal.enterRawMode();
    Attributes keys = terminal.getAttributes();
    keys.setLocalFlag(LocalFlag.ISIG, false);
    terminal.setAttributes(keys);
    terminal.handle(Signal.WINCH, signal -> thread.execute(this::resize));
    terminal.puts(Capability.enter_ca_mode);
    terminal.writer().write(PASTES_ON);
    Optional<String> unsent = Optional.empty();
    try {
      thread.execute(this::resize);
      model.fetch.start();
      model.core.start();
      thread.onTick(this::tick);
      int code = readKeys();
      unsent = thread.call(model::unsentNotice);
      return code;
    } finally {
      model.fetch.stop();
      model.core.stop();
      thread.stop();
      terminal.writer().write(PASTES_OFF);
      terminal.puts(Capability.exit_ca_mode);
      unsent.ifPresent(terminal.writer()::println);
      terminal.flush();
      terminal.setAttributes(before);
    }
  }

  private void tick() {
    model.core.tick();
    model.fetch.tick();
  }

  private int readKeys() throws InterruptedException {
    Keyboard keyboard = new Keyboard(terminal.reader());
    while (true) {
      Press press = keyboard.next();
      if (press == null) {
        return 0;
      }
      Optional<Integer> end = thread.call(() -> press(press));
      if (end.isPresent()) {
        return end.get();
      }
    }
  }

  private Optional<Integer> press(Press press) {
    if (press.key() == Key.REDRAW) {
      resize();
      return Optional.empty();
    }
    return actions.press(press, view());
  }

  private void failed(Throwable failure) {
    model.failed(failure);
  }

  private void resize() {
    size = terminal.getSize();
    if (size.getColumns() == 0 || size.getRows() == 0) {
      size = new Size(80, 24);
    }
    painter.reset();
  }

  private ScreenView view() {
    return new ScreenView(model, size.getColumns(), size.getRows(), ZoneId.systemDefault());
  }

  private void draw() {
    painter.paint(view().draw());
    scheduleRemoval();
  }

  private void scheduleRemoval() {
    if (removal != null) {
      removal.cancel(false);
    }
    removal =
        Optional.ofNullable(model.chats.open())
            .flatMap(Chat::nextDisappearance)
            .map(time -> Math.max(SHORTEST_WAIT_MS, time.toEpochMilli() - clock.getAsLong()))
            // A cancelled task stays queued until it is due. The regular tick draws again in time.
            .filter(ms -> ms <= ModelThread.TICK_MS)
            .map(ms -> thread.schedule(model.core::removeDisappeared, ms))
            .orElse(null);
  }
}
