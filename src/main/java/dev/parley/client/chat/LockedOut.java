package dev.parley.client.chat;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.List;
import java.util.Map;

/**
 * What is left to do after a lock-out.
 *
 * @param created the groups and channels that the old key has created. With the help of a node it
 *     could come back into these: offer to {@link dev.parley.client.e2ee.EncryptedClient#renewGroup
 *     renew} them
 * @param waiting the titles of the closed groups whose admins must add the new key, as far as this
 *     device knows them
 * @param invited the people whom the old key has let in. A thief may have invited some of them
 */
public record LockedOut(List<Hash> created, Map<Hash, String> waiting, List<Address> invited) {}
