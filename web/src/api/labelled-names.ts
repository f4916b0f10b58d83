// Adds the wallet address to display names in API responses, so that no page shows the name alone.
import { isWalletId, shortAddress } from "../i18n/names";

interface Named {
  id?: string;
  userId?: string | null;
  handle?: string;
  displayName: string;
  addressless?: boolean;
  wallet?: { address: string };
}

/** A whole or shortened address, also with Greek or Cyrillic letters for "0x". */
const LIKE_AN_ADDRESS = /^[^\p{L}\d]*[0oοо][x×χх](\w{20}|\S* ?(\.\.|··|⋯))/iu;

/** A person, a list, or a page with its authors. Deeper values can be any JSON that a user has written. */
type Answer = Named & { items?: Named[]; people?: { items: Named[] } };

/** `find` loads the profiles of wallets whose address the answer lacks, as in a list of members. */
export async function withLabels(data: Answer | null, find: (ids: string[]) => Promise<Named[]>): Promise<unknown> {
  // Only the user's own account has a time zone. Its form edits the chosen name.
  const people = [data, data?.items, data?.people?.items]
    .flat()
    .filter((one): one is Named => !!one?.displayName && !!one.handle && !("timeZone" in one));
  const ids = people.flatMap(({ userId, wallet }) => (userId && isWalletId(userId) && !wallet ? userId : []));
  const profiles = ids.length > 0 ? await find(ids).catch(() => []) : [];
  for (const person of people) {
    const wallet = person.wallet ?? profiles.find(({ id }) => id === person.userId)?.wallet;
    person.displayName = labelOf(person, wallet?.address, ids.includes(person.userId ?? ""));
  }
  return data;
}

/** The address comes first, because long names are truncated. A name that looks like an address gets the handle. */
function labelOf({ displayName: name, handle, addressless }: Named, address: string | undefined, isWallet: boolean) {
  if (address) {
    return name.toLowerCase() === address.toLowerCase() ? name.toLowerCase() : `${shortAddress(address)} · ${name}`;
  }
  const plain = name.normalize("NFKD").replace(/[\p{Cf}\p{M}]/gu, "");
  return isWallet || (!addressless && LIKE_AN_ADDRESS.test(plain)) ? `@${handle} · ${name}` : name;
}
