package dev.parley.cli.chat.screen;

import dev.parley.cli.chat.screen.ScreenView.Picture;
import java.util.List;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedString;
import org.jline.utils.InfoCmp.Capability;

/**
 * Writes the lines that have changed to the terminal. Terminals disagree about the width of emoji,
 * so each line is written whole, at its own row, and never wraps. A wrong width then shifts the
 * rest of that line and nothing else.
 */
final class Painter {

  private static final String WRAPPING_OFF = "\u001b[?7l";
  private static final String WRAPPING_ON = "\u001b[?7h";

  private final Terminal terminal;

  /** What the terminal shows; null if that is unknown. */
  private List<AttributedString> shown;

  Painter(Terminal terminal) {
    this.terminal = terminal;
  }

  /** Makes the next painting begin with an empty screen. */
  void reset() {
    shown = null;
  }

  void paint(Picture picture) {
    if (shown == null) {
      terminal.puts(Capability.clear_screen);
      shown = List.of();
    }
    List<AttributedString> lines = picture.lines();
    for (int row = 0; row < lines.size(); row++) {
      if (row >= shown.size() || !lines.get(row).equals(shown.get(row))) {
        terminal.puts(Capability.cursor_address, row, 0);
        terminal.puts(Capability.clr_eol);
        terminal.writer().write(WRAPPING_OFF + lines.get(row).toAnsi(terminal) + WRAPPING_ON);
      }
    }
    shown = lines;
    terminal.puts(Capability.cursor_address, picture.row(), picture.column());
    terminal.flush();
  }
}
