package dev.parley.protocol;

import dev.parley.protocol.sync.Range;
import dev.parley.protocol.sync.RangeDigest;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The digest of a set of records, computed as the protocol page defines it: slow and plain.
public final class ReferenceDigest {

  private record Item(String position, byte[] bytes) {}

  private ReferenceDigest() {}

  /// @param items the items of all records by their positions
  public static RangeDigest of(NavigableMap<BigInteger, byte[]> items, Range range) {
    List<Item> found = new ArrayList<>();
    items
        .subMap(range.from(), range.to())
        .forEach((position, item) ->
            found.add(new Item(HexFormat.of().formatHex(Range.bytes(position)), item)));
    return new RangeDigest(found.size(), Bytes.of(hash(found)));
  }

  private static byte[] hash(List<Item> items) {
    ByteArrayOutputStream input = new ByteArrayOutputStream();
    if (items.size() <= 64) {
      input.write(0);
      items.forEach(item -> input.writeBytes(item.bytes));
    } else {
      input.write(1);
      groups(items).values().forEach(group -> input.writeBytes(hash(group)));
    }
    return Blake3.hash(input.toByteArray());
  }

  /// Groups the items by the first digit in which their positions differ.
  private static Map<Character, List<Item>> groups(List<Item> items) {
    int digit =
        Arrays.mismatch(
            items.getFirst().position.toCharArray(), items.getLast().position.toCharArray());
    Map<Character, List<Item>> groups = new TreeMap<>();
    for (Item item : items) {
      groups.computeIfAbsent(item.position.charAt(digit), _ -> new ArrayList<>()).add(item);
    }
    return groups;
  }
}
