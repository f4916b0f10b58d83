// Prefixes display names in API responses with the wallet address, so that a name cannot impersonate another wallet.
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

/** The parts of a response that are searched for names. Deeper values are skipped: they can be user-written JSON. */
type Answer = Named & { items?: Named[]; people?: { items: Named[] } };

/** Rewrites the display names in `data` in place. `find` loads profiles where the response lacks a wallet's address. */
export async function withWalletPrefixes(
  data: Answer | null,
  find: (ids: string[]) => Promise<Named[]>,
): Promise<unknown> {
  // Skips the user's own account (the only one with a time zone), because the profile form needs the plain name.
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
