package dev.parley.cli.chat.screen;

import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.history.LocalHistory;
import java.nio.file.Path;

/**
 * The local storage of the chat.
 *
 * @param history the messages that the user has read
 * @param blocked the list of blocked users
 * @param downloads the directory for files that the user saves
 */
public record ChatFiles(LocalHistory history, DeviceStore blocked, Path downloads) {}
