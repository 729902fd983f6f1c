package dev.parley.client.files;

/// Implements [FileProgress].
record FileProgressImpl(Stage stage, long done, long total) implements FileProgress {}
