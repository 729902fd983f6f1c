"""A client made by openapi-python-client: it sends, lists and pages."""

import sys

from parley_node_client import Client
from parley_node_client.api.dialogs import list_dialog_messages, send_dialog_message
from parley_node_client.api.inbox import list_conversations
from parley_node_client.models import MessageRequest, Status

PEER = "0xdbd8465d4ef4a1c9727f61443cd22046e3a8665d"
client = Client(base_url=sys.argv[1])

for text in ("one", "two", "three"):
    sent = send_dialog_message.sync(PEER, client=client, body=MessageRequest(text=text))
    assert sent.status == Status.ACCEPTED, sent

page = list_dialog_messages.sync(PEER, client=client, limit=2)
texts = [message.text for message in page.messages]
while page.next_:
    page = list_dialog_messages.sync(PEER, client=client, limit=2, after=page.next_)
    texts += [message.text for message in page.messages]
assert texts[:3] == ["three", "two", "one"], texts

inbox = list_conversations.sync(client=client)
assert [conversation.peer for conversation in inbox.conversations] == [PEER], inbox
