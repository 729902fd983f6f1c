package dev.parley.cli.chat.screen;

import dev.parley.cli.chat.screen.Key.Press;
import dev.parley.client.chat.Chat;
import dev.parley.client.chat.ChatClient;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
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
  private static final int STATUS_SECONDS = 15;
  private static final long SHORTEST_WAIT_MS = 50;

  private final Terminal terminal;
  private final Painter painter;
  private final ScheduledExecutorService thread;
  private final ScreenModel model;
  private final LongSupplier clock;

  private final KeyActions actions;

  private Size size;
  private boolean isDrawDue;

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
    this.thread = Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "screen"));
    Runnable bell = rings ? () -> terminal.puts(Capability.bell) : () -> {};
    this.model = new ScreenModel(client, this::change, marksRead, bell);
    Commands commands = new Commands(client.encrypted(), model, downloads);
    this.actions = new KeyActions(model, commands, new Finder(model, client));
  }

  /** Runs until the user leaves; returns the exit code. */
  public int run() throws InterruptedException {
    Attributes before = terminal.enterRawMode();
    Attributes keys = terminal.getAttributes();
    keys.setLocalFlag(LocalFlag.ISIG, false);
    terminal.setAttributes(keys);
    terminal.handle(Signal.WINCH, signal -> change(this::resize));
    terminal.puts(Capability.enter_ca_mode);
    terminal.writer().write(PASTES_ON);
    try {
      change(this::resize);
      model.fetch.start();
      model.core.start();
      thread.scheduleWithFixedDelay(
          () -> change(this::tick), STATUS_SECONDS, STATUS_SECONDS, TimeUnit.SECONDS);
      return readKeys();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    } finally {
      model.fetch.stop();
      model.core.stop();
      thread.shutdownNow();
      thread.awaitTermination(1, TimeUnit.SECONDS);
      terminal.writer().write(PASTES_OFF);
      terminal.puts(Capability.exit_ca_mode);
      terminal.flush();
      terminal.setAttributes(before);
    }
  }

  private void tick() {
    model.core.tick();
    model.fetch.tick();
  }

  private int readKeys() throws InterruptedException, ExecutionException {
    Keyboard keyboard = new Keyboard(terminal.reader());
    while (true) {
      Press press = keyboard.next();
      if (press == null) {
        return 0;
      }
      Optional<Integer> end = thread.submit(() -> press(press)).get();
      if (end.isPresent()) {
        return end.get();
      }
    }
  }

  private Optional<Integer> press(Press press) {
    drawSoon();
    if (press.key() == Key.REDRAW) {
      resize();
      return Optional.empty();
    }
    try {
      return actions.press(press, view());
    } catch (RuntimeException e) {
      model.notice = Notices.of(e);
      return Optional.empty();
    }
  }

  /** Changes the model on its thread, and draws it. */
  private void change(Runnable change) {
    try {
      thread.execute(
          () -> {
            try {
              change.run();
            } catch (RuntimeException e) {
              model.notice = Notices.of(e);
            }
            drawSoon();
          });
    } catch (RejectedExecutionException e) {
      // The window is closed.
    }
  }

  /** Schedules one redraw after all queued tasks. */
  private void drawSoon() {
    if (!isDrawDue) {
      isDrawDue = true;
      thread.execute(this::draw);
    }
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
    isDrawDue = false;
    painter.paint(view().draw());
    scheduleRemoval();
  }

  private void scheduleRemoval() {
    if (removal != null) {
      removal.cancel(false);
    }
    Runnable remove = () -> change(model.core::removeDisappeared);
    removal =
        Optional.ofNullable(model.chats.open())
            .flatMap(Chat::nextDisappearance)
            .map(time -> Math.max(SHORTEST_WAIT_MS, time.toEpochMilli() - clock.getAsLong()))
            // A cancelled task stays queued until it is due. The regular tick draws again in time.
            .filter(ms -> ms <= TimeUnit.SECONDS.toMillis(STATUS_SECONDS))
            .map(ms -> thread.schedule(remove, ms, TimeUnit.MILLISECONDS))
            .orElse(null);
  }
}
