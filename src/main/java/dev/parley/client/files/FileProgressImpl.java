package dev.parley.client.files;

/** Implements {@link FileProgress}. */
record FileProgressImpl(Stage stage, long done, long total) implements FileProgress {}
