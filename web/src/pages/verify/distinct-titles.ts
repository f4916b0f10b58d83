import { formatNumber } from "../../i18n/numbers";

/** Makes titles unique by adding "(2)", "(3)" and so on, because a repeated vote keeps its title. */
export function distinctTitles(titles: readonly string[]): string[] {
  return titles.map((title, i) => {
    const earlier = titles.slice(0, i).filter((one) => one === title).length;
    return earlier > 0 ? `${title} (${formatNumber(earlier + 1)})` : title;
  });
}
