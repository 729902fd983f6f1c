import { details, dialog, press, steps } from './steps.mjs';

/** Presses a button of the details, or of the sheet above them. */
export const pressInDetails = name => page => page.locator('.details').getByRole('button', { name }).first().click();
export const pressInSheet = name => page => page.getByRole('dialog').getByRole('button', { name }).last().click();

/** Chooses from the menu "More" of the details, which is a sheet on a phone. */
export const chooseMore = name =>
  steps(pressInDetails(/^More$/), page => page.locator('dialog[open] button', { hasText: name }).click());

export const member = (group, name) => steps(details(group), pressInDetails(name), dialog);

export const pick = (...names) =>
  steps(
    pressInDetails(/^Add$/),
    ...names.map(name => page => page.getByRole('dialog').getByRole('checkbox', { name }).check()),
  );

/** Waits until the click guard has enabled the button. */
const ready = name => page => page.getByRole('button', { name, disabled: false }).last().waitFor();

const scrollToEnd = async page => {
  await page.locator('.details .row').last().scrollIntoViewIfNeeded();
  await page.locator('.bar.scrolled').waitFor();
};

export default [
  ['person', '', details('Ada')],
  ['group', '', details('Rowing club')],
  ['end of a group', '', steps(details('Rowing club'), scrollToEnd)],
  ['channel', '', details('Node news')],
  ['same name', '', details('Ken Ōtа')],
  ['cannot read yet', '', details('Wilhelmina')],
  ['safety number', '', steps(details('نور'), pressInDetails('Safety number'), dialog)],
  ['block', '', steps(details('Ada'), pressInDetails('Block'), ready(/^Block$/))],
  ['rename', '', steps(details('Rowing club'), press('Rename group'), dialog)],
  ['leave', '', steps(details('Harbour crew'), pressInDetails('Leave group'), dialog)],
  ['search for members', '', steps(details('Rowing club'), press('Search members'), page => page.keyboard.type('el'))],
  ['member', '', member('Harbour crew', 'Ada')],
  ['remove a member', '', steps(member('Harbour crew', 'Ada'), pressInSheet(/^Remove$/), ready(/^Remove$/))],
  ['undo an admin', '', steps(member('Harbour crew', 'Ada'), pressInSheet('undo'), ready(/^Remove and undo$/))],
  [
    'start again without',
    '',
    steps(member('Harbour crew', 'Ken'), pressInSheet('Start group again'), ready('Start again')),
  ],
  ['add people', '', steps(details('Harbour crew'), pick('Jonas', 'Lena'))],
];
