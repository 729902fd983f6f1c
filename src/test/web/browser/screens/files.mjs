import { chat, details, dialog, goTo, inNetwork, press, see, steps } from './steps.mjs';

/** Ada sends a file, or an array of them, to the open chat. Returns the message's id; `window.state` is the first file's state. */
export const receive = (page, files, states, text = '') =>
  page.evaluate(
    ({ files, states, text }) => {
      const { parley, people } = window;
      const usual = { name: '', size: 1_400_000, width: 0, height: 0, milliseconds: 0, preview: '' };
      const content = { type: 'text', text, files: files.map(file => ({ ...usual, ...file })) };
      const id = parley.arrive(people.ada, parley.opened.value.id, content);
      window.state = parley.files.of(id).state;
      states.forEach((state, index) => state && parley.files.of(id, index).hold(state));
      return id;
    },
    { files: [files].flat(), states: [states].flat(), text },
  );

/** The ThumbHash of a landscape. */
export const PREVIEW = '1QcSHQRnh493V4dIh4eXh1h4kJUI';
export const LOADING = { state: 'loading', done: 0, of: 1_400_000 };

const SCENES = ['sunrise', 'eight', 'oars', 'boathouse', 'pier'];

export const photos = count =>
  Array.from({ length: count }, (_, i) => ({
    name: `${SCENES[i % 5]}.jpg`,
    width: 400,
    height: 300,
    preview: PREVIEW,
  }));

/** Another app shares a text and files with these names. */
export const share = (text, names) => page =>
  page.evaluate(
    ([text, names]) => void (window.incoming.value = { text, files: names.map(name => new File([name], name)) }),
    [text, names],
  );

export const openPhoto = name => async page => {
  await page.locator('.log').getByRole('button', { name }).click();
  await dialog(page);
  await page.locator('.viewer-slide:not([inert]) img').evaluate(image => image.decode());
};

export const textFile = name => ({ name, mimeType: 'text/plain', buffer: Buffer.from(name) });

const PHOTO = { width: 1600, height: 700, preview: PREVIEW };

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
      files: [
        { name: 'Regatta programme.pdf', blob: new Blob([new Uint8Array(2e6)]), width: 0, height: 0, milliseconds: 0 },
      ],
    });
    window.parley.deliver(chat.id, { state: 'sending', done: 13, of: 20 });
  });
  await see('1.3 MB')(page);
}

export const keepFor = (messageDays, fileDays) => page =>
  page.evaluate(
    ([messageDays, fileDays]) => {
      const { connection, files } = window.parley;
      connection.value = { ...connection.value, messageDays };
      files.days.value = fileDays;
    },
    [messageDays, fileDays],
  );

async function expiring(page) {
  await receive(page, { name: 'Regatta programme.pdf' });
  await receive(page, { name: 'start.mp4', width: 320, height: 180, milliseconds: 74_000, preview: PREVIEW });
  await page.locator('.video').getByText('Available until').waitFor();
}

/** The user has sent large files to the open chat. */
export const sendLargeFiles = page =>
  page.evaluate(() => {
    const { parley, people } = window;
    const document = { width: 0, height: 0, milliseconds: 0, preview: '' };
    const video = { ...document, width: 16, height: 9, milliseconds: 9_000 };
    const files = [
      { ...document, name: 'Minutes of the annual meeting, with all appendices.pdf', size: 31e6 },
      { ...video, name: 'Final race.mp4', size: 94e6 },
    ];
    for (const file of files)
      parley.arrive(people.mara, parley.opened.value.id, { type: 'text', text: '', files: [file] });
  });

const freeSpace = steps(
  inNetwork({ stored: 472e6 }),
  chat('Rowing club'),
  sendLargeFiles,
  goTo({ at: 'settings', page: 'files' }),
  see('Final race'),
);

async function albums(page) {
  await receive(page, photos(4), [], 'This morning on the river');
  await receive(page, photos(2));
  await page.locator('.message').last().locator('img').nth(1).waitFor();
}

async function albumTroubles(page) {
  const failed = reason => ({ state: 'failed', reason });
  const large = { ...photos(1)[0], size: 24e6 };
  const states = [undefined, failed('gone'), failed('offline'), { ...LOADING, done: 6e5 }, LOADING, failed('damaged')];
  await receive(page, [...photos(6), large, { name: 'Results.pdf' }], states);
  await receive(
    page,
    [{ name: 'Crew.ods' }, { name: 'Course.zip' }],
    [undefined, { ...LOADING, state: 'arriving', done: 9e5 }],
  );
  await see('Still arriving')(page);
}

const gallery = steps(
  chat('Rowing club'),
  page => receive(page, [...photos(10), { name: 'Crew.ods' }]),
  details('Rowing club'),
  press('Photos and files'),
  page => page.locator('.gallery-tiles img').first().waitFor(),
);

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
  ['expiring', '', steps(chat('Ada'), keepFor(365, 30), expiring)],
  ['albums', '', steps(chat('Ada'), albums)],
  ['album trouble', '', steps(chat('Ada'), albumTroubles)],
  ['free up space', '', freeSpace],
  ['gallery', '', gallery],
  ['gallery files', '', steps(gallery, page => page.getByRole('radio', { name: 'Files' }).check(), see('Crew.ods'))],
  ['shared', '', steps(share('Tide tables https://example.org/tides', ['a.pdf', 'b.pdf']), dialog)],
  ['attached', '', steps(chat('نور'), attach)],
  ['viewer', '', steps(chat('Rowing club'), openPhoto('This morning'), see('4 of 4'))],
  ['forward one photo', '', steps(chat('Rowing club'), openPhoto('This morning'), press('Forward'), see('Forward to'))],
];
