package dev.parley.client.files;

import dev.parley.client.Recipient;
import dev.parley.client.cipher.PieceCipher;
import dev.parley.protocol.Hash;

/// The key, piece list and id of a file encrypted for a chat. The pieces are not kept, but
/// encrypted again for the upload.
record SealedFile(Recipient chat, PieceCipher cipher, PieceList list, Hash id) {}
