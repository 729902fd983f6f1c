/// The bot gateway, `parley bot`: it serves the Telegram Bot API and Slack-style webhooks.
@NullMarked
package dev.parley.cli.bot;

import org.jspecify.annotations.NullMarked;
