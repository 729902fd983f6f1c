package dev.parley.bus;

import dev.parley.protocol.Bytes;

/**
 * A digest of a domain's records of one day, to compare nodes.
 *
 * @param day days since 1970
 * @param count the number of records
 * @param digest BLAKE3 over their items in (hlc, key) order
 */
public record DayDigest(int day, int count, Bytes digest) {}
