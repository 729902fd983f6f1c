package dev.parley.cli.chat.screen;

import dev.parley.cli.chat.screen.Key.Press;
import java.util.Map;
import org.jline.keymap.BindingReader;
import org.jline.keymap.KeyMap;
import org.jline.utils.NonBlockingReader;

/** Reads key presses. It expects xterm's escape sequences, which all modern terminals send. */
final class Keyboard {

  private static final String ESCAPE = "\u001b";

  /** The timeout for the rest of an escape sequence, long enough for a slow connection. */
  private static final long SEQUENCE_MILLIS = 150;

  private static final String PASTE_END = ESCAPE + "[201~";

  /** Maps escape sequences, without their prefix, to keys. */
  private static final Map<String, Key> SEQUENCES =
      Map.ofEntries(
          Map.entry("200~", Key.PASTED),
          Map.entry("A", Key.UP),
          Map.entry("B", Key.DOWN),
          Map.entry("C", Key.RIGHT),
          Map.entry("D", Key.LEFT),
          Map.entry("1;5C", Key.WORD_RIGHT),
          Map.entry("1;3C", Key.WORD_RIGHT),
          Map.entry("1;5D", Key.WORD_LEFT),
          Map.entry("1;3D", Key.WORD_LEFT),
          Map.entry("H", Key.HOME),
          Map.entry("1~", Key.HOME),
          Map.entry("F", Key.END),
          Map.entry("4~", Key.END),
          Map.entry("3~", Key.DELETE),
          Map.entry("5~", Key.PAGE_UP),
          Map.entry("6~", Key.PAGE_DOWN),
          Map.entry("1;2A", Key.CHOOSE),
          Map.entry("1;5A", Key.CHOOSE),
          Map.entry("1;3A", Key.CHAT_ABOVE),
          Map.entry("1;3B", Key.CHAT_BELOW));

  /** Longer than any sequence that a keyboard sends. */
  private static final int MAX_SEQUENCE = 32;

  private final BindingReader reader;
  private final KeyMap<Key> keys = new KeyMap<>();

  Keyboard(NonBlockingReader input) {
    reader = new BindingReader(input);
    keys.setAmbiguousTimeout(SEQUENCE_MILLIS);
    keys.setUnicode(Key.TYPED);
    keys.setNomatch(Key.UNKNOWN);
    for (char c = ' '; c < 127; c++) {
      keys.bind(Key.TYPED, String.valueOf(c));
    }
    keys.bind(Key.SEQUENCE, ESCAPE + '[', ESCAPE + 'O');
    bindEditing();
    bindConversations();
  }

  private void bindEditing() {
    keys.bind(Key.SEND, "\r", "\n");
    keys.bind(Key.NEW_LINE, ESCAPE + "\r", ESCAPE + "\n");
    keys.bind(Key.COMPLETE, "\t");
    keys.bind(Key.BACKSPACE, "\u007f", KeyMap.ctrl('H'));
    keys.bind(Key.DELETE_WORD, KeyMap.ctrl('W'), ESCAPE + "\u007f");
    keys.bind(Key.DELETE_TO_START, KeyMap.ctrl('U'));
    keys.bind(Key.WORD_LEFT, ESCAPE + "b");
    keys.bind(Key.WORD_RIGHT, ESCAPE + "f");
    keys.bind(Key.HOME, KeyMap.ctrl('A'));
    keys.bind(Key.END, KeyMap.ctrl('E'));
  }

  private void bindConversations() {
    keys.bind(Key.NEXT_UNREAD, ESCAPE + "a");
    for (char digit = '1'; digit <= '9'; digit++) {
      keys.bind(Key.NUMBERED, ESCAPE + digit);
    }
    keys.bind(Key.CHOOSE, KeyMap.ctrl('P'));
    keys.bind(Key.JUMP, KeyMap.ctrl('K'));
    keys.bind(Key.SEARCH, KeyMap.ctrl('F'));
    keys.bind(Key.REDRAW, KeyMap.ctrl('L'));
    keys.bind(Key.BACK, ESCAPE);
    keys.bind(Key.CLEAR_OR_LEAVE, KeyMap.ctrl('C'));
    keys.bind(Key.LEAVE_IF_EMPTY, KeyMap.ctrl('D'));
  }

  /** Waits for the next key; null at the end of the input. */
  Press next() {
    Key key = reader.readBinding(keys);
    if (key == null) {
      return null;
    }
    String read = reader.getLastBinding();
    if (key == Key.SEQUENCE) {
      read = sequence();
      key = SEQUENCES.getOrDefault(read, Key.UNKNOWN);
    }
    if (key == Key.PASTED) {
      read = reader.readStringUntil(PASTE_END);
      return read == null ? null : new Press(key, read.replace("\r\n", "\n").replace('\r', '\n'));
    }
    return new Press(key, key == Key.NUMBERED ? read.substring(1) : read);
  }

  /** Reads the rest of a sequence, which ends with a letter or a tilde. */
  private String sequence() {
    StringBuilder read = new StringBuilder();
    int c;
    do {
      c = reader.readCharacter();
      read.append((char) c);
    } while (c >= ' ' && c < '@' && read.length() < MAX_SEQUENCE);
    return read.toString();
  }
}
