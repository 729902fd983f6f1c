package dev.parley.protocol;

/** The kind and title of a group. The kind never changes, because the chat id derives from it. */
public record Group(ChatKind kind, String title) {}
