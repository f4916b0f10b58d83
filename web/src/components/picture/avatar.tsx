// A person's avatar, alone or with their name.
import { isWalletId, shortAddress } from "../../i18n/names";

/** As many colours as the style sheet has for avatars. */
const COLOURS = 6;

interface Props {
  id: string;
  /** Null until it is known, and for accounts that were closed. */
  name: string | null;
  /** The key of their picture, if they have one. */
  picture?: string | null | undefined;
  size?: "small" | "large";
}

/** The picture, over initials or a wallet's pattern. Colour and pattern follow from the id. Screen readers skip it. */
export function Avatar({ id, name, picture, size = "small" }: Props) {
  return (
    <span class={`avatar ${size} tone-${colourOf(id)}`} aria-hidden="true">
      {isWalletId(id) ? (
        <svg viewBox="0 0 9 8" aria-hidden="true">
          <path d={id.slice(-8).replace(/./g, mirroredCells)} />
        </svg>
      ) : (
        initials(name ?? "")
      )}
      {picture && <img alt="" loading="lazy" width="56" height="56" src={`/images/${picture}-400`} />}
    </span>
  );
}

/** A person with their name. */
export function Person({ id, name, picture, size = "small" }: Props) {
  return (
    <span class="person">
      <Avatar id={id} name={name} picture={picture} size={size} />
      <span class={name === null ? "name unknown" : "name"} dir="auto" title={name ?? undefined}>
        {shortAddress(name ?? "\u00a0")}
      </span>
    </span>
  );
}

/** "AO" for Ada Okafor; only one letter in scripts without capitals. */
export function initials(name: string): string {
  const names = name.trim().split(/\s+/);
  const letters = [names[0], names.length > 1 ? names.at(-1) : ""].map((part) => [...(part ?? "")][0] ?? "");
  const short = letters.join("").toLocaleUpperCase();
  return /^[\p{Script=Latin}\p{Script=Cyrillic}\p{Script=Greek}]+$/u.test(short) ? short : (letters[0] ?? "");
}

/** Draws two mirrored cells of a wallet's 5 × 5 pattern from one hex digit of its id, a hash of the address. */
function mirroredCells(digit: string): string {
  const cell = Number(`0x${digit}`);
  return `M${4 - (cell % 3)} ${2 + (cell % 5)}h1m${(cell % 3) * 2 - 1} 0h1`;
}

function colourOf(id: string): number {
  let sum = 0;
  for (const letter of id) {
    sum = (sum * 31 + letter.charCodeAt(0)) % 997;
  }
  return sum % COLOURS;
}
