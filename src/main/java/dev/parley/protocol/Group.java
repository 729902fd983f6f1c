package dev.parley.protocol;

/** What a group is. Its kind never changes: the id of the chat derives from it. */
public record Group(ChatKind kind, String title) {}
