/** Checks that an unfinished event belongs to its group, and that publications reveal nothing else. */
import { eventFormat } from 'engine/features/events/format';
import { isOver, occurrencesOf } from 'engine/features/events/occurrences';
import type { Time } from 'model';
import { isSent, type Shown } from './app';
import { type Guarantees, possibleValues } from './guarantees';
import { isKeyOf, type Person, type Text, type UserAction } from './record';
import type { Finding } from './verdict';
import type { View } from './view';

/** The words of an event, and its last date. */
function stateOf({ content, responses }: Shown) {
  const event = eventFormat.decode(content as Extract<Shown['content'], { type: 'text' }>)!;
  return { words: event.text, ...occurrencesOf(event, responses).at(-1)! };
}

const answerIn = (message: Shown, person: Person): string =>
  stateOf(message)
    .answers.yes.flatMap(({ author, others }) => (isKeyOf(person, author) ? others : []))
    .join();

export class EventOracle {
  constructor(
    private readonly text: Text,
    private readonly guarantees: Guarantees,
    private readonly find: (kind: Finding['kind'], view: View, what: string) => void,
  ) {}

  /** What holds for every device, also for those of former members. */
  checkStandIn(view: View): void {
    const { text, guarantees } = this;
    const { person } = view.device;
    if (!view.standIns.has(text.name)) return;
    const cameLater = text.room.changes.some(one => one.person === person && one.isIn && one.round >= text.round);
    if (!text.isEvent || text.hadTimer || (guarantees.isForbidden(text, person) && !cameLater))
      this.find('leaked', view, `it shows a publication of ${text.name}`);
    if (view.texts.has(text.name)) this.find('doubled', view, `it shows ${text.name} and its publication`);
  }

  /** @param views those of the members' pages */
  checkMembers(views: readonly View[], now: Time): void {
    const { text } = this;
    const shown = new Map(
      views.flatMap(view => {
        const message = view.texts.get(text.name)?.find(isSent) ?? view.standIns.get(text.name);
        return message ? [[view, message] as const] : [];
      }),
    );
    for (const [view, message] of shown) this.checkChanges(view, message);
    const [organizer, model] =
      [...shown].find(([{ row, device }]) => row?.role === 'admin' || device.person === text.device.person) ?? [];
    if (!model || model.disappears || isOver(stateOf(model), now)) return;
    // A member may have a change that the nodes have lost before any organizer got it.
    if ([...text.titles, ...text.cancellations].some(one => this.guarantees.isPermanentlyLost(one))) return;
    const scheduleOf = (message: Shown) => `${stateOf(message).words}, cancelled: ${stateOf(message).isCancelled}`;
    for (const view of views) {
      const message = shown.get(view);
      if (!message && text.deletes.length === 0)
        this.find('lost', view, `it lacks the event ${text.name}, which ${organizer!.device.name} has`);
      if (!message) continue;
      if (scheduleOf(message) !== scheduleOf(model))
        this.find(
          'different',
          view,
          `it shows "${scheduleOf(message)}", but ${organizer!.device.name} "${scheduleOf(model)}"`,
        );
      for (const [{ device }, own] of shown) {
        const [answer, expected] = [answerIn(message, device.person), answerIn(own, device.person)];
        if (answer !== expected)
          this.find(
            'different',
            view,
            `${text.name} has the answer "${answer}", but ${device.name} gave "${expected}"`,
          );
      }
    }
  }

  /** What a reader must have got directly, even without any publication. */
  private checkChanges(view: View, message: Shown): void {
    const { text, guarantees } = this;
    const { person } = view.device;
    const differs = (what: string) => this.find('different', view, `${text.name} ${what}`);
    const mustCount = (change: UserAction) => !guarantees.exemptionOfChange(change, text, person);
    if (message.originalAuthor && text.deletes.some(mustCount)) differs('was deleted, but its publication is shown');
    if (text.keptBy && !text.keptBy.has(view.device)) return;
    const { words, isCancelled } = stateOf(message);
    if (!possibleValues(text.words, text.titles, mustCount).includes(words)) differs(`reads "${words}"`);
    if (!isCancelled && text.cancellations.some(mustCount)) differs('is not cancelled');
    const own = text.answers.filter(({ device }) => device === view.device);
    const answers = text.answers.filter(({ device }) => device.person === person);
    if (!possibleValues('', answers, one => own.includes(one) && mustCount(one)).includes(answerIn(message, person)))
      differs(`has its user's answer "${answerIn(message, person)}"`);
  }
}
