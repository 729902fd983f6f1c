package dev.parley.client.e2ee;

import dev.parley.protocol.Address;
import java.time.Instant;

/// Somebody who has become a reader of a group after this device first downloaded it.
///
/// @param learned when this device learned of the new reader, whatever date the op has
/// @param isReader false if the user has lost access again
public record NewReader(Address user, Instant learned, boolean isReader) {}
