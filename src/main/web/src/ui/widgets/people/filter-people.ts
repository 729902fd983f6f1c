import { fold } from '../../../fold';
import type { Person } from '../../../model';

/** Caches the normalized names, since folding thousands of them on each keystroke is too slow. */
const foldedNames = new WeakMap<Person, string>();

function foldedName(person: Person): string {
  if (!foldedNames.has(person)) foldedNames.set(person, fold(person.name));
  return foldedNames.get(person)!;
}

/** The people whose names contain a text, whatever its case and accents. */
export function filterPeople(people: readonly Person[], text: string): readonly Person[] {
  const wanted = fold(text.trim());
  return wanted ? people.filter(person => foldedName(person).includes(wanted)) : people;
}
