/**
 * The gateway {@code parley bot}, which lets Telegram's bots and Slack's webhooks talk in chats.
 */
package dev.parley.cli.bot;
