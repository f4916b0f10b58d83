// The `option`s for a select of time zones, grouped by continent.
import { localZone } from "../../i18n/dates";
import { Options } from "./field";

/** Selects the device's zone if `chosen` is null. */
export function TimeZoneOptions({ chosen }: { chosen: string | null }) {
  const zone = chosen ?? localZone();
  return (
    <>
      {[...byContinent(allZones(zone))].map(([continent, zones]) => (
        <optgroup key={continent} label={continent}>
          <Options of={zones} selected={zone} label={cityOf} />
        </optgroup>
      ))}
    </>
  );
}

/** The browser's time zones, plus UTC and the chosen zone, which some browsers do not list. */
function allZones(chosen: string): string[] {
  const known = Intl.supportedValuesOf?.("timeZone") ?? [];
  return [...new Set([...known, "UTC", chosen])].sort();
}

export function byContinent(zones: readonly string[]): Map<string, string[]> {
  const found = new Map<string, string[]>();
  for (const zone of zones) {
    const continent = zone.includes("/") ? zone.slice(0, zone.indexOf("/")) : "UTC";
    found.set(continent, [...(found.get(continent) ?? []), zone]);
  }
  return found;
}

/** Formats a zone for display: America/Argentina/Buenos_Aires becomes "Buenos Aires (Argentina)". */
export function cityOf(zone: string): string {
  const [city = zone, region] = zone.replaceAll("_", " ").split("/").slice(1).reverse();
  return region === undefined ? city : `${city} (${region})`;
}
