"""A bot on aiogram, for bot-programs.test.mjs. Only its URL differs from one for Telegram."""
import os

from aiogram import Bot, Dispatcher, F
from aiogram.client.session.aiohttp import AiohttpSession
from aiogram.client.telegram import TelegramAPIServer
from aiogram.filters import Command, CommandStart
from aiogram.types import BufferedInputFile

API, TOKEN = os.environ["API"], os.environ["TOKEN"]
NAME = "aiogram"
DAYS = ["Saturday", "Sunday"]
chats_of_polls = {}
dispatcher = Dispatcher()


@dispatcher.message(CommandStart())
async def start(message, bot):
    chat = await bot.get_chat(message.chat.id)
    admins = await bot.get_chat_administrators(chat.id)
    me = await bot.get_chat_member(chat.id, bot.id)
    await message.answer(f"{NAME} is in {chat.title} as {me.status} with {admins[0].user.first_name}")


@dispatcher.message(Command("poll"))
async def ask(message):
    sent = await message.answer_poll(f"{NAME} asks", DAYS, is_anonymous=False)
    chats_of_polls[sent.poll.id] = sent.chat.id


@dispatcher.poll_answer()
async def count(answer, bot):
    text = f"{NAME} knows that {answer.user.first_name} chose {DAYS[answer.option_ids[0]]}"
    await bot.send_message(chats_of_polls[answer.poll_id], text)


@dispatcher.message(F.document)
async def shout(message, bot):
    content = (await bot.download(message.document)).read()
    await message.answer_document(BufferedInputFile(content.upper(), message.document.file_name), caption=f"{NAME} shouts")


@dispatcher.message(F.text)
async def echo(message):
    await message.answer(f"{NAME} heard {message.text}")


dispatcher.run_polling(Bot(TOKEN, session=AiohttpSession(api=TelegramAPIServer.from_base(API))))
