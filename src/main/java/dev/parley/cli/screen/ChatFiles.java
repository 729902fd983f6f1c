package dev.parley.cli.screen;

import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.history.LocalHistory;
import java.nio.file.Path;

/**
 * What the chat keeps on this device.
 *
 * @param history what the user has read
 * @param blocked whom the user doesn't want to hear of
 * @param downloads the directory for files that the user saves
 */
public record ChatFiles(LocalHistory history, DeviceStore blocked, Path downloads) {}
