import { chat, dialog, see, steps } from './steps.mjs';

/** Ada sends a file to the open chat. Returns the message's id; `window.state` is the file's state. */
export const receive = (page, file, state, text = '') =>
  page.evaluate(
    ({ file, state, text }) => {
      const { parley, people } = window;
      const content = {
        type: 'text',
        text,
        files: [{ name: '', size: 1_400_000, width: 0, height: 0, milliseconds: 0, preview: '', ...file }],
      };
      const id = parley.arrive(people.ada, parley.opened.value.id, content);
      window.state = parley.files.of(id).state;
      if (state) parley.files.of(id).hold(state);
      return id;
    },
    { file, state, text },
  );

export const openPhoto = name => async page => {
  await page.locator('.log').getByRole('button', { name }).click();
  await dialog(page);
  await page.locator('.viewer-slide:not([inert]) img').evaluate(image => image.decode());
};

export const textFile = name => ({ name, mimeType: 'text/plain', buffer: Buffer.from(name) });

const PHOTO = { width: 1600, height: 700 };

async function troubles(page) {
  await receive(page, PHOTO, { state: 'arriving', done: 3, of: 7 });
  await receive(page, PHOTO, { state: 'failed', reason: 'gone' });
  await receive(page, PHOTO, { state: 'failed', reason: 'offline' });
  await receive(page, { name: `${'W'.repeat(150)}.zip` }, { state: 'failed', reason: 'damaged' });
  await page.getByRole('button', { name: /^Save .WWW/ }).click();
  await page.locator('.document-failure').waitFor();
  await page.evaluate(async () => {
    const chat = window.parley.opened.value;
    await chat.send({
      text: '',
      files: [{ name: 'Regatta programme.pdf', blob: new Blob([new Uint8Array(2e6)]), width: 0, height: 0 }],
    });
    window.parley.deliver(chat.id, { state: 'sending', done: 13, of: 20 });
  });
  await see('1.3 MB')(page);
}

async function attach(page) {
  const buffer = Buffer.from(
    await page
      .locator('.photo img')
      .first()
      .evaluate(async image => {
        await image.decode();
        const canvas = Object.assign(document.createElement('canvas'), { width: 320, height: 180 });
        canvas.getContext('2d').drawImage(image, 0, 0, 320, 180);
        return canvas.toDataURL('image/jpeg').split(',')[1];
      }),
    'base64',
  );
  const photo = { name: 'pier.jpg', mimeType: 'image/jpeg', buffer };
  await page.locator('input[type=file]').setInputFiles([photo, textFile('Crew list for Saturday.txt'), photo]);
  await page.locator('.attached li').nth(2).waitFor();
}

async function drag(page) {
  const dataTransfer = await page.evaluateHandle(() => {
    const data = new DataTransfer();
    data.items.add(new File(['tides'], 'tides.txt'));
    return data;
  });
  await page.dispatchEvent('.log', 'dragenter', { dataTransfer });
  await see('Drop photos')(page);
}

export default [
  ['drop', '', steps(chat('Ada'), drag)],
  ['bubbles', '', steps(chat('نور'), page => page.locator('.photo img').nth(1).waitFor())],
  ['trouble', '', steps(chat('Ada'), troubles)],
  ['attached', '', steps(chat('نور'), attach)],
  ['viewer', '', steps(chat('Rowing club'), openPhoto('This morning'), see('4 of 4'))],
];
