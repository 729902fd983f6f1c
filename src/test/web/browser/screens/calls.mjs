import { expect } from '../support/expect.mjs';
import { node } from './operator.mjs';
import { chat, dialog, press, see, steps } from './steps.mjs';

/** Adds an invitation by one of people.ts to the chat with this name. */
export const invite =
  (author, name, status, isVideo = true) =>
  page =>
    page.evaluate(
      ([author, name, status, isVideo]) =>
        window.parley.features.calls.invite(window.people[author], window.chatNamed(name), isVideo, { status }),
      [author, name, status, isVideo],
    );

export const connect = (who, more) => page =>
  page.evaluate(
    ([who, more]) => window.parley.features.calls.current.value.connect(window.people[who], more),
    [who, more],
  );

export const end = ending => page =>
  page.evaluate(ending => void (window.parley.features.calls.current.value.ending.value = ending), ending);

export const failCapture = (source, reason) => page =>
  page.evaluate(failure => void (window.parley.features.calls.current.value.media.failure.value = failure), {
    source,
    reason,
  });

export const start = (name, kind = 'Video call') => steps(chat(name), press(kind), dialog);

/** In a group, the page asks first. */
export const startInClub = steps(start('Rowing club'), press('Video call'), page =>
  page.locator('.call-screen').waitFor(),
);

export const ringing = steps(invite('ada', 'Ada', 'ringing'), page =>
  expect(page.getByRole('button', { name: 'Decline' })).toBeEnabled(),
);

const frames = page =>
  page.waitForFunction(() => [...document.querySelectorAll('.call video')].every(video => video.videoWidth > 0));

const camera = { video: 'camera' };
const pair = steps(start('Ada'), connect('ada', camera), frames);

export const six = video =>
  steps(
    startInClub,
    connect('ada', { ...camera, isSpeaking: true }),
    connect('ken', { video }),
    connect('noor', { isMuted: true }),
    connect('long', { ...camera, state: 'reconnecting' }),
    connect('imitator', { state: 'unreachable' }),
    frames,
  );

export const history = steps(
  chat('Ada'),
  ...['ended', 'missed', 'merged'].map(status => invite('ada', 'Ada', status)),
  ...['missed', 'declined'].map(status => invite('mara', 'Ada', status, false)),
);

export const joinable = steps(chat('Rowing club'), invite('ken', 'Rowing club', 'ongoing'), see('Ongoing call'));

export default [
  ['incoming', '', ringing],
  ['calling', '', start('Ada', 'Voice call')],
  ['two people', '', steps(pair, press(/^Mute$/), frames)],
  ['confirm a group call', '', start('Rowing club')],
  ['three people', '', steps(startInClub, connect('ada', camera), connect('ken'), frames)],
  ['six people', '', six('camera')],
  ['shared screen', '', six('screen')],
  ['microphone refused', '', steps(start('Ada', 'Voice call'), connect('ada'), failCapture('microphone', 'denied'))],
  ['devices', '', steps(pair, press('Microphone and camera'), see('Headset'))],
  ['minimized', '', steps(history, pair, press('Minimize call'))],
  ['join', '', joinable],
  ['no route', '', steps(start('Ada'), end({ reason: 'no_route' }), see('Call failed'))],
  ['relay test', '#operator', steps(node('well'), press('Test calls'), see('No connection'))],
];
