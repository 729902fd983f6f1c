/** The bot gateway, {@code parley bot}: it serves the Telegram Bot API and Slack-style webhooks. */
package dev.parley.cli.bot;
