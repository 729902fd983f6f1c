// A client made by oapi-codegen: it sends, lists and pages.
package main

import (
	"context"
	"log"
	"os"
	"slices"

	"example.org/client/parley"
)

const peer = "0xdbd8465d4ef4a1c9727f61443cd22046e3a8665d"

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	ctx := context.Background()
	client := must(parley.NewClientWithResponses(os.Args[1]))

	for _, text := range []string{"one", "two", "three"} {
		sent := must(client.SendDialogMessageWithResponse(ctx, peer, nil, parley.MessageRequest{Text: text}))
		if sent.JSON202 == nil || sent.JSON202.Status != "accepted" {
			log.Fatalf("%s: %s", sent.Status(), sent.Body)
		}
	}

	var texts []string
	limit := 2
	query := &parley.ListDialogMessagesParams{Limit: &limit}
	for {
		page := must(client.ListDialogMessagesWithResponse(ctx, peer, query))
		if page.JSON200 == nil {
			log.Fatalf("%s: %s", page.Status(), page.Body)
		}
		for _, message := range page.JSON200.Messages {
			texts = append(texts, message.Text)
		}
		if page.JSON200.Next == nil {
			break
		}
		query.After = page.JSON200.Next
	}
	if !slices.Equal(texts[:3], []string{"three", "two", "one"}) {
		log.Fatal(texts)
	}

	inbox := must(client.ListConversationsWithResponse(ctx, nil))
	if inbox.JSON200 == nil || len(inbox.JSON200.Conversations) != 1 {
		log.Fatalf("%s: %s", inbox.Status(), inbox.Body)
	}
}
