package dev.parley.cli.chat.screen;

/** The keys, named after their actions. */
enum Key {
  TYPED,
  PASTED,
  SEND,
  NEW_LINE,
  COMPLETE,
  BACKSPACE,
  DELETE,
  DELETE_WORD,
  DELETE_TO_START,
  LEFT,
  RIGHT,
  WORD_LEFT,
  WORD_RIGHT,
  HOME,
  END,
  UP,
  DOWN,
  PAGE_UP,
  PAGE_DOWN,
  NEXT_UNREAD,
  CHAT_ABOVE,
  CHAT_BELOW,
  NUMBERED,
  CHOOSE,
  JUMP,
  SEARCH,
  REDRAW,
  BACK,
  CLEAR_OR_LEAVE,
  LEAVE_IF_EMPTY,

  /** The start of an escape sequence; the following characters identify the key. */
  SEQUENCE,
  UNKNOWN;

  /**
   * A key that was pressed.
   *
   * @param text what was typed or pasted
   */
  record Press(Key key, String text) {}
}
