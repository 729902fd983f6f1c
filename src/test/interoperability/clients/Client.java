import java.util.ArrayList;
import java.util.List;
import org.openapitools.client.ApiClient;
import org.openapitools.client.api.DialogsApi;
import org.openapitools.client.api.InboxApi;
import org.openapitools.client.model.MessageRequest;
import org.openapitools.client.model.MessagesPage;
import org.openapitools.client.model.Status;

/// A client made by openapi-generator: it sends, lists and pages.
final class Client {

  private static final String PEER = "0xdbd8465d4ef4a1c9727f61443cd22046e3a8665d";

  public static void main(String[] args) throws Exception {
    ApiClient client = new ApiClient().setBasePath(args[0]);
    DialogsApi dialogs = new DialogsApi(client);
    for (String text : List.of("one", "two", "three")) {
      Status status =
          dialogs.sendDialogMessage(PEER, new MessageRequest().text(text), null).getStatus();
      check(status == Status.ACCEPTED, status);
    }

    List<String> texts = new ArrayList<>();
    String after = null;
    do {
      MessagesPage page = dialogs.listDialogMessages(PEER, 2, after, null, null, null, null);
      page.getMessages().forEach(message -> texts.add(message.getText()));
      after = page.getNext();
    } while (after != null);
    check(texts.subList(0, 3).equals(List.of("three", "two", "one")), texts);

    int conversations =
        new InboxApi(client).listConversations(null, null, null).getConversations().size();
    check(conversations == 1, conversations);
  }

  private static void check(boolean right, Object found) {
    if (!right) {
      throw new IllegalStateException("unexpected: " + found);
    }
  }
}
