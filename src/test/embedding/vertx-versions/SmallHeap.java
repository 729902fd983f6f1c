import dev.parley.client.chat.Account;
import dev.parley.client.store.ChatStorage;
import dev.parley.crypto.SigningKey;
import dev.parley.crypto.UnusableKeyException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Tries both kinds of persistent storage. It is run with a heap that is too small for scrypt.
public class SmallHeap {
  public static void main(String[] args) throws Exception {
    Path directory = Files.createDirectory(Path.of(args[0]));
    try {
      Account.create(directory.resolve("key.json"), "passphrase".toCharArray());
    } catch (UnusableKeyException e) {
      IO.println(e.getMessage());
    }
    ChatStorage.at(directory.resolve("chat.db"), SigningKey.random(), new byte[32]);
    IO.println("opened");
  }
}
