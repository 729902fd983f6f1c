// The steps of docs/build/client.md with Parley's Java client:
//   jshell --class-path target/parley.jar src/test/guides/library.jsh

// --- Make a user ---

import dev.parley.client.*;
import dev.parley.client.content.Draft;
import dev.parley.crypto.*;
import dev.parley.protocol.*;
import io.vertx.core.Vertx;
import java.util.concurrent.LinkedBlockingQueue;

SigningKey aliceKey = SigningKey.random();
SigningKey bobKey = SigningKey.random();
System.out.println("Alice is " + aliceKey.address());

// --- Ask the node for its id ---

// The client asks by itself.
var url = URI.create("http://127.0.0.1:3000");
var vertx = Vertx.vertx();
var alice = ParleyClient.create(vertx, ClientOptions.of(url, aliceKey));
var bob = ParleyClient.create(vertx, ClientOptions.of(url, bobKey));
System.out.println("the node is " + alice.status().await().getString("peer_id"));

// --- Sign a request ---

// The client signs all that it sends.
System.out.println(alice.conversations(50, null).await());

// --- Send a message ---

Receipt send(ParleyClient from, Address to, String text) {
  return from.send(new Recipient.Peer(to), Draft.text(text), WriteConcern.ACCEPTED).await();
}

System.out.println(send(alice, bob.address(), "hello, Bob"));

// --- Read messages, and check who wrote them ---

var withAlice = new Recipient.Peer(alice.address());
var page = bob.messages(withAlice, MessageFilter.latest(50)).await();
for (SignedMessage message : page.messages()) {
  System.out.println(message.author() + " " + message.text());
}

// --- List conversations, and mark them as read ---

var conversations = bob.conversations(50, null).await().conversations();
for (var it : conversations) {
  System.out.println(it.chat() + " (" + it.unread() + " unread)");
}

bob.markRead(withAlice, page.messages().get(0).hlc()).await();

// --- Make a group ---

var members = Map.of(bob.address(), Role.MEMBER);
Hash group = alice.groups().create(ChatKind.GROUP, "Crew", members).await().chat();
for (var member : bob.groups().members(group, 50, null).await().members()) {
  System.out.println(member.address() + " " + member.role());
}

// --- Publish a name ---

import dev.parley.client.chat.ChatClient;
import dev.parley.client.store.ChatStorage;

// Names and encryption are a matter of the chat client.
var aliceChats = ChatClient.of(alice, ChatStorage.inMemory());
var bobChats = ChatClient.of(bob, ChatStorage.inMemory());
aliceChats.setName("Alice").await();
System.out.println(bobChats.names(List.of(alice.address())).await().get(alice.address()));

// --- Read long lists page by page ---

send(alice, bob.address(), "second");
send(alice, bob.address(), "third");
var filter = MessageFilter.latest(2);
do {
  page = bob.messages(withAlice, filter).await();
  page.messages().forEach(message -> System.out.println(message.text()));
  filter = filter.next(page.next());
} while (page.next() != null);

// --- Send again after a failure ---

// The client does all this, and goes on at another node if it knows one.
var nodes = List.of(url, URI.create("http://127.0.0.1:3001"));
var careful = ParleyClient.create(vertx, ClientOptions.of(nodes, aliceKey));
System.out.println(send(careful, bob.address(), "only once").status());

// --- Get live events ---

var events = new LinkedBlockingQueue<LiveEvent>();
bob.events().handler(events::add);
System.out.println(events.take());                           // Ready
send(alice, bob.address(), "are you there?");
if (events.take() instanceof LiveEvent.NewMessage it) {
  System.out.println(it.message().text());
}

// --- Encrypt a message ---

aliceChats.publishKey().await();
bobChats.publishKey().await();

aliceChats.send(new Recipient.Peer(bob.address()), "for your eyes only").await();
var opened = bobChats.messages(withAlice, MessageFilter.latest(1)).await().page();
System.out.println(opened.messages().get(0).text());

// --- Let people in by a link ---

String text = aliceChats.invite(group, 1, java.time.Duration.ofDays(7)).await().url();
System.out.println(text);

var link = JoinLink.parse(text);
var carolOptions = ClientOptions.of(link.node(), SigningKey.random());
var carol = ChatClient.create(vertx, carolOptions, ChatStorage.inMemory());
carol.join(link).await();
System.out.println("Carol joined " + carol.group(group).await().title());
