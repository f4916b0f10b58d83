import { sha256Hex } from "../crypto/sha256";
import type { Rules } from "./model";
import type { Draw } from "./tie-breaker";

/** Draws lots by a published seed: the option with the lowest SHA-256 of `seed:option` is drawn. */
export async function seededDraw({ method, tieSeed }: Rules, options: number): Promise<Draw> {
  const lots = new Map<string, string>();
  for (const seed of [method?.seed, tieSeed].filter((one) => one !== undefined)) {
    for (let option = 1; option <= options; option++) {
      lots.set(`${seed}:${option}`, await sha256Hex(`${seed}:${option}`));
    }
  }
  return (seed, tied) => {
    const lot = (option: number) => lots.get(`${seed}:${option}`) ?? "";
    return tied.reduce((lowest, option) => (lot(option) < lot(lowest) ? option : lowest));
  };
}
