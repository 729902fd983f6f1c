package dev.parley.client.files;

import dev.parley.client.Recipient;
import dev.parley.client.cipher.PieceCipher;
import dev.parley.protocol.Hash;

/** A file that was encrypted for a chat. Its pieces are made again when they are sent. */
record SealedFile(Recipient chat, PieceCipher cipher, PieceList list, Hash id) {}
