// Sorts the check-in list by last name, and finds people by name or member number.
import { language } from "../../../i18n/language";
import { createPeopleSearch, type SearchablePerson } from "../register/people-search";

/** The part before a comma, or else the last word. Remarks in brackets, such as a handle, do not count. */
function lastNameOf(name: string): string {
  const plain = name.replace(/\(.*?\)/g, " ").trim();
  return plain.includes(",") ? plain.slice(0, plain.indexOf(",")) : plain.slice(plain.search(/\S*$/));
}

/** Returns the search function. An exact match of the member number comes first. */
export function deskSearch<T extends SearchablePerson>(people: readonly T[]): (typed: string) => T[] {
  const { compare } = new Intl.Collator(language(), { numeric: true });
  const search = createPeopleSearch(
    people
      .map((person) => ({ person, lastName: lastNameOf(person.name) }))
      .sort((one, other) => compare(one.lastName, other.lastName) || compare(one.person.name, other.person.name))
      .map(({ person }) => person),
  );
  return (typed) => {
    const found = search(typed);
    const isMeant = ({ number }: T) => !!number && compare(number, typed.trim()) === 0;
    return [...found.filter(isMeant), ...found.filter((one) => !isMeant(one))];
  };
}
