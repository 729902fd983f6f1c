"""A bot on python-telegram-bot, for bot-programs.test.mjs. Only its URLs differ from one for Telegram."""
import os

from telegram import InlineKeyboardButton, InlineKeyboardMarkup, ReplyKeyboardMarkup, ReplyKeyboardRemove
from telegram.ext import Application, CallbackQueryHandler, CommandHandler, MessageHandler, PollAnswerHandler, filters

API, TOKEN = os.environ["API"], os.environ["TOKEN"]
NAME = "python-telegram-bot"
DAYS = ["Saturday", "Sunday"]
chats_of_polls = {}


async def start(update, context):
    chat = await context.bot.get_chat(update.effective_chat.id)
    admins = await context.bot.get_chat_administrators(chat.id)
    me = await context.bot.get_chat_member(chat.id, context.bot.id)
    await update.message.reply_text(f"{NAME} is in {chat.title} as {me.status} with {admins[0].user.first_name}")


async def ask(update, context):
    sent = await update.message.reply_poll(f"{NAME} asks", DAYS, is_anonymous=False)
    chats_of_polls[sent.poll.id] = sent.chat_id


async def count(update, context):
    answer = update.poll_answer
    text = f"{NAME} knows that {answer.user.first_name} chose {DAYS[answer.option_ids[0]]}"
    await context.bot.send_message(chats_of_polls[answer.poll_id], text)


async def offer_boats(update, context):
    buttons = InlineKeyboardMarkup.from_row([InlineKeyboardButton("The eight", callback_data="eight")])
    await update.message.reply_text("Which boat?", reply_markup=buttons)


async def ask_for_day(update, context):
    press = update.callback_query
    await press.answer()
    await press.edit_message_text(f"{press.from_user.first_name} takes the {press.data}")
    await press.message.reply_text("Which day?", reply_markup=ReplyKeyboardMarkup([DAYS]))


async def book(update, context):
    await update.message.reply_text(f"Booked for {update.message.text}", reply_markup=ReplyKeyboardRemove())


async def shout(update, context):
    document = update.message.document
    content = await (await document.get_file()).download_as_bytearray()
    await update.message.reply_document(bytes(content.upper()), filename=document.file_name, caption=f"{NAME} shouts")


async def echo(update, context):
    await update.message.reply_text(f"{NAME} heard {update.message.text}")


application = Application.builder().token(TOKEN).base_url(API + "/bot").base_file_url(API + "/file/bot").build()
application.add_handlers([
    CommandHandler("start", start),
    CommandHandler("poll", ask),
    PollAnswerHandler(count),
    CommandHandler("book", offer_boats),
    CallbackQueryHandler(ask_for_day),
    MessageHandler(filters.Text(DAYS), book),
    MessageHandler(filters.Document.ALL, shout),
    MessageHandler(filters.TEXT, echo),
])
application.run_polling()
