import { chat, dialog, goTo, press, see, steps } from './steps.mjs';

/** Paints a wide picture in the page, red on the left and blue on the right, or noise. Returns its `data:` URL. */
const paint = noise => {
  const canvas = Object.assign(document.createElement('canvas'), { width: 600, height: 300 });
  const context = canvas.getContext('2d');
  const { data } = context.createImageData(600, 300);
  let seed = 1;
  const next = () => (seed = (seed * 48271) % 2147483647) % 256;
  for (let at = 0; at < data.length; at += 4)
    data.set(noise ? [next(), next(), next(), 255] : (at / 4) % 600 < 300 ? [255, 0, 0, 255] : [0, 0, 255, 255], at);
  context.putImageData(new ImageData(data, 600), 0, 0);
  return canvas.toDataURL();
};

export const chooseFile = buffer => page =>
  page.locator('.sheet input[type=file]').setInputFiles({ name: 'me.png', mimeType: 'image/png', buffer });

export const choosePhoto = noise => async page => {
  await chooseFile(Buffer.from((await page.evaluate(paint, noise)).split(',')[1], 'base64'))(page);
  await page.getByRole('slider').waitFor();
};

export const photoSheet = steps(goTo({ at: 'settings' }), press('Add photo'), dialog, see('Choose photo'));

const lively = async page =>
  page.evaluate(
    picture => {
      const { parley, people, chatNamed } = window;
      parley.describe(chatNamed('Ada'), { peer: { ...people.ada, picture }, typing: [people.ada] });
      const group = parley.conversations.value.find(({ kind }) => kind === 'group');
      parley.describe(group.id, { picture, typing: [people.noor, people.long] });
    },
    await page.evaluate(paint, false),
  );

export default [
  ['photos and typing in the list', '', lively],
  ['photo and typing in a chat', '', steps(lively, chat('Ada'))],
  ['no photo', '', photoSheet],
  ['crop', '', steps(photoSheet, choosePhoto(false))],
  [
    'own photo',
    '',
    steps(photoSheet, choosePhoto(false), press('Save'), page => page.locator('.own-profile image').waitFor()),
  ],
];
